import { expect, test } from 'vitest'
import type { HostResult } from '../../../src/harness/measure/result/bench-result.ts'
import { benchText } from '../../../src/report/bench/bench-document.ts'
import { hostRows } from '../../../src/report/bench/hosts-text.ts'
import { DISK, RESULT } from './bench-example.ts'

const SERVER: HostResult = {
  name: 'zk1',
  address: '10.0.0.11',
  servers: [1],
  generators: 0,
  platform: 'linux 6.1 x64',
  cpu: 'CPU',
  cores: 8,
  memoryBytes: 2 ** 34,
  clockAheadMs: -12.4,
  clockUncertaintyMs: 0.08,
  roundTripsMs: { zk2: 0.21, zk3: 10.4 },
  disk: { log: DISK, data: null, sameDevice: null },
}
const LOAD: HostResult = { ...SERVER, name: 'load1', servers: [], generators: 2, roundTripsMs: {}, disk: null }

test('shows what ran on each host, its use, disk, network and clock', () => {
  const hosts = [
    { name: 'zk1', cpuShare: 0.254, memoryUsedBytes: 3 * 2 ** 30 },
    { name: 'load1', cpuShare: null, memoryUsedBytes: null },
  ]
  const boots = RESULT.boots.map((boot) => ({ ...boot, hosts }))
  const result = { ...RESULT, hosts: [SERVER, LOAD], boots }
  expect(hostRows(result).map(([, text]) => text)).toEqual([
    expect.stringMatching(
      /^zk1: server 1; 8 cores, 25 % in use, 3 GiB of memory in use; sync of the log \S+ ms; round trip 0\.210 ms to zk2, 10\.4 ms to zk3; clock 12\.4 ms behind, corrected to 0\.080 ms$/,
    ),
    'load1: 2 load generators; 8 cores, lost during the run; clock 12.4 ms behind, corrected to 0.080 ms',
  ])
  expect(benchText(result, { hasColour: false, hasUnicode: true, columns: 200 })).toContain('load1: 2 load generators')
})
