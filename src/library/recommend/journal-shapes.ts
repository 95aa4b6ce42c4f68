/** The fields of a journal that a resumed search relies on. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import {
  allOf,
  anyOf,
  BOOLEAN,
  fields,
  listOf,
  NUMBER,
  numberFrom,
  oneOf,
  optional,
  orNull,
  recordOf,
  TEXT,
  textMatching,
  variants,
  when,
  wholeFrom,
  type Shape,
} from '../../base/kernel/shape.ts'
import { publishedMisfitIn, publishedShape } from '../call/published-shape.ts'
import { JOURNAL_VERSION } from './recommend-session.ts'

const TIME_MS = numberFrom(0, Number.MAX_SAFE_INTEGER)
const FLAG = anyOf(TEXT, BOOLEAN, listOf(TEXT))
const ISO_TIME = textMatching(/^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]\d|2[0-3]):[0-5]\d:[0-5]\d(\.\d+)?Z$/)
const METRICS = recordOf(orNull(NUMBER))

const SESSION = fields({
  schemaVersion: oneOf([JOURNAL_VERSION]),
  seed: wholeFrom(0),
  flags: recordOf(FLAG),
  configHash: orNull(TEXT),
  optionsHash: optional(TEXT),
  traceHash: optional(TEXT),
  production: optional(publishedShape('Production')),
  trouble: optional(listOf(publishedShape('Trouble'))),
  host: optional(publishedShape('RecommendingHost')),
  began: optional(
    fields({
      cachedRelease: optional(textMatching(/^\d+\.\d+\.\d+/)),
      jvm: optional(recordOf(anyOf(TEXT, listOf(TEXT)))),
      heapBytes: optional(orNull(wholeFrom(1))),
    }),
  ),
})

const TRIAL = fields({
  purpose: TEXT,
  fraction: numberFrom(0, 1),
  configuration: recordOf(TEXT),
  number: wholeFrom(1),
  startedAt: ISO_TIME,
  tookMs: TIME_MS,
  lostHosts: optional(listOf(TEXT)),
  signs: optional(fields({ kind: oneOf(['measured', 'failed']), hasElection: BOOLEAN })),
  outcome: variants('kind', {
    measured: fields({ metrics: METRICS, steady: BOOLEAN, copy: optional(publishedShape('CopyCheck')) }),
    failed: fields({ why: TEXT, what: TEXT, metrics: orNull(METRICS) }),
    stopped: fields({ what: TEXT, metrics: METRICS, share: NUMBER }),
  }),
})

const CHANGE = allOf(
  publishedShape('Figure'),
  fields({ before: NUMBER, after: NUMBER, ratio: NUMBER, low: NUMBER, high: NUMBER }),
  fields({ pairs: wholeFrom(0), verdict: publishedShape('PairedVerdict') }),
)

/** A result has the published form of its candidate and its effects, and a journal has the record itself. */
const ADVICE_ROW = fields({
  candidate: fields({
    name: TEXT,
    source: oneOf(['advice']),
    reason: fields({ kind: oneOf(['several']), reasons: listOf(fields({})) }),
    costs: listOf(fields({})),
    questions: listOf(TEXT),
    settings: recordOf(TEXT),
    aims: listOf(publishedShape('Figure')),
    costTests: listOf(TEXT),
  }),
  outcome: TEXT,
  effects: listOf(CHANGE),
  costs: listOf(publishedShape('RowCost')),
  pairs: listOf(publishedShape('RacePair')),
  base: listOf(TEXT),
  staleAnswers: optional(publishedShape('StaleComparison')),
  intervalGain: optional(fields({ metric: TEXT, before: NUMBER, after: NUMBER, isConfirmed: BOOLEAN })),
})

/** By the first word of the name of a measurement. */
const VALUES: Readonly<Record<string, Shape>> = {
  calibration: fields({
    level: orNull(fields({ inFlight: wholeFrom(1), generators: wholeFrom(1), end: TEXT })),
    tookMs: TIME_MS,
  }),
  round: listOf(TRIAL),
  spare: listOf(TRIAL),
  time: TIME_MS,
  target: publishedShape('TargetPrice'),
  choices: listOf(publishedShape('PricedChoice')),
  gain: publishedShape('BeforeAfter'),
  enough: orNull(publishedShape('LoadAnswer')),
  designs: publishedShape('DesignTable'),
  advice: ADVICE_ROW,
  rehearsal: publishedShape('RehearsedChanges'),
}

const firstWord = (words: string): Shape => textMatching(new RegExp(`^(${words})( |$)`))
const outcomeWith = (value: Shape): Shape =>
  fields({ outcome: variants('kind', { measured: fields({ value }), 'not-measured': fields({ why: TEXT }) }) })

const MEASUREMENT = allOf(
  fields({ name: firstWord(Object.keys(VALUES).join('|')) }),
  ...Object.entries(VALUES).map(([word, value]) => when({ name: firstWord(word) }, outcomeWith(value))),
)

const LATER_ENTRY = variants('kind', {
  'earlier-trial': TRIAL,
  'earlier-entry': fields({}),
  measurement: MEASUREMENT,
  disturbance: fields({ disturbance: publishedShape('Disturbance') }),
})

/** @throws ZktuneError DamagedFile */
export function checkEntries(entries: readonly unknown[], file: string): void {
  for (const [index, entry] of entries.entries()) {
    const misfit = publishedMisfitIn(entry, index === 0 ? SESSION : LATER_ENTRY)
    if (misfit === null) continue
    throw new ZktuneError('DamagedFile', {
      where: `${file}:${index + 1}`,
      what: `this line of the journal is damaged, or a later release of zktune wrote it: ${misfit}`,
      mend:
        index === 0
          ? 'Resume with the release that began the search, or start again in another folder.'
          : 'Delete it and all lines after it to resume from there, or start again in another folder.',
    })
  }
}
