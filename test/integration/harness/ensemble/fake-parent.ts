/** Starts an ensemble of fake servers, prints its location, and runs until it is killed. */
import { builtinEngine } from '../../../../src/harness/ensemble/local-engine.ts'
import { startLocalEnsemble } from '../../../../src/harness/ensemble/start-local-ensemble.ts'

const [behaviour = 'good', ending = 'stays'] = process.argv.slice(2)
const settings = [{ key: 'zktune.fake', value: behaviour }]
const ensemble = await startLocalEnsemble(2, settings, {}, builtinEngine(new URL('./fake-server.ts', import.meta.url)))
console.log(JSON.stringify({ folder: ensemble.folder, servers: await ensemble.servers() }))
if (ending === 'throws') throw new Error('a bug in the parent')
setInterval(() => undefined, 1_000)
