/** The answer of a run: one sentence, and the headline figures as tiles. */
import { THROTTLED } from '../../plan/model/phase-name.ts'
import { counted, grouped, rateText, significant } from '../../base/text/numbers.ts'
import type { BenchResult } from '../../harness/measure/result/bench-result.ts'
import { throughputClaim } from '../../harness/measure/calibration/throughput-claim.ts'
import { hasMissedRate } from '../../harness/measure/result/missed-rate.ts'
import { metricText, isWithheld } from '../../harness/measure/result/metric.ts'
import type { Tile } from '../document/document.ts'
import { capitalised } from '../document/text.ts'
import { throughputParts } from './bench-headline.ts'
import { errorCount, failedCount, hasFaults, failuresOf, hasOutsideErrors } from './bench-warnings.ts'
import { cycleSentence } from './cycle-text.ts'
import { hasWholeMs, latencyRows, leadingPhase } from './latency-table.ts'
import { loadOf, placeOf } from './load-words.ts'
import { foundText, hasFoundLimit, scalabilitySummary } from './search-text.ts'
import { errorsClause } from '../../harness/measure/result/failed-requests.ts'
import { otherProgramsText, otherShareOf } from '../../harness/measure/machine/machine-finding.ts'
import { eventText } from '../../base/kernel/disturbance.ts'
import { appliedCores, cpuLimitText, unappliedCpuLimit } from '../../plan/steps/cpu-limit.ts'
import { providerGapOf } from '../../plan/gaps/withheld-settings.ts'

export const NO_RESULTS = 'No results: the run ended before anything was measured'

/** `zoo.cfg handles up to 36,100 ops/s. At 1,000 ops/s, a write takes 1.1 ms` @param subject the file, profile or servers */
export function benchAnswer(result: BenchResult, subject: string): string {
  const { headline, thresholds, partial } = result
  if (headline.length === 0) return NO_RESULTS
  const event = result.disturbances?.find(({ effect }) => effect === 'continued')?.event
  const lead = event === undefined ? '' : `${capitalised(eventText(event))}. With that, `
  const share = otherShareOf(result)
  const beside = share === null ? '' : ` while ${otherProgramsText(share)}`
  const failed = partial && hasOutsideErrors(result) ? 0 : failedCount(result)
  // The table of faults explains their errors.
  const cause = hasFaults(result.plan) ? '' : errorsClause(failuresOf(result), result.plan)
  const broken = thresholds.filter(({ isKept }) => !isKept).length
  const faults = [
    ...(broken === 0 ? [] : [`${broken} of ${counted(thresholds.length, 'threshold')} failed`]),
    ...(failed === 0 ? [] : [`${counted(failed, 'request')} failed${cause}`]),
  ]
  const but = faults.length === 0 ? '' : `, but ${faults.join(' and ')}`
  return `${partial ? 'Interrupted: until then, ' : lead}${subject} ${speedText(result)}${conditionsText(result)}${beside}${but}${latencySentence(result)}${cycleSentence(result)}`
}

/** The parts of a deployment that change its throughput by a large factor. */
function conditionsText({ plan }: BenchResult): string {
  const cores = appliedCores(plan)
  const lacking = [unappliedCpuLimit(plan) && 'its CPU limit', providerGapOf(plan) && 'its metrics provider'].filter(
    Boolean,
  )
  return [
    cores !== null && ` with ${cpuLimitText(cores)} per server`,
    lacking.length > 0 && ` without ${lacking.join(' and ')}`,
  ]
    .filter(Boolean)
    .join(' and')
}

