/** The fields of a journal that a resumed search relies on, in every version. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import {
  BOOLEAN,
  fields,
  listOf,
  misfitIn,
  NUMBER,
  numberFrom,
  oneOf,
  optional,
  orNull,
  recordOf,
  satisfying,
  TEXT,
  variants,
  wholeFrom,
  type Shape,
} from '../../base/kernel/shape.ts'
import { publishedShape } from '../shell/published-shape.ts'

const TIME_MS = numberFrom(0, Number.MAX_SAFE_INTEGER)
const FLAG = satisfying((value) => [TEXT, BOOLEAN, listOf(TEXT)].some((shape) => shape(value) === null))
const CHANGES = optional(listOf(recordOf(TEXT)))
const METRICS = recordOf(orNull(NUMBER))

const SESSION = fields({
  schemaVersion: oneOf([1, 2, 3]),
  seed: wholeFrom(0),
  flags: recordOf(FLAG),
  configHash: orNull(TEXT),
  optionsHash: optional(TEXT),
  traceHash: optional(TEXT),
  host: publishedShape('RecommendingHost'),
  began: optional(
    fields({
      fixes: optional(listOf(fields({ rule: TEXT }))),
      startText: optional(orNull(TEXT)),
      searchedKeys: optional(listOf(TEXT)),
      warmupMs: optional(TIME_MS),
      warmupLimitMs: optional(TIME_MS),
      jvm: optional(recordOf(TEXT)),
      heapBytes: optional(orNull(wholeFrom(1))),
      onSharedCores: CHANGES,
      promising: CHANGES,
    }),
  ),
})

const TRIAL = fields({
  purpose: TEXT,
  fraction: numberFrom(0, 1),
  configuration: recordOf(TEXT),
  number: wholeFrom(1),
  startedAt: satisfying((value) => typeof value === 'string' && !Number.isNaN(Date.parse(value))),
  tookMs: TIME_MS,
  lostHosts: optional(listOf(TEXT)),
  outcome: variants('kind', {
    measured: fields({ metrics: METRICS, steady: BOOLEAN }),
    failed: fields({ why: TEXT, what: TEXT, metrics: orNull(METRICS) }),
    stopped: fields({ what: TEXT, metrics: METRICS, share: NUMBER }),
  }),
})

/** By the first word of the name of a measurement. */
const VALUES: Readonly<Record<string, Shape>> = {
  recovery: publishedShape('RecoveryResult'),
  losses: listOf(publishedShape('CarriedLoad')),
  knee: publishedShape('KneeResult'),
  security: listOf(publishedShape('SecurityPrice')),
  rehearsal: publishedShape('RehearsedChanges'),
}

const MEASUREMENT: Shape = (entry) => {
  const [name = ''] = String((entry as { readonly name?: unknown }).name).split(' ')
  const value = Object.hasOwn(VALUES, name) ? VALUES[name] : undefined
  if (value === undefined) return '.name'
  return fields({ outcome: variants('kind', { measured: fields({ value }), 'not-measured': fields({ why: TEXT }) }) })(
    entry,
  )
}

const LATER_ENTRY = variants('kind', { trial: TRIAL, measurement: MEASUREMENT })

/** @throws ZktuneError DamagedFile */
export function checkEntries(entries: readonly unknown[], file: string): void {
  for (const [index, entry] of entries.entries()) {
    const misfit = misfitIn(entry, index === 0 ? SESSION : LATER_ENTRY)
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
