import { expect, test } from 'vitest'
import type { RunPlan } from '../../../../src/plan/model/plan.ts'
import { promisingChanges } from '../../../../src/tools/recommend/search/first-tries.ts'
import { withoutHeldKnobs } from '../../../../src/tools/recommend/space/held-knobs.ts'
import { searchSpaceOf } from '../../../../src/tools/recommend/space/search-space.ts'
import { planWith } from '../synthetic.ts'
import { DEFAULT_SPACE_OPTIONS } from './default-options.ts'

const PLAN = planWith('tickTime=2000\nnio.numSelectorThreads=40\n', 'apache')
const hardware = { name: 'prod', disk: null, roundTripMs: null, cores: 4, memoryBytes: null, heapBytes: null }
const onHosts = (...servers: string[]): RunPlan => ({ ...PLAN, hosts: { file: 'hosts.ini', servers, load: [] } })

function held(plan: RunPlan, cores: number, asked: readonly string[] = []): ReturnType<typeof withoutHeldKnobs> {
  const options = { cores, asked, keepsJvms: true, promising: promisingChanges(plan) }
  return withoutHeldKnobs(searchSpaceOf(plan, DEFAULT_SPACE_OPTIONS, cores), plan, options)
}

test.each([
  ['many cores without a hardware profile', PLAN, 64, [], false],
  ['no core left for the load', { ...PLAN, hardware }, 12, [], false],
  ['enough cores for the profile, but no limit', { ...PLAN, hardware }, 13, [], false],
  ['a CPU limit for each server', { ...PLAN, cpuLimit: { cores: 4, origin: '--set' } }, 16, [], true],
  ['a host for each server', onHosts('a', 'b', 'c'), 2, [], true],
  ['two servers on one host', onHosts('a', 'a', 'b'), 2, [], false],
  ['--knobs', PLAN, 2, ['nio.numWorkerThreads', 'jvm.collector'], true],
])('decides whether threads and the collector are searched: %s', (_, plan, cores, asked, isSearched) => {
  const keys = held(plan, cores, asked).space.dimensions.map(({ key }) => key)
  expect([keys.includes('nio.numWorkerThreads'), keys.includes('jvm.collector')]).toEqual([isSearched, isSearched])
  expect(keys).toContain('flushDelay')
})

test('on shared cores, the defaults and the promising changes of these knobs are measured beside the search', () => {
  expect(held(PLAN, 2).onSharedCores).toEqual([
    { 'nio.numSelectorThreads': '1' },
    { 'commitProcessor.numWorkerThreads': '0' },
    { 'nio.numWorkerThreads': '0' },
    { 'jvm.collector': 'Serial' },
  ])
})
