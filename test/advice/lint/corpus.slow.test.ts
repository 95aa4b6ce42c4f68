import { describe, expect, test } from 'vitest'
import { RULE_TEXTS } from '../../../src/advice/lint/rule-texts.ts'
import { readCorpus, readExpected } from './corpus.ts'

const CORPUS = readCorpus()
const REFUSING: ReadonlySet<string> = new Set(
  RULE_TEXTS.filter(({ enforcement }) => enforcement === 'startup-refusal').map(({ id }) => id),
)

test('the corpus has at least sixty configurations', () => {
  expect(CORPUS.length).toBeGreaterThanOrEqual(60)
})

describe.each(CORPUS)('$name', (corpus) => {
  const { release, apache, findings } = readExpected(corpus)

  test('has exactly the expected findings', () => {
    expect([...corpus.find(release)].sort()).toEqual([...findings].sort())
  })

  test('has a startup error exactly if Apache refuses to start', () => {
    const refusals = findings.filter((finding) => REFUSING.has(finding.slice(finding.lastIndexOf(' ') + 1)))
    if (apache.kind !== 'untried') expect(refusals.length > 0).toBe(apache.kind === 'refuses')
  })
})

test('finds no error in the default files of Debian and the official image', () => {
  for (const name of ['debian-sample', 'official-image-default', 'official-image-three']) {
    const corpus = CORPUS.find((each) => each.name === name)
    expect(
      corpus?.find('3.8').filter((finding) => finding.includes(' error ')),
      name,
    ).toEqual([])
  }
})
