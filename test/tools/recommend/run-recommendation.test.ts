import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

import { afterEach, beforeEach, expect, test } from 'vitest'

import { RealDisk } from '../../../src/base/io/real-disk.ts'
import { recommendationJson } from '../../../src/report/recommend/recommendation-files.ts'
import { JOURNAL_FILE } from '../../../src/tools/recommend/journal.ts'
import { faultsOf } from '../../cli/schema/published-schema.ts'
import { recommended } from './recommended.ts'

let folder = ''
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'zktune-recommended-'))))
afterEach(() => rmSync(folder, { recursive: true }))

test('a finished tuning is resumed without new trials, and its document matches the published schema', async () => {
  const first = await recommended(new RealDisk(), folder)
  const lines = readFileSync(join(folder, JOURNAL_FILE), 'utf8').split('\n').slice(0, -1)
  const kinds = lines.map((line) => (JSON.parse(line) as { kind: string }).kind)
  expect(kinds.filter((kind) => kind !== 'trial')).toEqual(['session', 'measurement', 'measurement', 'measurement'])
  expect(kinds.filter((kind) => kind === 'trial')).toHaveLength(first.ran.trials)
  expect(first.ran.measurements).toBe(3)

  const again = await recommended(new RealDisk(), folder)
  expect(again.ran).toEqual({ trials: 0, measurements: 0 })
  const document: unknown = JSON.parse(JSON.stringify(recommendationJson(again.recommendation)))
  expect(document).toEqual(JSON.parse(JSON.stringify(recommendationJson(first.recommendation))))
  expect(faultsOf(document, 'RecommendDocument')).toEqual([])
  expect(document).toMatchObject({ verdict: { kind: 'better' }, recommendedPlan: { voters: 3 } })
})

test('when no configuration works, nothing more is measured, and the document matches the published schema', async () => {
  const failed = { kind: 'failed', why: 'did-not-boot', what: 'no Java', metrics: null } as const
  const { recommendation, ran } = await recommended(new RealDisk(), folder, () => failed)
  expect(ran.measurements).toBe(0)
  expect(recommendation.afterwards).toBeNull()
  const document: unknown = JSON.parse(JSON.stringify(recommendationJson(recommendation)))
  expect(faultsOf(document, 'RecommendDocument')).toEqual([])
})
