import { isJvmKey } from '../../config/profile/jvm-options.ts'
import { counted, percent, significant } from '../../base/text/numbers.ts'
import { confirmingServers, gainText, isUntested, keptChanges } from '../../tools/recommend/recommendation.ts'
import type { Recommendation } from '../../tools/recommend/recommendation.ts'
import type { RatioInterval } from '../../tools/recommend/ablation.ts'
import type { ChangeVerdict } from '../../tools/recommend/tuning.ts'
import { commandLine } from '../../base/text/command-line.ts'

/** If the interval includes a larger gain than this, the text says that the trials were too noisy. */
const HIDDEN = 1.1

/** The outcome in sentences. */
export function verdictText(recommendation: Recommendation): string {
  const { tuning, objective, plan, derived } = recommendation
  const { verdict } = tuning
  const kept = keptChanges(recommendation)
  const changes = counted(kept.length, 'change')
  const engine = plan.engine === 'builtin' ? 'the built-in engine' : 'Apache ZooKeeper'
  const on = `on ${engine} with ${confirmingServers(recommendation)}`
  const more =
    derived.length === 0
      ? ''
      : ` ${counted(derived.length, 'more setting')} ${derived.length === 1 ? 'follows' : 'follow'} from rules.`
  switch (verdict.kind) {
    case 'better':
      return `${objective.text}: ${gainText(verdict.gain)} with ${changes} (95 % interval), measured ${on}.${more}${untestedText(tuning.changes)}`
    case 'already-fine':
      return `${fineText(verdict.gain, tuning.changes, on)}${more}`
    case 'start-fails':
      return (
        `The starting configuration fails (${verdict.what}); with ${changes} it works. ` +
        `Without a working baseline, the gain is unknown.${more}`
      )
    case 'nothing-works':
      return `No configuration met the constraints: ${verdict.what}. There is no recommendation.`
  }
}

function untestedText(changes: readonly ChangeVerdict[]): string {
  const keys = changes.filter(isUntested).map(({ key }) => key)
  if (keys.length === 0) return ''
  // The new zoo.cfg does not contain the options of the JVM.
  const pins = changes.flatMap(({ kind, key, to }) => (kind === 'kept' && isJvmKey(key) ? `${key}=${to}` : []))
  const flags = pins.length === 0 ? '' : ` ${commandLine('with', [], { '--pin': pins })}`
  return ` No trials were left to test ${keys.join(', ')}; a search from the new file${flags} may gain more.`
}

/** Distinguishes no gain from a gain that the noise may hide, and from one that was not measured. */
function fineText(gain: RatioInterval | null, changes: readonly ChangeVerdict[], on: string): string {
  if (gain === null) {
    return changes.some(({ kind }) => kind === 'kept')
      ? 'The budget ended before the result was confirmed, so the starting configuration stays. Fix: a larger --budget.'
      : 'No faster configuration was found: no tested change brought a gain.'
  }
  const found = `the best candidate reached ${gainText(gain)} ${on}`
  if (gain.high <= HIDDEN) return `No faster configuration was found: ${found}.`
  return (
    `No gain was confirmed, so the starting configuration stays: ${found}. The trials were too noisy for a clear result. ` +
    `Fix: a machine without other load, a longer --duration or a larger --budget.`
  )
}

/** The outcome in a few words. */
export function answerText(recommendation: Recommendation): string {
  const { tuning, objective } = recommendation
  if (tuning.verdict.kind !== 'better') return verdictText(recommendation).replace(/ ?[:;(][^]*|\. [^]*/, '')
  const { ratio } = tuning.verdict.gain
  const changes = counted(keptChanges(recommendation).length, 'change')
  const factor = ratio >= 2 ? `${significant(ratio, 2)} times` : percent(ratio - 1, 2)
  if (objective.direction === 'lower')
    return `${objective.text}: ${factor} ${ratio >= 2 ? 'as fast' : 'faster'} with ${changes}`
  return `${factor} ${ratio >= 2 ? 'the' : 'more'} throughput with ${changes}`
}
