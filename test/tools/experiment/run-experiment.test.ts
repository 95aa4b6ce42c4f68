import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { Experiment } from '../../../src/tools/experiment/experiment.ts'
import { runExperiment } from '../../../src/tools/experiment/run-experiment.ts'
import { armsOf } from '../compare/simulated-machine.ts'

/** Each side writes its name at the start and the end of three slices. `a` starts late. */
async function together(log: string[], seed: number, failing = ''): Promise<void> {
  const experiment = new Experiment<string, object>({
    sides: ['a', 'b'],
    plans: armsOf(['open', 'open'], { closed: true }).map(({ plan }) => plan),
    metrics: [],
    machine: { platform: 'linux', cores: 2, memoryBytes: 2 ** 34 },
    servers: 'new',
    order: new Prng(seed),
    rule: ({ blocks }) => ({ sides: blocks.length === 0 ? ['a', 'b'] : [] }),
  })
  await runExperiment(experiment, {
    measure: async (side, { turn }) => {
      if (side === 'a') await nextTurn()
      if (side === failing) throw new Error('no start')
      await turn?.meet()
      for (let slice = 0; slice < 3; slice++) {
        await turn?.alone(async () => {
          log.push(side)
          await nextTurn()
          log.push(side)
        })
      }
      return {}
    },
  })
}

test('trials that run together alternate, and chance decides which one begins', async () => {
  const logs = Array.from({ length: 10 }, (): string[] => [])
  await Promise.all(logs.map((log, seed) => together(log, seed)))
  expect(new Set(logs.map((log) => log.join('')))).toEqual(new Set(['aabbaabbaabb', 'bbaabbaabbaa']))
})

test('the error of one trial is thrown after the others have ended', async () => {
  const log: string[] = []
  await expect(together(log, 1, 'a')).rejects.toThrow('no start')
  expect(log.join('')).toBe('bbbbbb')
})
