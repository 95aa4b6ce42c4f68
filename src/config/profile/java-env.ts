/** Applies the heap and the garbage collector of a `java.env` to a plan. The file is a shell script; it is read, never run. */
import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { readJvmOptions } from '../deployment/jvm-options.ts'
import { COLLECTORS, jvmFlags, jvmOptionProblem, withJvmOption } from './jvm-options.ts'
import type { Plan } from './plan.ts'
import type { JvmKey } from './planned-jvm.ts'

const REASON = 'only the maximum heap, the collectors G1, Serial and Parallel, and ParallelGCThreads are applied'

/**
 * Other options of the file are added to the ignored settings. Has no effect with other engines than Apache ZooKeeper.
 *
 * @param source null: the configuration has no such file
 * @throws InvalidInput for options with which Java does not start
 */
export function withJavaEnv(plan: Plan, source: { readonly file: string; readonly text: string } | null): Plan {
  if (plan.apache === null) return plan
  const javaEnv = { file: source?.file ?? null, fallbackHeapBytes: plan.apache.heapBytes }
  const marked = { ...plan, apache: { ...plan.apache, javaEnv } }
  if (source === null) return marked
  const { file } = source
  const words = serverWords(source.text)
  const changed = valuesOf(file, words).reduce<Plan>((each, [key, value]) => withJvmOption(each, key, value), marked)
  // The value of a property can be a password.
  const ignored = new Set(
    words.filter((word) => !isApplied(word, changed)).map((word) => word.replace(/^(-D[^=]*|-XX:On\w+)=.*/, '$1')),
  )
  if (ignored.size === 0) return changed
  const remark = {
    where: file,
    what: `ignored ${[...ignored].join(' ')}: ${REASON}`,
    mend: 'Move settings of ZooKeeper to zoo.cfg to measure them.',
  }
  return {
    ...changed,
    notHonoured: [...plan.notHonoured, ...[...ignored].map((key) => ({ key, reason: REASON }))],
    remarks: [...plan.remarks, remark],
  }
}

/** The `-X` and `-D` options and `ZK_SERVER_HEAP`, without comments and without the options for clients. */
function serverWords(text: string): readonly string[] {
  const script = text
    .replaceAll(/(?<![^\s\xbf])#.*/g, '') // \xbf ends a byte order mark that is read as Latin-1
    .replaceAll(/\bCLIENT_JVMFLAGS\+?=(?:"[^"]*"|'[^']*'|\S*)/g, '')
    .replaceAll(/\bZK_SERVER_HEAP=["']/g, 'ZK_SERVER_HEAP=')
  return script.match(/(?:(?<=[\s"'=]|:-)-[XxD]|\bZK_SERVER_HEAP=)(?:\$\{[^\s{}]*\}|[^\s"'\\;}])+/g) ?? []
}

function valuesOf(file: string, words: readonly string[]): readonly (readonly [JvmKey, string])[] {
  const { heapMaxBytes, refused } = readJvmOptions(
    file,
    `JVMFLAGS='${words.join(' ')}'\n${words.filter((word) => word.startsWith('ZK_')).join('\n')}`,
  )
  const collectors = COLLECTORS.filter((name) => words.includes(`-XX:+Use${name}GC`))
  const threads = words.flatMap((word) => /^-XX:ParallelGCThreads=([^$]*)$/.exec(word)?.[1] ?? []).slice(-1)
  const values = [
    ...(heapMaxBytes === null ? [] : [['jvm.heapMiB', String(Math.round(heapMaxBytes / 2 ** 20))] as const]),
    ...collectors.map((name) => ['jvm.collector', name] as const),
    ...threads.map((count) => ['jvm.gcThreads', count] as const),
  ]
  const problems = [
    ...refused.map(({ option, meant }) => ({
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
  return values
}

function isApplied(word: string, { apache }: Plan): boolean {
  if (/^(-Xmx\d+[kmgt]?|ZK_SERVER_HEAP=\d+)$/i.test(word)) return true
  if (!word.startsWith('-Xms')) return jvmFlags(apache?.jvm).includes(word)
  // The initial heap of a run is its maximum heap.
  const { heapMaxBytes } = readJvmOptions('', `JVMFLAGS=${word.replace('-Xms', '-Xmx')}`)
  return heapMaxBytes !== null && heapMaxBytes === apache?.heapBytes
}
