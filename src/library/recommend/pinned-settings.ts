/** `--pin`: a value for all trials, which the recommended files get too. */
import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { HIDDEN, publicInput } from '../../base/kernel/secret.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { isSetting, withAssignedFlags } from '../../plan/profiles/assignments.ts'
import { isJvmKey } from '../../plan/model/jvm-options.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { shownValue } from '../../config/zoocfg/secrets.ts'
import { jvmValueOf } from '../../tools/recommend/facts/settings.ts'
import type { RecommendTask } from '../../tools/recommend/run/recommend-task.ts'
import { shownPin } from '../../tools/recommend/space/search-space.ts'
import { RECOMMEND_FLAGS } from '../call/flags/tune-flags.ts'
import type { RecommendFlags } from '../call/options.ts'
import { settingsOf } from '../../plan/model/plan-settings.ts'
import { ownView } from '../../config/deployment/server-view.ts'

/** A setting of `--set` is a pin, so that the recommended files have what the trials had. @throws InvalidInput */
export function withAssignments(given: RecommendFlags): RecommendFlags {
  const problems: Problem[] = []
  const assigned: RecommendFlags & { assignedFlags?: readonly string[] } = {
    ...withAssignedFlags(given, RECOMMEND_FLAGS, problems),
  }
  throwProblems(problems)
  delete assigned.assignedFlags
  const { set = [], ...flags } = assigned
  const pins = set.filter((text) => isSetting(text.slice(0, text.indexOf('='))))
  const others = set.filter((text) => !pins.includes(text))
  return {
    ...flags,
    ...(pins.length > 0 && { pin: [...(flags.pin ?? []), ...pins] }),
    ...(others.length > 0 && { set: others }),
  }
}

/** For the journal, and for commands that are printed. */
export function withoutSecrets(flags: RecommendFlags): RecommendFlags {
  const { pin, from } = flags
  return { ...flags, ...(pin && { pin: pin.map(shownPin) }), ...(from && { from: from.map(publicInput) }) }
}

/** A resumed search runs without the secrets of its pins. */
export function usablePins({ pin = [] }: RecommendFlags): readonly string[] {
  return pin.filter((text) => !text.includes(HIDDEN))
}

/** The pins that change the user's servers. @param plan without the pins */
export function pinnedChanges(
  { pin = [] }: RecommendFlags,
  plan: RunPlan,
  server: DeployedServer | null,
): RecommendTask['pinned'] {
  const view = server === null ? null : ownView(server)
  const values = new Map(
    pin.map((text) => [text.slice(0, text.indexOf('=')).trim(), text.slice(text.indexOf('=') + 1).trim()]),
  )
  return [...values].flatMap(([key, value]) => {
    const planned = settingsOf(plan).written(key)
    const written = view === null ? planned : (view.whole(key)?.reveal() ?? null)
    const from = isJvmKey(key) ? jvmValueOf(server?.jvm ?? null, key) : written
    const isDefault = from === null && view?.setting(key).kind === 'default' && String(view.defaultOf(key)) === value
    return from === value || isDefault ? [] : [{ key, from: from && shownValue(key, from), to: shownValue(key, value) }]
  })
}
