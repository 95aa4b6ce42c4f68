/** Explanations of the JVM options that zktune varies or compares. They are no settings of ZooKeeper, but `zktune explain` is asked for them. */
import type { KnobExplanation } from './explain.ts'
import type { Knob } from '../../config/catalogue/knob.ts'
import { typicalRollouts } from './typical-rollouts.ts'
import { tuningNamed } from '../../config/deployment/tuning-options.ts'

interface JvmOptionText {
  readonly knob: Omit<Knob, 'key' | 'group'>
  readonly summary: string
  readonly trade: string
  readonly defaultValue: string
  /** The option of `java`. */
  readonly option: string
}

const TEXTS: Readonly<Record<string, JvmOptionText>> = {
  'jvm.collector': {
    knob: { type: 'enum', words: ['G1', 'Serial', 'Parallel'] },
    summary: 'The garbage collector of the JVM.',
    trade:
      'Serial and Parallel need less CPU time than G1. Their pauses grow with the heap, and a pause longer than syncLimit causes a failover.',
    defaultValue: 'G1; Serial on machines with one core or less than 1792 MiB of memory',
    option: '-XX:+UseG1GC, -XX:+UseSerialGC or -XX:+UseParallelGC',
  },
  'jvm.heapMiB': {
    knob: { type: 'int', unit: 'MiB', min: 32 },
    summary: 'The heap of the JVM. It has to hold the whole data tree.',
    trade: 'A larger heap needs fewer garbage collections. It leaves less memory for the page cache.',
    defaultValue: '1000',
    option: '-Xms and -Xmx',
  },
  'jvm.gcThreads': {
    knob: { type: 'int', min: 1 },
    summary: 'The number of threads that collect garbage during a pause.',
    trade: 'More threads shorten the pauses. They compete with other processes for CPU cores.',
    defaultValue: 'the number of CPU cores, up to 8',
    option: '-XX:ParallelGCThreads',
  },
}

function tuningText(key: string): JvmOptionText | undefined {
  const tuning = tuningNamed(key)
  const name = key.slice('jvm.'.length)
  return (
    tuning && {
      knob: { type: 'string' },
      summary: `Sets ${tuning.sets}.`,
      trade: `Higher or on: ${tuning.more}. Lower or off: ${tuning.less}.`,
      defaultValue: tuning.usual ?? 'chosen by the JVM',
      option: name.startsWith('X') ? `-${name}` : `-XX:${name}`,
    }
  )
}

/** @returns null for other keys */
export function explainJvmOption(key: string): KnobExplanation | null {
  const isKnob = Object.hasOwn(TEXTS, key)
  const text = isKnob ? TEXTS[key] : tuningText(key)
  if (text === undefined) return null
  const { knob, summary, trade, defaultValue, option } = text
  return {
    key,
    knob: { ...knob, key, group: 'jvm' },
    text: {
      since: key === 'jvm.ZGenerational' ? 'Java 21' : 'Java 8',
      summary,
      trade,
      note: `Only zktune uses this name: ${isKnob ? 'for --knobs and --pin of zktune recommend --engine apache' : 'in the rows of diff and compare'}.`,
      source: 'options of the HotSpot JVM',
    },
    onInvalid: 'Java refuses to start',
    defaultValue,
    rollouts: typicalRollouts({ ...knob, key, group: 'jvm' }),
    where: `java.env, as ${option}`,
    engine: 'Not supported: the built-in engine does not use Java.',
  }
}
