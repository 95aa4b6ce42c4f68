/** The JVM options of a deployment that are no settings of ZooKeeper: a run applies the heap, and names those that it leaves out. */
import { HIDDEN } from '../../base/kernel/secret.ts'
import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { sizeArgument } from '../../base/kernel/quantity.ts'
import { COLLECTOR, optionName } from '../../config/deployment/jvm-options.ts'
import type { JvmOption, JvmOptions } from '../../config/deployment/jvm-options.ts'
import type { OptionSetting } from './deployed-settings.ts'
import { HEAP_DEFAULT_MIB, jvmOptionProblem, withJvmOption, commandOptions } from '../model/jvm-options.ts'
import type { RunPlan } from '../model/plan.ts'
import { withRemarkedGap } from '../gaps/plan-gaps.ts'
import { isMeasuredOption } from './harmless-options.ts'
import { initialHeapBytesOf } from '../../config/deployment/tuning-options.ts'
import { memoryLimitOf } from '../../config/deployment/cpu-limit.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { MIB } from '../../base/kernel/units.ts'
import { sizeText } from '../../base/text/numbers.ts'

const REASON = 'only the heap, the collector and the usual options for speed and memory are applied'

/**
 * Applies `--java-env`: the test servers get the whole heap of the user's file. It has no effect with other engines than Apache ZooKeeper.
 *
 * @param jvm null: the configuration has no options
 * @throws InvalidInput for options with which Java does not start
 */
export function withJavaEnv(plan: RunPlan, jvm: JvmOptions | null): RunPlan {
  if (plan.apache === null) return plan
  const javaEnv = { file: jvm?.file ?? null, fallbackHeapBytes: plan.apache.heapBytes }
  const marked = { ...plan, apache: { ...plan.apache, javaEnv } }
  if (jvm === null) return marked
  checkOptions(jvm)
  const heapMiB = heapMiBOf(jvm)
  return heapMiB === null ? marked : withJvmOption(marked, 'jvm.heapMiB', heapMiB)
}

/**
 * Gives the test servers the heap of the user's servers, as far as it fits the machine. A heap from a flag or a profile stays.
 *
 * @param roomBytes the largest heap that fits the machine
 * @param planned `recorded`: the plan has the heap that production reported, which a heap in the files replaces
 */
export function withUserHeap(
  plan: RunPlan,
  server: DeployedServer,
  roomBytes: number,
  planned: 'recorded' | 'chosen',
): RunPlan {
  const { apache, state } = plan
  const { jvm = null } = server
  if (apache === null || jvm === null) return plan
  const mayReplace = apache.heapBytes === null || (planned === 'recorded' && jvm.heapMaxBytes !== null)
  if (!mayReplace) return plan
  const ofMemoryLimit = jvm.heap.kind === 'share' ? (jvm.heap.percent / 100) * (memoryLimitOf(server) ?? 0) : 0
  const bytes = heapBytesOf(jvm) ?? ofMemoryLimit
  const heapMiB = Math.floor(Math.min(bytes, roomBytes) / MIB)
  const isDefaultOfRun = bytes === HEAP_DEFAULT_MIB * MIB && state === undefined && apache.heapBytes === null
  const isUsable = jvmOptionProblem('jvm.heapMiB', String(heapMiB)) === null
  if (isDefaultOfRun || !isUsable) return plan
  return { ...plan, apache: { ...apache, heapBytes: heapMiB * MIB, heapFrom: jvm.file } }
}

/** Adds a remark that names each option that the plan does not apply. */
export function withUnappliedOptions(plan: RunPlan, jvm: JvmOptions, settings: readonly OptionSetting[]): RunPlan {
  const applied = settings.filter(({ key }) => plan.settings.some((each) => each.key === key))
  const { heap, effective, options, unknown, ineffective } = jvm
  const heapMaxBytes = heapBytesOf(jvm)
  const ofScript = [...(heap.kind === 'known' ? [heap.option] : []), ...effective.filter(isOfSpeed)].filter(
    ({ isOfScript }) => isOfScript,
  )
  const hasOtherHeap = heapMaxBytes !== null && heapMaxBytes !== (plan.apache?.heapBytes ?? HEAP_DEFAULT_MIB * MIB)
  const isWorthNaming = (option: JvmOption): boolean =>
    option.shown !== HIDDEN && !ineffective.some((each) => each.option === option)
  const isMissing = ({ shown, text }: JvmOption): boolean => {
    if (shown.startsWith('-D')) return !applied.some(({ property }) => `-D${property}` === shown)
    const isHeap = optionName(shown) === '-Xmx' && heap.kind === 'known'
    return isHeap ? hasOtherHeap : !isApplied(text.reveal(), plan)
  }
  const known = [...ofScript, ...options].filter((option) => isWorthNaming(option) && isMissing(option))
  const unapplied = [...known, ...unknown]
  const names = [...new Set(unapplied.map(({ shown }) => shown))]
  if (names.length === 0) return plan
  const isRequested = plan.apache?.javaEnv !== undefined
  const remark = {
    where: [...new Set(unapplied.map(({ file }) => file))].join(', '),
    what: `the run does not apply these JVM options: ${names.join(' ')}`,
    mend: fixOf(plan, {
      heapBytes: hasOtherHeap && !isRequested ? heapMaxBytes : null,
      hasOptionsForSpeed: known.some(isOfSpeed),
    }),
    isAboutJvm: true,
  } as const
  const ignored = isRequested ? names.map((key) => ({ key, reason: REASON })) : []
  const about = { kind: 'jvm-options', key: 'JVM options', value: names.toSorted().join(' ') } as const
  return withRemarkedGap({ ...plan, notHonoured: [...plan.notHonoured, ...ignored] }, about, remark)
}

