/** The values of a profile and of a load as texts, by the keys of a profile. Equal values have equal texts. */
import type { HardwarePart } from '../model/hardware.ts'
import type { LinksPart } from '../model/links.ts'
import { detailEntries } from '../workload/load/workload-detail.ts'
import { OPERATION_KINDS, type Workload } from '../model/plan.ts'
import type { ProfileValues, WorkloadPart } from './profile.ts'
import { valueSizesText } from '../workload/value-sizes.ts'

export type ValueTexts = ReadonlyMap<string, string>

const HARDWARE_UNITS: Readonly<Record<string, string>> = {
  sync: 'ms',
  'sync.p99': 'ms',
  roundTrip: 'ms',
  bytesPerSecond: 'B',
  memory: 'B',
  heap: 'B',
}

/** Secrets are not hidden. */
export function profileTexts(values: Omit<ProfileValues, 'apacheSettings'>): ValueTexts {
  const { voters, observers, links, splitsLog, security, hardware, workload, settings } = values
  return new Map([
    ...textsOf({ voters, observers, links: links && linksText(links), splitLog: splitsLog, ...security }),
    ...hardwareTexts(hardware),
    ...workloadTexts(workload),
    ...settings.map(({ key, value }) => [key, value.trim()] as const),
  ])
}

export function workloadPartOf(workload: Workload): WorkloadPart {
  const { mix, sessions, inFlight, keyCount, ratePerSecond = null, shape } = workload
  return { mix, sessions, inFlight, keyCount, ratePerSecond, detail: {}, standing: {}, ...shape }
}

export function workloadTexts(part: WorkloadPart): ValueTexts {
  const { mix, valueSizes, keyCount, ratePerSecond, stormSpreadMs, detail, standing, ...plain } = part
  return textsOf({
    mix: mix && mixText(mix),
    size: valueSizes && valueSizesText(valueSizes),
    keys: keyCount,
    rate: ratePerSecond,
    stormSpread: stormSpreadMs === null ? null : `${stormSpreadMs}ms`,
    ...plain,
    ...detailEntries(detail),
    ...standing,
  })
}

/** `90 % get, 10 % set` */
export function mixText(mix: Workload['mix']): string {
  const total = Object.values(mix).reduce((sum, weight) => sum + weight, 0)
  return OPERATION_KINDS.filter((kind) => (mix[kind] ?? 0) > 0)
    .map((kind) => `${Number(((100 * (mix[kind] ?? 0)) / total).toPrecision(4))} % ${kind}`)
    .join(', ')
}

function hardwareTexts(part: HardwarePart): ValueTexts {
  return new Map(Object.entries(part).map(([key, value]) => [key, `${value}${HARDWARE_UNITS[key] ?? ''}`]))
}

function linksText({ delayMs, pairs, jitterMs, lossPercent }: LinksPart): string {
  const delays = [...(delayMs > 0 ? [delayMs] : []), ...[...pairs.values()].map((pair) => pair.delayMs)]
  return `${delays.join('/') || 0} ms delay, ${jitterMs} ms jitter, ${lossPercent} % loss`
}

function textsOf(values: Readonly<Record<string, string | number | boolean | null | undefined>>): ValueTexts {
  return new Map(
    Object.entries(values).flatMap(([key, value]) =>
      value === null || value === undefined ? [] : [[key, String(value)]],
    ),
  )
}
