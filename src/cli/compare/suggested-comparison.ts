/** The comparison that `zktune diff` suggests. It is planned here as `compare` plans it, so the two commands cannot disagree. */
import { errorText } from '../../base/kernel/errors.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { engineSupport } from '../../config/catalogue/engine-support.ts'
import type { ValueDifference } from '../../config/explain/value-diff.ts'
import { isPlacement } from '../../config/profile/placement.ts'
import { armDifferences } from '../../tools/compare/arm.ts'
import type { CompareFlags } from '../shell/options.ts'
import { readArms } from './arm-source.ts'

/** The parts of a plan that measure a setting which the run replaces. */
const MEASURED_AS: readonly (readonly [key: RegExp, parts: readonly string[]])[] = [
  [/^server\./, ['voters', 'observers']],
  [/^dataLogDir$/, ['log']],
  [/^(secureC|c)lientPort$/, ['clients by TLS']],
]

/** @returns lines for people: the differences that no comparison measures, and the command for the others */
export function suggestedComparison(
  files: readonly [string, string],
  differences: readonly ValueDifference[],
  needsSize: boolean,
): readonly string[] {
  const settings = differences.filter(({ group }) => group !== 'consequence')
  const javaEnv = settings.some(({ group }) => group === 'jvm')
  const needsApache = javaEnv || settings.some(({ key }) => !isPlacement(key) && !engineSupport(key).honoured)
  const flags: CompareFlags = {
    ...(needsApache ? { engine: 'apache' } : {}),
    ...(javaEnv ? { javaEnv } : {}),
    ...(needsSize ? { profile: ['small-cluster'] } : {}),
  }
  const problems: Problem[] = []
  const [one, other] = readArms(files, flags, problems)
  if (one === undefined || other === undefined || problems.length > 0)
    return problems.slice(0, 1).map((problem) => `zktune compare cannot run these files. ${errorText(problem)}`)
  const measured = new Set(armDifferences(one, other).map(({ key }) => key))
  const left = settings.flatMap(({ key }) => {
    const parts = MEASURED_AS.find(([pattern]) => pattern.test(key))?.[1] ?? [key]
    return parts.some((part) => measured.has(part)) ? [] : [key]
  })
  const command = commandLine('zktune compare', files, {
    '--engine': flags.engine,
    '--java-env': javaEnv,
    '--profile': flags.profile,
    '--across-durability': measured.has('durability'),
  })
  return [
    ...(left.length === 0 ? [] : [`zktune compare does not measure ${left.join(', ')}.`]),
    ...(left.length === settings.length ? [] : [`Next: ${command}`]),
  ]
}