function isOfSpeed({ text }: JvmOption): boolean {
  return COLLECTOR.test(text.reveal()) || isMeasuredOption(text.reveal())
}

interface Unapplied {
  /** The user's heap, if a flag would apply it. */
  readonly heapBytes: number | null
  readonly hasOptionsForSpeed: boolean
}

/** Says how the user can get the missing options into a run. */
function fixOf({ apache }: RunPlan, { heapBytes, hasOptionsForSpeed }: Unapplied): string {
  if (apache === null && (heapBytes !== null || hasOptionsForSpeed)) return 'Measure with --engine apache.'
  if (heapBytes !== null) {
    const reason =
      apache?.heapFrom === undefined
        ? ''
        : `The test servers have ${sizeText(apache.heapBytes ?? 0)} each, so that they fit this machine. `
    return `${reason}For your heap, use --heap ${sizeArgument(heapBytes)}, or --java-env in zktune compare.`
  }
  return 'Check that the result does not depend on them.'
}

/** The heap that the files state, or else the default of their image. Null if it is unknown, or the same as the default of a run. */
function heapBytesOf({ heap, heapMaxBytes }: JvmOptions): number | null {
  return heap.kind === 'known' && heap.bytes !== HEAP_DEFAULT_MIB * 2 ** 20 ? heap.bytes : heapMaxBytes
}

function heapMiBOf(jvm: JvmOptions): string | null {
  const heapBytes = heapBytesOf(jvm)
  return heapBytes === null ? null : String(Math.round(heapBytes / 2 ** 20))
}

/** Refuses options with which Java would not start, before any server does. @throws InvalidInput */
function checkOptions(jvm: JvmOptions): void {
  const { file, faults, refused, effective } = jvm
  const heapMiB = heapMiBOf(jvm)
  const words = effective.map(({ text }) => text.reveal())
  const collectors = words.flatMap((word) => COLLECTOR.exec(word)?.[1] ?? [])
  const threads = words.flatMap((word) => /^-XX:ParallelGCThreads=([^$]*)$/.exec(word)?.[1] ?? [])
  const values = [
    ...(heapMiB === null ? [] : [['jvm.heapMiB', heapMiB] as const]),
    ...threads.map((count) => ['jvm.gcThreads', count] as const),
  ]
  const problems = [
    ...faults.map(({ line }) => ({
      what: `the shell does not read line ${line} as it is meant, because of the file's encoding or line ends`,
      mend: 'Save the file as UTF-8 without BOM, with LF line ends.',
    })),
    // A run applies only options, and names the other words.
    ...refused
      .filter(({ strayIn }) => strayIn === undefined)
      .map(({ option, meant }) => ({
        what: `Java does not start with ${option}`,
        mend: `Write ${meant ?? 'a whole number with the unit m or g'}.`,
      })),
    ...(collectors.length > 1
      ? [{ what: `the file selects several collectors: ${collectors.join(', ')}`, mend: 'Keep one of them.' }]
      : []),
    ...values.flatMap(([key, value]) => {
      const problem = jvmOptionProblem(key, value)
      const example = key === 'jvm.heapMiB' ? '-Xmx1g' : '-XX:ParallelGCThreads=2'
      return problem === null ? [] : [{ what: `${key}: ${problem.what}`, mend: `Write ${example}, for example.` }]
    }),
  ]
  throwProblems(problems.map((problem): Problem => ({ code: 'BadConfigValue', where: file, ...problem })))
}

/** Whether the test servers start with this option, or with one that means the same. */
function isApplied(option: string, { apache }: RunPlan): boolean {
  const words = apache === null ? [] : commandOptions(apache.heapBytes, apache.jvm)
  const used = words.findLast((word) => optionName(word) === optionName(option))
  const initialBytes = initialHeapBytesOf(option)
  if (initialBytes !== null) return initialBytes === words.flatMap((word) => initialHeapBytesOf(word) ?? []).at(-1)
  return used === option || (optionName(option) === '-XX:MaxRAMPercentage' && apache?.heapFrom !== undefined)
}
