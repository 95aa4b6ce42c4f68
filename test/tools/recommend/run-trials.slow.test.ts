import { readFileSync } from 'node:fs'
import { join } from 'node:path'

import { beforeEach, describe, expect, test, vi } from 'vitest'

import { RealDisk } from '../../../src/base/io/real-disk.ts'
import { Secret } from '../../../src/base/kernel/secret.ts'
import { ALL_KNOWN } from '../../../src/config/catalogue/knowledge.ts'
import { publishedTrials } from '../../../src/report/recommend/published/publish.ts'
import { JOURNAL_FILE } from '../../../src/tools/recommend/trials/journal.ts'
import { trialsIn } from '../../../src/tools/recommend/trials/saved-rounds.ts'
import { faultsOf } from '../../cli/schema/published-schema.ts'
import { writtenFiles } from '../../report/recommend/written-files.ts'
import { recommended } from './recommended.ts'
import { outcomeOf, planWith } from './synthetic.ts'
import { temporaryFolder } from '../../support/temporary-folder.ts'

let folder = ''
beforeEach(() => (folder = temporaryFolder('zktune-recommended')))

test('a finished tuning is resumed without new trials, and its document matches the published schema', async () => {
  const first = await recommended(new RealDisk(), folder)
  const lines = readFileSync(join(folder, JOURNAL_FILE), 'utf8').split('\n').slice(0, -1)
  const entries = lines.map((line) => JSON.parse(line) as { kind: string })
  expect([...new Set(entries.map(({ kind }) => kind))]).toEqual(['session', 'measurement'])
  expect(trialsIn(entries)).toHaveLength(first.ran.trials)

  const again = await recommended(new RealDisk(), folder)
  expect(again.ran).toEqual({ trials: 0 })
  const document: unknown = JSON.parse(JSON.stringify(publishedTrials(again.recommendation)))
  expect(document).toEqual(JSON.parse(JSON.stringify(publishedTrials(first.recommendation))))
  expect(faultsOf(document, 'RecommendDocument')).toEqual([])
  expect(document).toMatchObject({ verdict: { kind: 'better' }, recommendedPlan: { voters: 3 } })
})

test('when no configuration works, the document matches the published schema', async () => {
  const failed = { kind: 'failed', why: 'did-not-boot', what: 'no Java', metrics: null } as const
  const { recommendation } = await recommended(new RealDisk(), folder, () => failed)
  const document: unknown = JSON.parse(JSON.stringify(publishedTrials(recommendation)))
  expect(faultsOf(document, 'RecommendDocument')).toEqual([])
})

describe('the rehearsal', () => {
  const text = 'tickTime=2000\nmaxBatchSize=20\n'
  const server = { file: 'zoo.cfg', knowledge: ALL_KNOWN, text: new Secret(text) }
  const onApache = { server, plan: planWith(text, 'apache') }
  const outcome = { reason: 'In the change, server 2 did not serve.', notRehearsed: [], longestOutageMs: 900 }

  test('runs once on Apache ZooKeeper, also when the search is resumed', async () => {
    const rehearse = vi.fn(() => Promise.resolve({ ...outcome, verdict: 'passed' } as const))
    await recommended(new RealDisk(), folder, outcomeOf, onApache, rehearse)
    const { recommendation } = await recommended(new RealDisk(), folder, outcomeOf, onApache, rehearse)
    expect(rehearse).toHaveBeenCalledOnce()
    const document: unknown = JSON.parse(JSON.stringify(publishedTrials(recommendation)))
    expect(document).toMatchObject({ verdict: { kind: 'better' }, rehearsal: { value: { verdict: 'passed' } } })
    expect(faultsOf(document, 'RecommendDocument')).toEqual([])
  })

  test('withdraws the changes when it fails', async () => {
    const rehearse = () => Promise.resolve({ ...outcome, verdict: 'failed' } as const)
    const { recommendation } = await recommended(new RealDisk(), folder, outcomeOf, onApache, rehearse)
    const { differences, verdict } = publishedTrials(recommendation)
    expect([differences, verdict.kind]).toEqual([[], 'already-fine'])
    const files = writtenFiles(recommendation, text)
    expect([files.get('zoo.cfg'), files.get('changes.diff')]).toEqual([text, ''])
    expect(files.get('RECOMMENDATION.md')).toMatch(
      /No change is recommended[^]* server 2 did not serve\..* maxBatchSize/,
    )
  })

  test('is left to the user with the built-in engine', async () => {
    const { recommendation } = await recommended(new RealDisk(), folder, outcomeOf, { server })
    const page = writtenFiles(recommendation, `${text}dataDir=/data\n`).get('RECOMMENDATION.md')
    expect(page).toContain('The changes are not rehearsed: a rehearsal needs')
    expect(page).toContain('\nzktune verify --engine apache --config start.cfg --change-to advice/start.cfg')
  })
})
