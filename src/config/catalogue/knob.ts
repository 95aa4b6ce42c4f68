export type KnobGroup =
  | 'admin'
  | 'client-side'
  | 'cluster'
  | 'experimental'
  | 'jvm' // options of the JVM, which are no settings of ZooKeeper
  | 'metrics'
  | 'network'
  | 'security'
  | 'session'
  | 'snapshot'
  | 'storage'
  | 'threads'
  | 'throttling'
  | 'watch'
  | 'zktune' // only in the built-in engine

type KnobType =
  | 'bool'
  | 'bytes'
  | 'duration-ms'
  | 'enum'
  | 'float'
  | 'host-list'
  | 'int'
  | 'path'
  | 'server-line'
  | 'string'

/** How Apache reacts to an invalid value. */
export type OnInvalid =
  | 'refuse' // exits with code 2; the error names the value, but not the line
  | 'refuse-below-min'
  | 'refuse-on-use' // exits when the setting is first used
  | 'silent-default'
  | 'silent-false'
  | 'warn-default'
  | 'connection-failure'
  | 'class-load-failure'
  | 'main-thread-death'
  | 'election-loop-below-min'

/** One setting of a ZooKeeper server. */
export interface Knob {
  /** As in zoo.cfg; N stands for a number, as in `server.N`. */
  readonly key: string
  readonly group: KnobGroup
  readonly type: KnobType
  /** Unit or kind of the value: `ms`, `ticks`, `KiB`, `port`. */
  readonly unit?: string
  /** Apache's default: a value, or a description if it is computed. Absent: there is none. For `zktune` settings, the engine's. */
  readonly default?: number | boolean | string
  /** The default of the built-in engine, if it differs: a value, or a description with spaces. */
  readonly engineDefault?: number | string
  /** The useful range. Apache may accept other values. */
  readonly min?: number
  readonly max?: number
  /** The allowed values of an enum. */
  readonly words?: readonly string[]
  /** Absent: every value is valid. */
  readonly onInvalid?: OnInvalid
  /** False: a line in zoo.cfg has no effect, because Apache reads only the JVM property. */
  readonly inZooCfg?: false
  /** The heading in the administrator's guide, if it does not work as a key. */
  readonly alias?: string
  /** A password or similar: it must not appear in reports, messages and logs. */
  readonly isSecret?: true
}
