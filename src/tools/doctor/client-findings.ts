/** Names a client or a path where it explains a risk or an incident. */
import { DAY_SECONDS, MIB } from '../../base/kernel/units.ts'
import { counted, grouped, sizeText } from '../../base/text/numbers.ts'
import { setting, type Instruction } from '../../config/catalogue/instruction.ts'
import { clientText, loadSourceText, type LoadSource } from '../../config/production/client-load.ts'
import { CAUSE_FIXES } from '../../config/production/latency/cause-fixes.ts'
import {
  bufferLimitFor,
  BUYS_TIME,
  HARD_LIMITS,
  precautionOf,
  riskText,
  roughTime,
  type LimitKind,
  type LimitRisk,
} from '../../advice/sizing/hard-limits.ts'
import type { ClientFacts } from '../production/clients/client-facts.ts'
import {
  heavyLoad,
  isWithin,
  largeReads,
  largeWrites,
  loggedLargeWrites,
  mainAddress,
  sourceOf,
} from '../production/clients/load-sources.ts'
import { jvmOption } from './apply-rule.ts'
import type { FoundRisk } from './client-risks.ts'
import type { Evidence } from './diagnosis.ts'
import { largest, type EvidenceSet } from './evidence-set.ts'
import { roundedUp, type Finding } from './finding.ts'
import { heapContent } from './matchers/resources.ts'
import { DELETE_ZNODES, FEWER_LARGE_WRITES } from './rules/data-steps.ts'

interface RiskWords extends Pick<Finding, 'kind' | 'title'> {
  /** The title from 100 % on, if it differs. */
  readonly reached?: string
  /** The steps after the lasting fix. */
  readonly steps: (wanted: number) => readonly Instruction[]
}

const raiseBuffer = (wanted: number, rest: string): Instruction => [
  'Start every server with ',
  jvmOption('jute.maxbuffer', String(wanted)),
  `${rest}. ${BUYS_TIME}`,
]

const WORDS: Readonly<Record<LimitKind, RiskWords>> = {
  'child-list': {
    kind: 'large-reply',
    title: 'A list of children nears the limit of Java clients',
    reached: 'A list of children is too long for Java clients with default settings',
    steps: (wanted) => [
      `Start the JVM of each client that lists them with -Djute.maxbuffer=${wanted}. zkCli.sh takes it from CLIENT_JVMFLAGS. ${BUYS_TIME}`,
      DELETE_ZNODES,
    ],
  },
  value: {
    kind: 'large-request',
    title: 'A large value nears jute.maxbuffer',
    reached: 'A value is above jute.maxbuffer',
    steps: (wanted) => [raiseBuffer(wanted, ', and after them every Java client')],
  },
  'session-end': {
    kind: 'large-record',
    title: 'One session nears the size at which its end stops the servers',
    reached: 'Closing one session can keep the servers from starting',
    steps: (wanted) => [raiseBuffer(wanted, '')],
  },
  connections: {
    kind: 'connection-limit',
    title: 'One address nears maxClientCnxns',
    reached: 'One address has reached maxClientCnxns',
    steps: (wanted) => [
      [
        'Set ',
        setting('maxClientCnxns', String(wanted)),
        ' on every server. If the count keeps growing, that only buys time to fix the client.',
      ],
    ],
  },
  sequence: {
    kind: 'sequence-limit',
    title: 'A znode runs out of sequence numbers',
    reached: 'A znode has no sequence number left',
    steps: () => [],
  },
  heap: {
    kind: 'data-growth',
    title: 'A growing subtree fills the heap',
    steps: () => [`A larger heap only buys time to fix the client. ${DELETE_ZNODES}`],
  },
}

const NAMED_MAX = 5
/** A reply or a proposal differs from its value or list by headers, and by the growth between two inputs. */
const SAME_SIZE_FACTOR = 1.1
/** The last 500 of such writes take a quarter of the default heap, and the log grows by 42 GiB a day. */
const REWRITES = { meanBytes: MIB / 4, bytesPerSecond: MIB / 2 }
const CONS = 'the answer of each server to cons, for the address of the session'

export function withClients(
  findings: readonly Finding[],
  found: readonly FoundRisk[],
  facts: ClientFacts,
  evidence: EvidenceSet,
): readonly Finding[] {
  let all = findings.filter((finding) => !found.some(({ risk }) => isCounterOf(finding, risk)))
  // The warning against a restart must come before any other advice.
  for (const kind of new Set<LimitKind>(['session-end', ...found.map(({ risk }) => risk.kind)])) {
    const [first, ...others] = found.filter(({ risk }) => risk.kind === kind)
    if (first === undefined) continue
    const own = riskFinding(first, others, evidence)
    const failed = all.find((finding) => isFailureOf(finding, first.risk))
    const { risks = [], happened, fix } = own
    if (failed === undefined) all.push(own)
    else
      all = all.with(all.indexOf(failed), {
        ...failed,
        risks,
        happened: `${failed.happened} ${happened}`,
        ...(kind === 'connections' && { fix, collect: [] }),
      })
  }
  const explained = all.map((finding) => {
    const source = loadSourceOf(finding, facts, evidence)
    return source === null ? finding : { ...finding, source, happened: `${finding.happened} ${loadSourceText(source)}` }
  })
  return [...explained, ...rewriteFindings(facts, explained)]
}

