import { exactRelease } from '../../config/catalogue/release.ts'
import { readDeployment } from '../../config/files/server-files.ts'
import { certainErrors, onAnyMachine, type LintedSide } from '../../config/lint/added-findings.ts'
import type { LintFinding } from '../../config/lint/lint-rule.ts'
import { withGaps } from '../../config/profile/gaps/plan-gaps.ts'
import { hiddenErrorGaps } from '../../config/profile/gaps/server-gaps.ts'
import type { RunPlan } from '../../config/profile/plan.ts'
import { withSessionRoom } from '../../harness/measure/session-room.ts'
import { statSync } from 'node:fs'
import { STDIN } from '../../config/files/profile-files.ts'

/** By file and release, because the points of a sweep share their file. */
export type LintedFiles = Map<string, readonly LintFinding[]>

/** For `bench` and `compare`, which measure a file as it is. `recommend` and `verify` report its errors themselves. */
export function measuredPlan(plan: RunPlan, linted: LintedFiles = new Map()): RunPlan {
  const file = plan.named?.config ?? null
  if (file === null || isStream(file)) return withSessionRoom(plan)
  const version = plan.apache?.version ?? null
  const key = `${file}@${version}`
  const errors = linted.get(key) ?? certainErrors({ deployment: readDeployment(file), release: exactRelease(version) })
  linted.set(key, errors)
  return withSessionRoom(withGaps(plan, hiddenErrorGaps(plan, file, errors)))
}

/** The user's file, without facts of this machine; null for a profile or a stream. */
export function lintedSideOf({ named, apache }: RunPlan): LintedSide | null {
  const file = named?.config ?? null
  if (file === null || isStream(file)) return null
  return { deployment: onAnyMachine(readDeployment(file)), release: exactRelease(apache?.version ?? null) }
}

/** It cannot be read a second time. */
function isStream(file: string): boolean {
  const found = statSync(file, { throwIfNoEntry: false })
  return file === STDIN || (found !== undefined && !found.isFile() && !found.isDirectory())
}
