/** Starts an Apache ZooKeeper ensemble, prints its location, and runs until it is killed. */
import { startEnsemble } from '../../../../src/harness/ensemble/start-ensemble.ts'

const [zookeeperHome = ''] = process.argv.slice(2)
const ensemble = await startEnsemble({ engine: 'apache', zookeeperHome, replicas: 2 })
console.log(JSON.stringify({ folder: ensemble.folder, servers: await ensemble.servers() }))
setInterval(() => undefined, 1_000)
