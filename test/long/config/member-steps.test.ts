/** The steps of `zktune diff` for another server list, followed sentence by sentence on Apache 3.9 with data. */
import { expect, test } from 'vitest'
import { fileWith, stepsBetween } from '../../config/explain/member-files.ts'
import type { Action } from '../../config/lint/following/operator.ts'
import { Production } from '../../config/lint/following/production.ts'
import { LiveApache } from '../../releases/live-apache.ts'
import { homeOf, RELEASE_3_9 } from '../../releases/releases.ts'

const THREE = '1=zk1 2=zk2 3=zk3'
/** A start waits until the server serves, and a server keeps its folders when its address changes. */
const REMARK =
  /^(Back up|Plan an|Make only|After each start|With |Wait until|Give every client|If the existing|If server \d moves)/

const ACTIONS: readonly (readonly [RegExp, Action])[] = [
  [
    /^(?:Set|Delete) (.*)\.$/,
    (production, lines = '') => lines.split(/, | and /).forEach((line) => edit(production, line)),
  ],
  [
    /^Start the new server (\d)/,
    async (production, id) => {
      production.install(Number(id))
      await production.start(Number(id))
    },
  ],
  [/^Start server (\d)/, (production, id) => production.start(Number(id))],
  [/^Stop server (\d)/, (production, id) => production.stop(Number(id))],
  [/^If server (\d) leads/, (production, id) => production.handOver(Number(id))],
  [
    /^Restart the other servers/,
    async (production) => {
      const leader = await production.leader()
      await production.restartEach([...outdated(production, leader), leader])
    },
  ],
  [
    /^Leave server (\d) running/,
    async (production, id) => production.restartEach(outdated(production, Number(id), await production.leader())),
  ],
  [/^Restart the leader/, async (production) => production.restartEach([await production.leader()])],
  [/^Stop the existing server/, (production) => production.stop(1)],
  [/^Give all servers this list/, (production) => production.listedIds().forEach((id) => production.install(id))],
  [
    /^Start the server with the data, and only (\d)/,
    (production, count) => production.start(...production.listedIds().slice(0, 1 + Number(count))),
  ],
  [/^Start the remaining servers/, (production) => production.start(3)],
]

test.each([
  ['one server to three', '', THREE],
  ['three other servers', THREE, '4=zk4 5=zk5 6=zk6'],
  ['three other addresses', THREE, '1=zk4 2=zk5 3=zk6'],
])('the data survives the steps for %s', async (_, before, after) => {
  // The comment reserves the ports of an ensemble.
  const text = `# server.2\n${fileWith(before)}`
  await using production = await Production.open(await LiveApache.find(homeOf(RELEASE_3_9)), text)
  for (const sentence of stepsBetween(before, after).split(/(?<=\.) (?=[A-Z])/)) {
    const [pattern, action] = ACTIONS.find(([each]) => each.test(sentence)) ?? []
    if (action !== undefined) await action(production, ...(pattern?.exec(sentence)?.slice(1) ?? []))
    else if (sentence.startsWith('Update the connection strings')) {
      await production.client.connected({ timeoutMs: 60_000 })
      production.ids = after.split(' ').map((member) => parseInt(member))
      await production.connect(false)
    } else expect(sentence).toMatch(REMARK)
  }
  for (const id of production.ids) expect(production.textOf(id)).toBe(`# server.2\n${fileWith(after)}`)
  await production.expectIntact()
})

function edit(production: Production, line: string): void {
  const [key, value] = line.split('=')
  production.text =
    production.text.replace(new RegExp(`^${key}=.*\n`, 'm'), '') + (value === undefined ? '' : `${line}\n`)
}

function outdated(production: Production, ...except: readonly number[]): readonly number[] {
  return production.listedIds().filter((id) => !except.includes(id) && production.textOf(id) !== production.text)
}
