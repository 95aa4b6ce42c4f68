/**
 * Takes each set-up through `bench`, `compare` and `recommend`, on both engines. It fails unless every command ends with a result.
 *
 *   npm run bench -- deployments [NAME…] [--engine apache] [--command compare] [--release 3.9.3]
 *
 * Maven has the Prometheus provider of 3.9.3: `zktune install 3.9.3 --maven`.
 */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { outputOf } from '../field/zktune.ts'
import { commandsOf, SET_UPS } from './set-ups.ts'

const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    engine: { type: 'string', multiple: true, default: ['builtin', 'apache'] },
    command: { type: 'string', multiple: true, default: ['bench', 'compare', 'recommend'] },
    release: { type: 'string', default: '3.9.3' },
  },
})
const unknown = names.find((name) => !SET_UPS.some((each) => each.name === name))
if (unknown !== undefined) throw new Error(`There is no set-up "${unknown}".`)

const results = mkdtempSync(join(tmpdir(), 'deployments-'))
console.log(`The outputs are in ${results}`)
for (const setUp of SET_UPS.filter(({ name }) => names.length === 0 || names.includes(name))) {
  for (const engine of values.engine) {
    const folder = join(results, `${setUp.name}-${engine}`)
    const commands = new Map(Object.entries(commandsOf(setUp, folder)))
    const release = engine === 'apache' ? ['--zookeeper-version', values.release] : []
    for (const command of values.command) {
      const words = commands.get(command)
      if (words === undefined) throw new Error(`There is no command "${command}".`)
      const startMs = performance.now()
      const answer = await answerOf(folder, command, [...words, '--engine', engine, ...release])
      console.log(
        `${setUp.name}, ${engine}, ${command}, ${Math.round((performance.now() - startMs) / 1_000)} s: ${answer}`,
      )
    }
  }
}

async function answerOf(folder: string, name: string, words: readonly string[]): Promise<string> {
  try {
    const output = await outputOf(
      folder,
      name,
      words.map((word) => word.replace(`${folder}/`, '')),
    )
    if (name === 'recommend' && !output.includes('Measured on')) throw new Error('it ran no trial')
    return output.slice(0, output.indexOf('\n'))
  } catch (error) {
    process.exitCode = 1
    return `FAIL: ${String(error)}`
  }
}
