import { exactRelease } from '../../config/catalogue/release.ts'
import { readDeployment } from '../../files/server-files.ts'
import { onAnyMachine, type LintedSide } from '../../advice/lint/added-findings.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { statSync } from 'node:fs'
import { STDIN } from '../../files/profile-files.ts'

/** The user's file, without facts of this machine; null for a profile or a stream. */
export function lintedSideOf({ named, apache }: RunPlan): LintedSide | null {
  const file = named?.config ?? null
  if (file === null || isStream(file)) return null
  return { deployment: onAnyMachine(readDeployment(file)), release: exactRelease(apache?.version ?? null) }
}

/** A stream cannot be read a second time. */
export function isStream(file: string): boolean {
  const found = statSync(file, { throwIfNoEntry: false })
  return file === STDIN || (found !== undefined && !found.isFile() && !found.isDirectory())
}
