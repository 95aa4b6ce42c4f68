/** All facts of one setting. The records are in `settings/`, by topic. */
import type { MeasuredEffect } from './apache-effect.ts'
import type { Knob, OnInvalid } from './knob.ts'
import type { Procedure } from './precautions.ts'
import type { SearchFacts } from './search-knob.ts'
import type { SettingSupport } from './setting-support.ts'
import type { Undo } from './undo.ts'
import type { WarmJvmValue } from './warm-jvm.ts'
import type { CostRule, Directions } from './change-rule.ts'

export interface KnobRecord extends Knob {
  /** The default in the releases before a line such as `3.10`. */
  readonly earlierDefault?: { readonly before: string; readonly value: boolean | number | string }
  /** Apache's formula, if `default` is only its description. */
  readonly computedDefault?: (server: DefaultInputs) => number
  /** Apache uses `min` instead of a lower value. */
  readonly isRaisedToMin?: true
  /** Absent: only the built-in engine has the setting. */
  readonly apache?: KnobText
  /** Each `honoured` setting has an observation in `test/engine/knobs`. */
  readonly builtin: SettingSupport
  /** How its effect on the speed of Apache ZooKeeper compares with that on the built-in engine. Absent: not measured. */
  readonly onApache?: MeasuredEffect
  /** The effect of a higher and of a lower value. Absent: `advice/explain/operator-effects` calculates it, or the summary must do. */
  readonly directions?: Directions
  /** The costs of a change besides speed. Absent: none is known. */
  readonly costs?: readonly CostRule[]
  /** How a change reaches running servers. */
  readonly rollout: Procedure
  /** Until when the old value takes a change back. Absent: at any time, with the steps of the opposite change. */
  readonly undo?: Undo
  /** Absent: a trial with another value needs other JVMs, because Apache may read the setting only when a class loads. */
  readonly warmJvm?: WarmJvmValue
  /** Absent: `recommend` cannot search the setting. */
  readonly search?: SearchFacts
  /** No workable value changes the speed of servers that have their quorum and their clients. Absent: it may. */
  readonly isSpeedNeutral?: true
  /** The figures that the setting is for, the main one first. Absent: throughput and latency show its effect, or no metric does. */
  readonly metrics?: readonly SettingMetric[]
}

/** Names as in `--metric`. */
export type SettingMetric =
  | `${'read' | 'write'}.p50`
  | `snapshot.${'size' | 'perDay'}`
  | `disk.${'writtenPerDay' | 'space'}`
  | `${'wait' | 'expired'}.${'crash' | 'hang'}`
  | 'restart.withData'
  | 'heap.live'
  | 'memory.peak'
  | 'cpu.perRequest'

interface DefaultInputs {
  readonly cores: number
  /** The text of another setting of the same server. */
  readonly valueOf: (key: string) => string | null
}

/** A setting in Apache ZooKeeper: first release, purpose, trade-offs, risks, and where the source code reads it. */
export interface KnobText {
  /** The first release that has the setting. */
  readonly since: string
  /** The first release that ignores it. */
  readonly removedIn?: string
  /** Later releases that ignore it. */
  readonly missingIn?: readonly string[]
  readonly summary: string
  /** The JVM property that Apache reads; absent if it reads only zoo.cfg. */
  readonly property?: string
  /** If `property` is not set, Apache reads it without the prefix `zookeeper.`. */
  readonly worksWithoutPrefix?: true
  readonly trade?: string
  readonly risk?: string
  readonly note?: string
  /** The setting that replaced it. */
  readonly deprecatedBy?: string
  readonly source: string
}

const PUBLISHED: Readonly<Record<keyof Knob, true>> = {
  key: true,
  group: true,
  type: true,
  unit: true,
  default: true,
  engineDefault: true,
  min: true,
  max: true,
  words: true,
  onInvalid: true,
  inZooCfg: true,
  alias: true,
  isSecret: true,
}

/** The part of a record that `explain --json` publishes as `knob`. */
export function publishedKnob(record: KnobRecord): Knob {
  const { key, group, type } = record
  const names = (Object.keys(PUBLISHED) as (keyof Knob)[]).filter((name) => name in record)
  return { key, group, type, ...Object.fromEntries(names.map((name) => [name, record[name]])) }
}

/** Most settings are also the JVM property `zookeeper.KEY`, so a record states only another name, or null for none. */
interface WrittenText extends Omit<KnobText, 'property'> {
  readonly property?: string | null
}

export interface WrittenRecord<Key extends string> extends Omit<KnobRecord, 'group' | 'apache'> {
  readonly key: Key
  /** Absent: the group of its list. */
  readonly group?: Knob['group']
  readonly apache?: WrittenText
}

/** Apache reads a JVM property with Boolean.getBoolean or Integer.getInteger, so a record states only another reaction. */
const USUAL_ON_INVALID: Readonly<Partial<Record<Knob['type'], OnInvalid>>> = {
  bool: 'silent-false',
  int: 'silent-default',
  'duration-ms': 'silent-default',
  bytes: 'silent-default',
}

/** Adds the facts that most settings share. The type of the list keeps the keys, from which `SettingKey` is derived. */
export function knobRecords<const Key extends string>(
  group: Knob['group'],
  records: readonly WrittenRecord<Key>[],
): readonly (KnobRecord & { readonly key: Key })[] {
  return records.map(({ apache, ...written }) => {
    const { onInvalid = USUAL_ON_INVALID[written.type] } = written
    const record = { group, ...written, ...(onInvalid && { onInvalid }) }
    if (apache === undefined) return record
    const { since, summary, property = `zookeeper.${record.key}`, ...rest } = apache
    return { ...record, apache: { since, summary, ...(property !== null && { property }), ...rest } }
  })
}
