/** The user's server with the automatic fixes of lint. */
import { Secret } from '../../base/kernel/secret.ts'
import type { Release } from '../../config/catalogue/release.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import type { LintFinding } from '../../advice/lint/lint-rule.ts'
import { repairedStart, type AppliedFix, type FixedStart } from '../../tools/recommend/facts/fixed-start.ts'
import type { RecommendFacts } from '../../tools/recommend/facts/recommend-facts.ts'
import { lint } from '../../advice/lint/lint.ts'
import { otherStart } from './input-hashes.ts'
import type { SavedSearch } from './saved-search.ts'

/** For the recommended files. */
export function fixedServer(
  file: DeployedServer,
  release: Release,
  resumed: SavedSearch | null,
): Pick<RecommendFacts, 'server' | 'mends'> {
  const present = repairedStart(file, release)
  const { text, fixes } = resumed === null ? present : safeStart(startOf(file, release, resumed), present)
  return {
    server: { ...file, text: new Secret(text) },
    mends: fixes.map((fix) => ({ ...fix, line: lineInFile(file, fix.line), why: whyInFile(file, fix, release) })),
  }
}

/** A message can name a second line, which has another number in the user's file. */
function whyInFile(file: DeployedServer, { rule, key, line, why }: AppliedFix, release: Release): string {
  const findings = file.made === undefined ? [] : lint([file], release)
  const isSame = (each: LintFinding): boolean =>
    each.rule === rule && each.key === key && each.line === lineInFile(file, line)
  return findings.find(isSame)?.message ?? why
}

/** The line in the user's file, for a zoo.cfg that is made of another file. */
function lineInFile(file: DeployedServer, line: number): number {
  return file.made?.lines.reveal()[line - 1]?.place.line ?? line
}

/** The starting file with the automatic fixes; those of a resumed search are the ones that it began with. */
export function startOf(server: DeployedServer, release: Release, resumed: SavedSearch | null): FixedStart {
  const present = repairedStart(server, release)
  if (resumed === null) return present
  const starts = [resumed.fixedStart ?? repairedStart(server, release, resumed.fixedRules), present]
  const start = starts.find(
    ({ fixes }) => (resumed.fixes ?? fixes).map(outcomeOf).join() === fixes.map(outcomeOf).join(),
  )
  if (start === undefined) throw otherStart(server.file)
  return start
}

/** The start for the recommended files. An earlier release also applied fixes that can lose data, such as another dataDir. */
function safeStart(measured: FixedStart, present: FixedStart): FixedStart {
  const safe = present.fixes.map(outcomeOf)
  return measured.fixes.every((fix) => safe.includes(outcomeOf(fix))) ? measured : present
}

function outcomeOf({ key, line, to }: AppliedFix): string {
  return JSON.stringify([key, line, to])
}
