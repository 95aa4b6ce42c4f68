/** The required shapes of the lines of a history. */
import {
  BOOLEAN,
  fields,
  listOf,
  NUMBER,
  oneOf,
  optional,
  orNull,
  TEXT,
  variants,
  wholeFrom,
  type Shape,
} from '../../base/kernel/shape.ts'
import { ANSWER_CHECKS } from '../../plan/workload/load/answer-counts.ts'

const SERVERS_MAX = 255
const LIST_MAX = 100_000
const WHOLE = wholeFrom(Number.MIN_SAFE_INTEGER)
const TIMES = { startMs: NUMBER, endMs: NUMBER }

/** Each id once. */
const SERVERS: Shape = { ...listOf(WHOLE, SERVERS_MAX), uniqueItems: true }

const FAULT = fields({
  fault: TEXT,
  servers: SERVERS,
  ...TIMES,
  caughtUpMs: orNull(NUMBER),
  problem: orNull(TEXT),
  writesInFlight: optional(WHOLE),
})

const COUNT = fields({ checked: wholeFrom(0), stale: wholeFrom(0) })
const ANSWERS = fields(Object.fromEntries(ANSWER_CHECKS.map((check) => [check, optional(COUNT)])))

export const RUN_LINE = fields({
  run: fields({
    startedAt: TEXT,
    engine: TEXT,
    software: listOf(TEXT, LIST_MAX),
    servers: wholeFrom(1, SERVERS_MAX),
    settings: listOf(fields({ key: TEXT, value: TEXT }), LIST_MAX),
    seed: NUMBER,
    durationMs: NUMBER,
    faults: listOf(FAULT, LIST_MAX),
    partial: BOOLEAN,
    fullLoad: optional(fields({ periods: listOf(ANSWERS, LIST_MAX), problem: orNull(TEXT) })),
  }),
  trees: orNull(fields({ servers: SERVERS, ...TIMES })),
  treesProblem: orNull(TEXT),
})

const operationOf = (kinds: readonly string[]): Shape =>
  fields({
    session: WHOLE,
    path: TEXT,
    kind: oneOf(kinds),
    value: orNull(TEXT),
    ifVersion: orNull(WHOLE),
    outcome: variants('kind', {
      done: fields({ version: orNull(WHOLE) }),
      refused: fields({ why: oneOf(['no-node', 'node-exists', 'bad-version']) }),
      unknown: fields({}),
    }),
    isSynced: BOOLEAN,
    zxid: orNull(NUMBER),
    czxid: orNull(NUMBER),
    ...TIMES,
  })

const STAT = ['czxid', 'mzxid', 'pzxid', 'ctime', 'mtime', 'version', 'cversion', 'aversion', 'numChildren']

export const LATER_LINE = variants('line', {
  operation: operationOf(['create', 'set', 'delete', 'read']),
  create: operationOf(['create']),
  znode: fields({
    path: TEXT,
    value: orNull(TEXT),
    servers: SERVERS,
    stat: fields(Object.fromEntries(STAT.map((name) => [name, NUMBER]))),
  }),
  end: fields({}),
})
