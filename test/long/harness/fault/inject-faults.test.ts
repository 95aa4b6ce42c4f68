import { describe, expect, test } from 'vitest'
import { startEnsemble } from '../../../../src/harness/ensemble/start-ensemble.ts'
import { parseFault, startOptionsFor } from '../../../../src/harness/fault/fault-plan.ts'
import { injectFaults, type FaultProgress, type InjectedFault } from '../../../../src/harness/fault/inject-faults.ts'
import { connectedClient } from '../../../integration/connected-client.ts'
import { until } from '../../../integration/processes.ts'

const NEVER = new AbortController().signal

/** Fails on servers that did not return, with the reason. */
function expectRecovery(injected: readonly InjectedFault[]): void {
  for (const { problem } of injected) if (problem !== null) throw problem
  for (const { startMs, endMs, caughtUpMs } of injected) {
    expect(endMs).toBeGreaterThanOrEqual(startMs)
    expect(caughtUpMs).toBeGreaterThanOrEqual(endMs)
  }
}

describe('faults in an ensemble', { timeout: 60_000 }, () => {
  test('hit their targets, and every server is back at the end', async () => {
    const lost: number[] = []
    await using ensemble = await startEnsemble({ onServerExit: (id) => lost.push(id) })
    const before = await ensemble.servers()
    const leader = before.find(({ role }) => role === 'leader')?.id
    const stages: string[] = []
    const onFault = ({ fault, stage }: FaultProgress): number => stages.push(`${fault.text} ${stage}`)
    const options = { signal: NEVER, onFault }

    const kill = await injectFaults(ensemble, [parseFault('kill-leader=300ms@100ms')], options)
    expectRecovery(kill)
    expect(kill.map(({ servers }) => servers)).toEqual([[leader]])
    expect(stages).toEqual(['started', 'ended', 'caught-up'].map((stage) => `kill-leader=300ms@100ms ${stage}`))

    const all = await injectFaults(ensemble, [parseFault('kill-all=0@0'), parseFault('restart-rolling@100ms')], options)
    expectRecovery(all)
    expect(all.map(({ servers }) => servers.toSorted())).toEqual([
      [1, 2, 3],
      [1, 2, 3],
    ])
    const after = await ensemble.servers()
    expect(after.map(({ role }) => role).toSorted()).toEqual(['follower', 'follower', 'leader'])
    for (const [index, { pid }] of after.entries()) expect(pid).not.toBe(before[index]?.pid)
    expect(lost).toEqual([])
  })

  test('restart a server in turn when two of them have chosen it', async () => {
    await using ensemble = await startEnsemble()
    const faults = ['kill-follower=200ms@0', 'kill-follower=300ms@0'].map((text) => parseFault(text))
    let chosenCount = 0
    const beforeFault = async (): Promise<void> => {
      chosenCount++
      await until(() => chosenCount === faults.length)
    }
    const injected = await injectFaults(ensemble, faults, { signal: NEVER, beforeFault })
    expect(injected[0]?.servers).toEqual(injected[1]?.servers)
    expectRecovery(injected)
  })

  test('stop all writes while the servers are cut off from each other', async () => {
    const faults = [parseFault('partition-all=1s@0')]
    await using ensemble = await startEnsemble(startOptionsFor(faults))
    await using client = await connectedClient(ensemble.hosts)
    await client.create('/written', '')
    let write = Promise.resolve(0)
    const [partition] = await injectFaults(ensemble, faults, {
      signal: NEVER,
      onFault: ({ stage }) => {
        if (stage !== 'started') return
        write = new Promise(setImmediate).then(() => client.setData('/written', 'x')).then(() => performance.now())
      },
    })
    expect(partition?.problem).toBeNull()
    expect(await write).toBeGreaterThan(partition?.endMs ?? Infinity)
  })

  test('end at once when the signal aborts', async () => {
    await using ensemble = await startEnsemble()
    const abort = new AbortController()
    let pausedId = 0
    const faults = ['pause-leader=1h@0', 'kill-follower=1h@0', 'kill-all@1h'].map((text) => parseFault(text))
    const injecting = injectFaults(ensemble, faults, {
      signal: abort.signal,
      onFault: ({ fault, servers }) => {
        if (fault.kind === 'pause') pausedId = servers[0] ?? 0
      },
    })
    const downCount = async (): Promise<number> =>
      (await ensemble.servers()).filter(({ role }) => role === 'down').length
    await until(async () => pausedId !== 0 && (await downCount()) >= 2)
    abort.abort()
    const injected = await injecting
    expect(injected.map(({ fault }) => fault.kind)).toEqual(['pause', 'kill'])
    await until(async () => (await downCount()) === 0)
  })
})
