/** The commands that follow a recommendation. */
import { ALL_RECOMMENDED } from '../../../config/deployment/offer.ts'
import { awaitingConsent } from '../../../tools/recommend/proposal.ts'
import { isMeasured, type Recommendation } from '../../../tools/recommend/recommendation.ts'
import { ranApacheFileOnBuiltin } from '../../bench/next-command.ts'
import { commandAfter, line, type Document } from '../../document/document.ts'
import { checkCommand, continueCommand } from '../check-command.ts'
import { PAGE_FILE } from '../recommendation-files.ts'
import { openRehearsal, type Destination } from '../rollout-section.ts'
import { afterRunning } from '../running-section.ts'

export interface NextCommands {
  /** Writes the files with one more offer. */
  readonly accept: (name: string) => string
  /** Reads the same inputs. */
  readonly doctor: string
  /** The same question with trials on Apache ZooKeeper; null if they cannot run here. */
  readonly onApache: string | null
  /** Compares the result with the servers; null without their addresses. */
  readonly afterRollout: string | null
}

/** @param checklist the file with the steps; null: there is no rollout */
export function nextSteps(
  recommendation: Recommendation,
  destination: Destination,
  checklist: string | null,
  next: NextCommands,
): Document {
  const { folder } = destination
  const { trouble, running, proposals } = recommendation
  const step = (lead: string, command: string | null): Document =>
    command === null ? null : commandAfter(lead, command)
  const choice = proposals.find(({ decision, position }) => decision === 'offered' && position === 'your-choice')
  const rollout = [
    step('Rehearse:', openRehearsal(recommendation, destination)),
    checklist === null ? null : [line(`Next: follow ${checklist}`), step('Then:', next.afterRollout)],
    choice === undefined ? null : step('To accept:', next.accept(choice.name)),
  ]
  return [
    trouble.length === 0 ? null : step('Causes and fixes:', next.doctor),
    running === null
      ? step('Measure:', measuringCommand(recommendation, destination, next))
      : afterRunning(running, folder),
    isMeasured(recommendation) ? step('Continue:', continueCommand(recommendation, folder)) : null,
    awaitingConsent(recommendation).length > 0 ? step('Next:', next.accept(ALL_RECOMMENDED)) : rollout,
    line(`Reasons and files: ${folder}/${PAGE_FILE}`),
  ]
}

/** Null if the figures are those of the user's engine already. */
function measuringCommand(
  recommendation: Recommendation,
  { config }: Destination,
  { onApache }: NextCommands,
): string | null {
  if (!isMeasured(recommendation) || onApache === null) return onApache
  const { plan, startFile, tuning, objective } = recommendation
  if (!ranApacheFileOnBuiltin(plan) || startFile === null || config === null) return null
  return tuning.verdict.kind === 'better' ? checkCommand(plan, startFile, config, objective) : onApache
}
