/** `--quick`, `--engine remote`, a search and `doctor` draw the same conclusions from the same facts. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'

import * as engines from '../../../../src/harness/ensemble/open-ensemble.ts'
import * as rehearsal from '../../../../src/tools/verify/rehearsal/rehearse.ts'
import { ZktuneError } from '../../../../src/base/kernel/errors.ts'
import type {
  QuickRecommendation,
  RecommendDocument,
} from '../../../../src/report/recommend/published/published-result.ts'
import { folderWith } from '../../../tools/doctor/diagnosis-of.ts'
import { zktuneInFull as zktune } from '../../../cli/zktune.ts'
import { onEveryPath, recommended, serverWith, useInstantTrials } from '../../../cli/recommend/every-path.ts'

useInstantTrials()

test('every path names a missing voter first, and before any restart', async () => {
  using server = await serverWith({ learners: 1, synced_followers: 1 })
  const [quick, remote, measured, { incidents }] = await onEveryPath(server)
  expect(incidents).toMatchObject([{ kind: 'missing-member' }])
  const resumed = await zktune('recommend', '--resume', measured.folder)
  expect(JSON.parse(resumed.stdout)).toMatchObject({ trouble: measured.trouble })
  for (const { trouble, page, folder } of [quick, remote, measured]) {
    expect(trouble).toMatchObject([{ kind: 'missing-member', title: incidents[0]?.title }])
    expect(page).toMatch(/^# Fix 1 problem in your ensemble first/)
    expect((await zktune('report', folder)).stdout).toMatch(/^Fix 1 problem[^]* is missing/)
  }
  for (const { page } of [quick, measured])
    expect(page.split('<details>')[0]).toMatch(/## Risk[^#]*- Solve this before you restart.* is missing/)
  const command = /zktune (doctor [^`\n]*)/.exec(quick.page)?.[1] ?? ''
  expect((await zktune(...command.split(' '))).stdout).toContain(incidents[0]?.title)
})

test('--quick makes the fixes of lint that a search makes', async () => {
  using server = await serverWith({}, { 'autopurge.snapRetainCount': 1 })
  const { folder, differences } = await recommended<QuickRecommendation>(server.config, '--quick')
  expect(differences).toContainEqual(
    expect.objectContaining({ key: 'autopurge.snapRetainCount', to: '3', source: 'fix' }),
  )
  expect(readFileSync(join(folder, 'changes.diff'), 'utf8')).toContain('\n+autopurge.snapRetainCount=3\n')
})

test('both sides of the rehearsal have the state of the trials', async () => {
  using server = await serverWith({})
  vi.spyOn(engines, 'requireEngine').mockResolvedValue()
  const rehearse = vi
    .spyOn(rehearsal, 'rehearseUndisturbed')
    .mockRejectedValue(new ZktuneError('NotSupported', { where: 'test', what: 'no Java', mend: '' }))
  const state = ['--tree', '7000x100B', '--watches', '900', '--idle-sessions', '30']
  const { plan } = await recommended<RecommendDocument>(server.config, '--engine', 'apache', '--budget', '20', ...state)
  expect(plan.state).toMatchObject({ tree: { znodes: 7_000 }, watches: 900, idleSessions: 30 })
  const [before, after] = rehearse.mock.calls[0] ?? []
  expect([before?.plan.state, after?.plan.state]).toEqual([plan.state, plan.state])
})

test('the trials and the rehearsal get the larger heap, although the servers report the small one', async () => {
  using server = await serverWith({ znode_count: 200_000, approximate_data_size: 6e7 }, {}, 128)
  vi.spyOn(engines, 'requireEngine').mockResolvedValue()
  const rehearse = vi
    .spyOn(rehearsal, 'rehearseUndisturbed')
    .mockRejectedValue(new ZktuneError('NotSupported', { where: 'test', what: 'no Java', mend: '' }))
  const { plan } = await recommended<RecommendDocument>(
    server.config,
    '--engine',
    'apache',
    '--budget',
    '20',
    ...server.from,
  )
  const [before, after] = rehearse.mock.calls[0] ?? []
  expect(before?.plan.apache?.heapBytes).toBe(128 * 2 ** 20)
  expect(after?.plan.apache?.heapBytes).toBeGreaterThan(256 * 2 ** 20)
  expect(plan.apache?.heapBytes).toBe(after?.plan.apache?.heapBytes)
})

test.each([
  [1, ['missing-member']],
  [2, []],
])('the files tell how many voters an old leader with %d followers needs', async (followers, kinds) => {
  using server = await serverWith({})
  const text = `zk_version\t3.5.9\nzk_server_state\tleader\nzk_znode_count\t70\nzk_synced_followers\t${followers}\n`
  const { trouble } = await recommended<QuickRecommendation>(
    server.config,
    '--quick',
    '--from',
    join(folderWith({ 'mntr.txt': text }), 'mntr.txt'),
  )
  expect(trouble?.map(({ kind }) => kind)).toEqual(kinds)
})

test('the files for new servers keep the purge of a profile, and have the heap for the watches', async () => {
  const text = '[profile]\nconcern = storage\ndescription = purges every hour\n[settings]\nautopurge.purgeInterval=1\n'
  const profile = join(folderWith({ 'hourly.ini': text }), 'hourly.ini')
  const facts = ['--tree', '100000x200B', '--watches', '9M', '--idle-sessions', '1700']
  const { folder } = await recommended('--profile', profile, '--budget', '1s', ...facts)
  expect(readFileSync(join(folder, 'zoo.cfg'), 'utf8')).toContain('\nautopurge.purgeInterval=1\n')
  expect(readFileSync(join(folder, 'java.env'), 'utf8')).toContain('-Xmx2816m')
})
