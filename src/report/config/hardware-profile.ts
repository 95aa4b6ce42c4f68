/** Hardware profiles in results, and a new one from measurements. */
import { sizeArgument } from '../../base/kernel/quantity.ts'
import { MIB } from '../../base/kernel/units.ts'
import { wrapped } from '../../base/text/wrap.ts'
import { hardwareText, slowerDiskText } from '../../plan/model/hardware-text.ts'
import { HARDWARE_KEYS, type HardwareKey } from '../../plan/model/hardware.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { commandAfter, group, paragraph, warnings, type Document } from '../document/document.ts'

/** `how` says where the value comes from, or why it is missing and where the user finds it. */
export type HardwareValue =
  | { readonly kind: 'measured' | 'estimated'; readonly value: number; readonly how: string }
  | { readonly kind: 'not measured'; readonly how: string }

export interface MeasuredHardware {
  /** For example `the servers zk1:2181`. */
  readonly source: string
  /** In milliseconds, bytes or as a count. */
  readonly values: Readonly<Record<HardwareKey, HardwareValue>>
}

const COMMENT_COLUMNS = 98

/** @param name must be the name of its file without `.ini` */
export function hardwareProfile({ source, values }: MeasuredHardware, name: string): string {
  const comment = (text: string): readonly string[] =>
    wrapped(text.replaceAll(/\s+/g, ' '), COMMENT_COLUMNS).map((line) => `; ${line}`)
  const lines = HARDWARE_KEYS.flatMap((key) => {
    const each = values[key]
    return [
      ...comment(`${each.kind}: ${each.how}`),
      'value' in each ? `${key}=${valueText(key, each.value)}` : `; ${key}=`,
    ]
  })
  const about = ['[profile]', `name=${name}`, 'concern=hardware', 'description=measured hardware']
  return [...comment(`The hardware of ${source}.`), '', ...about, '', '[hardware]', ...lines, ''].join('\n')
}

/** @param next a command that uses the file; null: the caller names it */
export function hardwareSummary({ values }: MeasuredHardware, file: string, next: string | null): Document {
  const parts = (['measured', 'estimated', 'not measured'] as const).flatMap((kind) => {
    const texts = HARDWARE_KEYS.flatMap((key) => {
      const each = values[key]
      return each.kind !== kind ? [] : ['value' in each ? `${key}=${valueText(key, each.value)}` : key]
    })
    return texts.length === 0 ? [] : [`${kind}: ${texts.join(', ')}`]
  })
  return group(
    paragraph(`${file} is a hardware profile; ${parts.join('; ')}. The file says how to add the missing values.`),
    next === null ? null : commandAfter('Next:', next),
  )
}

export function hardwareNote(plan: RunPlan): Document {
  const text = hardwareText(plan)
  return text === null ? null : paragraph(`Hardware: ${text}.`)
}

export function slowerDiskWarning(
  plan: RunPlan,
  disks: readonly { readonly alone: { readonly syncUs: { readonly p50: number | null } } }[],
): Document {
  const syncsUs = disks.flatMap(({ alone }) => alone.syncUs.p50 ?? [])
  const slower = slowerDiskText(plan, syncsUs.length === 0 ? null : Math.min(...syncsUs))
  return warnings(slower === null ? [] : [slower])
}

function valueText(key: HardwareKey, value: number): string {
  if (key === 'cores' || key === 'syncsPerSecond') return String(value)
  if (key === 'bytesPerSecond' || key === 'memory' || key === 'heap')
    return sizeArgument(Math.max(1, Math.round(value / MIB)) * MIB)
  return `${Math.max(0.001, Number(Number(value.toPrecision(3)).toFixed(3)))}ms`
}
