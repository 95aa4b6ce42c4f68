/** `zktune diff` with a recommendation: the settings that have been applied, and predicted beside observed values. */
import { counted } from '../../base/text/numbers.ts'
import { propertyOf } from '../../config/catalogue/jvm-property.ts'
import type { Arrival } from '../../advice/explain/arrival.ts'
import { FACT_KINDS } from '../../config/production/fact-kinds.ts'
import type { FactName } from '../../config/production/production.ts'
import { metricText, metricWords } from '../../harness/measure/result/metric.ts'
import type { AdviceCheck, Lack, Outcome } from '../../tools/recommend/decision/outlook/outcome.ts'
import { sizeName, sizeValue } from '../../advice/judgement/sizes/size-text.ts'
import { factText } from '../config/production-document.ts'
import { group, paragraph, right, table, type Document } from '../document/document.ts'
import { marked, type Text } from '../document/text.ts'

const ARRIVALS: Readonly<Record<Arrival['verdict'], Text>> = {
  arrived: 'applied',
  partly: marked('alert', 'on some servers'),
  missing: marked('alert', 'not applied'),
  unseen: 'not visible',
}
const OUTCOMES: Readonly<Record<Outcome['verdict'], Text>> = {
  kept: 'kept',
  better: 'better',
  missed: marked('alert', 'missed'),
  open: 'open',
  unobserved: '',
}
const LACKS: Readonly<Record<Lack, string>> = {
  rollout: 'The rollout is not complete.',
  load: "The prediction cannot be scaled to today's load, because one of the two loads is unknown.",
  peak: 'The prediction is for the moment before a purge. The servers report this moment, with preallocated space.',
  snapshots:
    'The servers have counted too few snapshots since their start. Check again later; this needs mntr from ZooKeeper 3.6 or later.',
  'data-folder': 'Add --from with a data folder.',
  'gc-log': 'Add --from with a GC log or a Prometheus history that begins after the rollout.',
  clients: 'Only clients or a test can measure that.',
  counter: 'The servers do not report that.',
}
const DEMAND: readonly FactName[] = [
  'znodes',
  'dataBytes',
  'watches',
  'connections',
  'readsPerSecond',
  'writesPerSecond',
  'meanWritesPerSecond',
  'transactionBytes',
]
const REPORTED: readonly FactName[] = [
  'readLatencyMs',
  'writeLatencyMs',
  'snapshotsPerHour',
  'snapshotBytes',
  'liveHeapBytes',
]

export function adviceCheckDocument(check: AdviceCheck): Document {
  return [paragraph(adviceCheckText(check)), settingsBlock(check), outcomesBlock(check), recordBlock(check)]
}

export function adviceCheckText({ settings, servers: { checked, total }, outcomes }: AdviceCheck): string {
  const count = (...verdicts: string[]): number =>
    [...settings, ...outcomes].filter(({ verdict }) => verdicts.includes(verdict)).length
  const listed = (counts: Readonly<Record<string, number>>): string =>
    Object.entries(counts)
      .flatMap(([words, each]) => (each === 0 ? [] : `${each} ${words}`))
      .join(', ')
  // Pods show their values also if no server answers.
  const where =
    checked > 0 && checked < total ? `${counted(checked, 'checked server')} of ${total}` : counted(total, 'server')
  const changes = listed({
    applied: count('arrived'),
    'not applied': count('missing', 'partly'),
    'not visible': count('unseen'),
  })
  const promises = listed({
    kept: count('kept', 'better'),
    missed: count('missed'),
    'without a verdict': count('open', 'unobserved'),
  })
  const first = settings.length === 0 ? 'The recommendation changes no setting.' : `Changes on ${where}: ${changes}.`
  return outcomes.length === 0 ? first : `${first} Predictions: ${promises}.`
}

function settingsBlock({ settings, servers }: AdviceCheck): Document {
  if (settings.length === 0) return null
  const rows = settings.map(({ key, to, running, verdict }) => {
    const values = new Set(running.map(({ value }) => valueText(key, value)))
    return [sizeName(key), valueText(key, to), [...values].join(', '), ARRIVALS[verdict]]
  })
  const behind = new Set(
    settings.flatMap(({ running }) => running.flatMap(({ server, hasArrived }) => (hasArrived ? [] : server))),
  )
  const unseen = settings.flatMap(({ key, verdict }) => (verdict === 'unseen' ? key : []))
  const ofAdmin = unseen.filter((key) => servers.withAdminServer < servers.checked && propertyOf(key) !== null)
  const others = unseen.filter((key) => !ofAdmin.includes(key)).map(sizeName)
  return group(
    table(['setting', ...right('recommended', 'running'), ''], rows),
    behind.size === 0
      ? null
      : paragraph(`Check the files of ${[...behind].join(', ')}. A server reads them only at its start.`),
    ofAdmin.length === 0
      ? null
      : paragraph(`Only the AdminServer of each server reports ${ofAdmin.join(', ')}; set its port with --admin-port.`),
    others.length === 0
      ? null
      : paragraph(`Check these on the machines, because the servers do not report them: ${others.join(', ')}.`),
    servers.checked === servers.total
      ? null
      : paragraph(`List all ${servers.total} servers, and check that they serve.`),
  )
}

function valueText(key: string, value: string | null): string {
  if (value === null) return 'not set'
  return /[MG]iB$/.test(key) ? sizeValue(key, Number(value)) : value
}

function outcomesBlock({ outcomes }: AdviceCheck): Document {
  if (outcomes.length === 0) return paragraph('The recommendation has no predictions to check.')
  const rows = outcomes.map(({ metric, unit, promised, expected, observed, verdict }) => [
    metricWords(metric),
    ...[promised, expected, observed].map((value) =>
      value === null ? '-' : metricText(value, unit === 'per-second' ? 'ops/s' : unit),
    ),
    OUTCOMES[verdict],
  ])
  const reasons = Object.entries(LACKS).map(([lack, sentence]) => {
    const names = outcomes.flatMap(({ metric, lacks }) => (lacks === lack ? metricWords(metric) : []))
    return names.length === 0 ? null : paragraph(`No verdict on ${names.join(', ')}. ${sentence}`)
  })
  return group(table(['', ...right('predicted', 'at this load', 'observed'), ''], rows), ...reasons)
}

function recordBlock({ changes }: AdviceCheck): Document {
  const rows = changes.flatMap(({ name, values: [before, after], verdict }) => {
    const isShown = REPORTED.includes(name) || (DEMAND.includes(name) && verdict !== 'same')
    return isShown && before && after ? [[FACT_KINDS[name].label, factText(name, before), factText(name, after)]] : []
  })
  return rows.length === 0 ? null : table(['production', ...right('in the advice', 'since the start')], rows)
}
