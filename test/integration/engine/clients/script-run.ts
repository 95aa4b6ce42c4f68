import { Dialogue } from './dialogue.ts'
import type { ServersUnderTest } from '../../servers-under-test.ts'

const ORDER = /^(?:kill \d+|restart \d+|done)\n/m
/** Time limit between two instructions. */
const SILENCE_DEADLINE_MS = 120_000

/**
 * Runs a program that tests a client and prints one line per result. The program asks for faults with the lines "kill
 * PORT" and "restart PORT" and then waits for a line on its standard input. Its last line is "done".
 *
 * @returns the output without these instructions
 */
export async function runScript(
  servers: ServersUnderTest,
  command: string,
  words: readonly string[],
): Promise<readonly string[]> {
  await using script = new Dialogue(command, words)
  const lines: string[] = []
  for (;;) {
    const heard = (await script.hear(ORDER, SILENCE_DEADLINE_MS)).trimEnd().split('\n')
    const [order, port] = (heard.pop() ?? '').split(' ')
    lines.push(...heard)
    if (order === 'done') {
      await script.end()
      return lines
    }
    if (order === 'kill') await servers.kill(Number(port))
    else await servers.restart(Number(port))
    script.say(`${order} done`)
  }
}