function speedText(result: BenchResult): string {
  const { headline, phases, rateSearch, partial, scalability } = result
  const verb = partial ? 'handled' : 'handles'
  if (rateSearch !== null && rateSearch.ratePerSecond !== null)
    return `${verb} ${otherShareOf(result) === null && hasFoundLimit(rateSearch) ? 'up to' : 'at least'} ${foundText(rateSearch)}`
  const rate = headline.find(({ unit }) => unit === 'ops/s')
  if (rate?.phase === THROTTLED)
    return 'was throttled for a comparison, so this trial does not show its maximum throughput'
  const phase = phases.find(({ name }) => name === rate?.phase)
  if (phase?.operations === 0 && errorCount(phase) === 0)
    return 'has no measured throughput: the measurement ended before its first reply'
  const figure = rateText(rate?.value ?? 0)
  const { kind } = throughputClaim(result)
  const atFullLoad = {
    capacity: `up to ${figure}`,
    about: `about ${figure}`,
    'at-least': `at least ${figure}`,
    'of-load': `${figure} ${loadOf(rate?.phase ?? '', result)}`,
  }
  const handles = phase?.kind === 'open' ? `answered ${figure}` : `${verb} ${atFullLoad[kind]}`
  if (rateSearch !== null) return `${handles}, and no rate met ${rateSearch.objective.text}`
  const { timeMs, operations = 0 } = phases[0] ?? {}
  if (timeMs !== undefined && !partial)
    return `answered ${counted(operations / result.boots.length, 'request')} in ${metricText(timeMs, 'ms')} (${phase?.kind === 'open' ? figure : atFullLoad['of-load']})`
  if (scalability !== null && phases.length > 1) return stepsText(result, verb)
  return handles
}

/** With the full stop before it. Empty for a closed loop, which measures its own queue. */
function latencySentence(result: BenchResult): string {
  const phase = leadingPhase(result)
  if (!phase?.ratePerSecond) return ''
  if (hasMissedRate(phase)) return `. It did not reach the target rate of ${rateText(phase.ratePerSecond)}`
  const row = latencyRows(result).findLast(({ p50 }) => p50 !== null)
  if (!row?.p50) return ''
  const at = result.phases.length > 1 ? `${loadOf(phase.name, result)}, ` : ''
  // Two digits keep the usual answer on one line.
  const ms = hasWholeMs(result.plan) ? row.p50.value : significant(row.p50.us / 1_000, 2)
  return `. ${capitalised(`${at}${/^[aeiou]/.test(row.name) ? 'an' : 'a'} ${row.name} takes ${ms} ms${row.p50.isMarked ? '*' : ''}`)}`
}

/** The ends of a sweep over the concurrency, and the model's peak. The highest single step may be chance. */
function stepsText({ phases, scalability }: BenchResult, verb: string): string {
  const [first, last] = [phases[0], phases.at(-1)].map(
    (phase) => `${rateText(phase?.opsPerSecond ?? 0)} ${placeOf(phase?.name ?? '')}`,
  )
  const peak = scalability?.law
    ? `; its model has ${scalability.law.knee === null ? '' : 'a '}${scalabilitySummary(scalability)}`
    : ''
  return `${verb} ${first}, and ${last}${peak}`
}

/** Throughput, latency and errors. */
export function benchTiles(result: BenchResult): readonly Tile[] {
  const { phases, plan } = result
  const throughput = throughputParts(result)
  if (throughput === null) return []
  const load = loadOf(leadingPhase(result)?.name ?? '', result)
  const failed = failedCount(result)
  const sent = phases.reduce((sum, { operations }) => sum + operations, failed)
  const unsent = phases.reduce((sum, phase) => sum + errorCount(phase), -failed)
  const failureTone = hasFaults(plan) ? 'alert' : 'fail'
  return [
    { label: 'Throughput', unit: 'ops/s', ...throughput },
    ...latencyRows(result).map(({ name, p50 }): Tile => {
      const label = `${capitalised(name)} p50`
      if (p50 === null)
        return {
          label,
          value: 'unknown',
          note: isWithheld(leadingPhase(result)?.latencyMarks?.p50)
            ? 'distorted by the test machine'
            : 'too few samples',
        }
      return {
        label,
        value: p50.value,
        unit: p50.isMarked ? 'ms*' : 'ms',
        note: p50.range === null ? load : `${p50.range} ${load}`,
      }
    }),
    {
      label: 'Errors',
      value: grouped(failed),
      note: `of ${counted(sent, 'request')}${unsent === 0 ? '' : `; ${grouped(unsent)} more were never sent`}`,
      look: failed === 0 ? undefined : failureTone,
    },
  ]
}