/** The finding has only a counter, and the risk tells more about the same thing. */
function isCounterOf({ kind, impact, causes }: Finding, risk: LimitRisk): boolean {
  if (impact !== 'risk') return false
  if (kind === 'ephemerals') return risk.kind === 'session-end'
  const isAlike = kind === WORDS[risk.kind].kind || (kind === 'large-reply' && risk.kind === 'value')
  return isAlike && (largest(causes)?.amount ?? Infinity) <= SAME_SIZE_FACTOR * risk.used
}

/** The limit has hurt already. A session that is still open did not write the record that a server has refused. */
function isFailureOf({ kind, impact, certainty, causes }: Finding, risk: LimitRisk): boolean {
  const isOfTotal = causes.some(({ signal }) => signal === 'total-limit')
  return (
    kind === WORDS[risk.kind].kind &&
    kind !== 'large-record' &&
    impact !== 'risk' &&
    certainty !== 'possible' &&
    !isOfTotal
  )
}

function riskFinding(first: FoundRisk, others: readonly FoundRisk[], evidence: EvidenceSet): Finding {
  const { risk } = first
  const { key, trigger, cure } = HARD_LIMITS[risk.kind]
  const { kind, title, reached = title, steps } = WORDS[risk.kind]
  const named = [first, ...others].slice(0, NAMED_MAX)
  const wanted =
    risk.kind === 'connections' ? roundedUp(3 * risk.limit) : bufferLimitFor(Math.max(risk.used, risk.limit))
  const precaution = precautionOf(risk)
  const isKnown = risk.knowledge.kind === 'known'
  return {
    kind,
    impact: 'risk',
    certainty: isKnown && risk.share >= 1 ? 'certain' : 'likely',
    causes: [],
    risks: named.map((each) => each.risk),
    title: risk.share >= 1 ? reached : title,
    happened:
      riskText(risk) + (others.length === 0 ? '' : ` The inputs show ${counted(others.length, 'more such risk')}.`),
    cause: trigger,
    evidence: named.map(evidenceOf),
    fix: precaution === null ? [cure, ...steps(wanted)] : [precaution, ...steps(wanted), cure],
    changes: key === null ? [] : evidence.raise(key, wanted),
    collect: [
      risk.client?.address === null && CONS,
      risk.kind === 'value' && !evidence.given.hasSnapshot && 'a data folder and cons, for the znode and its writer',
      !isKnown &&
        risk.kind !== 'child-list' &&
        `${risk.kind === 'connections' ? 'zoo.cfg' : 'the JVM options of the servers'}, for the limit`,
    ].filter((input) => input !== false),
  }
}

function evidenceOf({ file, risk: { kind, path, client, used, limit } }: FoundRisk): Evidence {
  const subject = client !== null && (path === null || kind === 'session-end') ? clientText(client) : path
  return { file, line: null, time: null, text: `${subject} is at ${grouped(used)} of ${grouped(limit)}`, count: 1 }
}

function loadSourceOf(
  { kind, risks, certainty }: Finding,
  facts: ClientFacts,
  evidence: EvidenceSet,
): LoadSource | null {
  switch (kind) {
    case 'large-reply': {
      const reads = largeReads(facts)
      return reads?.client && (risks === undefined || isWithin(risks[0]?.path ?? null, reads.path)) ? reads : null
    }
    case 'heap-full':
      return heapContent(evidence) === 'writes' ? largeWrites(facts) : null
    case 'disk-full':
    case 'slow-disk':
      return heavyLoad(facts, 'write')
    case 'overload':
      return sourceOf(kind, facts)
    case 'connection-limit':
    case 'file-limit':
      return risks === undefined && certainty !== 'possible' ? mainAddress(facts, 'connections') : null
    default:
      return null
  }
}

/** A large value that is rewritten all the time fills the disk and the heap, although the tree stays small. */
function rewriteFindings(facts: ClientFacts, others: readonly Finding[]): readonly Finding[] {
  const writes = loggedLargeWrites(facts)
  if (facts.data === null || !writes?.rate) return []
  const { source, rate, writers, count, path } = writes
  const isNamed = others.some(
    (each) => each.source?.kind === 'writes' || each.risks?.some((risk) => risk.path === path),
  )
  if (isNamed || writers.total / count < REWRITES.meanBytes || rate.perSecond < REWRITES.bytesPerSecond) return []
  const text = `${path} has ${grouped(writers.total)} bytes in the log`
  return [
    {
      kind: 'large-writes',
      impact: 'risk',
      certainty: 'possible',
      causes: [],
      source,
      title: 'Large writes fill the transaction log',
      happened: `${loadSourceText(source)} At the steady rate of the last ${roughTime(rate.seconds)}, they add ${sizeText(rate.perSecond * DAY_SECONDS)} a day.`,
      cause:
        'Each write logs the whole value on every server, and the latest writes stay in the heap. A server stops when its disk is full.',
      evidence: [{ file: facts.data.activity.recent.folder, line: null, time: null, text, count: 1 }],
      fix: [FEWER_LARGE_WRITES, 'Until then, check that the disk holds the log between two purges.'],
      collect: source.client?.address === null ? [CONS] : [],
    },
  ]
}

/** One client that polls a long list or a large value is no incident while nothing is slow or near a limit. */
export function pollingNotes(facts: ClientFacts, named: readonly Pick<Finding, 'source'>[]): readonly string[] {
  const reads = heavyLoad(facts, 'read')
  if (!reads?.client || named.some(({ source }) => source !== undefined)) return []
  return [`${loadSourceText(reads)} The writes of a server wait behind such reads. ${CAUSE_FIXES['costly-reads']}`]
}
