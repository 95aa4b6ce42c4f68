import { counted, percent, significant } from '../../base/text/numbers.ts'
import { confirmingServers, gainText, isUntested } from '../../tools/recommend/recommendation.ts'
import { listedChanges } from '../../tools/recommend/listed-changes.ts'
import type { ListedChange, Recommendation } from '../../tools/recommend/recommendation.ts'
import type { RatioInterval } from '../../tools/recommend/ablation.ts'
import type { ChangeVerdict } from '../../tools/recommend/tuning.ts'

/** If the interval includes a larger gain than this, the text says that the trials were too noisy. */
const HIDDEN = 1.1
const SOURCES: Readonly<Record<ListedChange['source'], string>> = {
  search: 'from the search',
  pin: 'from --pin',
  rule: 'from rules',
  fix: 'from lint',
}

/** The outcome in sentences. */
export function verdictText(recommendation: Recommendation): string {
  const { tuning, objective, plan, rehearsal, withdrawn } = recommendation
  const { verdict } = tuning
  if (withdrawn !== undefined && rehearsal?.kind === 'measured') {
    const keys = withdrawn.map(({ key }) => key).join(', ')
    return `No change is recommended, because the rehearsal failed. ${rehearsal.value.reason} It tried these together: ${keys}.`
  }
  const engine = plan.engine === 'builtin' ? 'the built-in engine' : 'Apache ZooKeeper'
  const on = `on ${engine} with ${confirmingServers(recommendation)}`
  const count = countText(listedChanges(recommendation))
  switch (verdict.kind) {
    case 'better':
      return `${objective.text}: ${gainText(verdict.gain)} (95 % interval), measured ${on}.${count}${untestedText(tuning.changes)}`
    case 'already-fine':
      return `${fineText(verdict.gain, tuning.changes, on)}${count}`
    case 'start-fails':
      return (
        `The starting configuration fails (${verdict.what}); the recommended one works. ` +
        `Without a working baseline, the gain is unknown.${count}`
      )
    case 'nothing-works':
      return `No configuration met the constraints: ${verdict.what}. There is no recommendation.`
  }
}

function countText(changes: readonly ListedChange[]): string {
  if (changes.length === 0) return ''
  const parts = Object.entries(SOURCES).flatMap(([source, words]) => {
    const count = changes.filter((change) => change.source === source).length
    return count === 0 ? [] : [count === changes.length ? words : `${count} ${words}`]
  })
  return ` The recommendation has ${counted(changes.length, 'change')}${parts.length === 1 ? ',' : ':'} ${parts.join(', ')}.`
}

function untestedText(changes: readonly ChangeVerdict[]): string {
  const keys = changes.filter(isUntested).map(({ key }) => key)
  if (keys.length === 0) return ''
  return ` No trials were left to test ${keys.join(', ')}; a search from the new files may gain more.`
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
  const changes = counted(listedChanges(recommendation).length, 'change')
  const factor = ratio >= 2 ? `${significant(ratio, 2)} times` : percent(ratio - 1, 2)
  if (objective.direction === 'lower')
    return `${objective.text}: ${factor} ${ratio >= 2 ? 'as fast' : 'faster'} with ${changes}`
  return `${factor} ${ratio >= 2 ? 'the' : 'more'} throughput with ${changes}`
}
