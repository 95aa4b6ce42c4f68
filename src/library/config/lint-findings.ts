/** The findings that `lint` reports: those of every ensemble, without the ignored ones. */
import { gather } from '../../base/kernel/problems.ts'
import { releaseText, type Release } from '../../config/catalogue/release.ts'
import type { DeployedServer, Deployment } from '../../config/deployment/deployment.ts'
import { LOCAL_FILES } from '../../files/local-files.ts'
import { STDIN } from '../../files/profile-files.ts'
import { UserFiles } from '../../files/user-files.ts'
import { assuming, type Conclusions } from '../../advice/lint/conclusions.ts'
import { ensemblesOf, neighboursOf } from '../../advice/lint/ensembles.ts'
import { ALL_HARDENING, isHardening } from '../../advice/lint/hardening.ts'
import { byHarm } from '../../advice/lint/harm.ts'
import { filesOfServer, ignoreComments } from '../../advice/lint/ignore-comments.ts'
import type { TypedFinding } from '../../advice/lint/lint-rule.ts'
import { lintConclusions } from '../../advice/lint/lint.ts'
import { securityConclusions, worstFirst } from '../../advice/lint/security/security-risks.ts'
import { SUPPORTED_LINES } from '../../advice/releases/release-lines.ts'
import type { Caller } from '../call/caller.ts'
import { ignoredRules, knownRule } from '../call/ignore-flag.ts'
import { releaseFor, releaseOf } from '../plan/release-flag.ts'
import type { LintFlags } from '../call/options.ts'
import { releaseOf34 } from './calculated-release.ts'

interface Reported extends Conclusions {
  readonly ignoredCount: number
  readonly hasIgnoredError: boolean
}

export function reportedFindings(
  servers: readonly DeployedServer[],
  texts: UserFiles,
  flags: LintFlags,
  caller: Caller,
): Reported {
  const isKept = unlessIgnored(servers, texts, ignoredRules(flags.ignore, caller))
  // Which servers belong together does not depend on the release.
  const old = releaseOf34(flags.zookeeperVersion)
  const ensembles = ensemblesOf(servers, old ?? releaseOf(flags.zookeeperVersion))
  const neighbours = neighboursOf(ensembles, old ?? releaseOf(flags.zookeeperVersion))
  const all = ensembles.flatMap((ensemble, index) => {
    const released = ensemble.find((server) => server.release !== undefined) ?? ensemble[0]
    if (released === undefined) return []
    const release = old ?? releaseFor(flags.zookeeperVersion, released)
    return flags.security === true
      ? securityConclusions(ensemble, release, LOCAL_FILES)
      : lintConclusions(ensemble, release, neighbours[index])
  })
  const unchecked = all.flatMap((each) => each.unchecked).filter(isKept)
  const found = all.flatMap((each) => each.findings)
  // An error that hides a risk must not look like safety.
  const causes = unchecked.flatMap(({ cause }) => (typeof cause === 'string' ? [] : cause))
  const ordered = flags.security === true ? worstFirst([...new Set(causes), ...found]) : found
  const findings = ordered.filter(isKept)
  return {
    findings,
    ignoredCount: ordered.length - findings.length,
    hasIgnoredError: ordered.some((finding) => finding.severity === 'error' && !isKept(finding)),
    // After the fix of a reported error, lint checks the rest.
    unchecked: unchecked.filter(({ cause }) => typeof cause === 'string' || flags.security === true || !isKept(cause)),
  }
}

/** The findings in one ensemble, the worst first, without information and those that a comment ignores. */
export function findingsIn(
  deployment: Deployment,
  release: Release,
  ignored: readonly string[] = [],
): readonly TypedFinding[] {
  return allFindingsIn(deployment, release, ignored).filter(({ severity }) => severity !== 'info')
}

/** `recommend` asks several times about the same files. */
const linted = new WeakMap<Deployment['servers'], Map<string, readonly TypedFinding[]>>()

/** The same with information. */
export function allFindingsIn(
  { servers, texts }: Deployment,
  release: Release,
  ignored: readonly string[] = [],
): readonly TypedFinding[] {
  // Only `lint` refuses a comment with an unknown rule.
  const isKept = gather([], () => unlessIgnored(servers, new UserFiles(texts?.reveal()), ignored)) ?? (() => true)
  const byRelease = linted.get(servers) ?? new Map<string, readonly TypedFinding[]>()
  const findings = byRelease.get(JSON.stringify(release)) ?? lintConclusions(servers, release).findings
  linted.set(servers, byRelease.set(JSON.stringify(release), findings))
  return findings.filter((finding) => isKept(finding)).sort(byHarm)
}

/** `findingsIn` for a release that no input names. A finding is known only if all supported releases share it. */
export function findingsInAssumed(
  deployment: Deployment,
  release: Release,
  ignored: readonly string[] = [],
): readonly TypedFinding[] {
  const others = SUPPORTED_LINES.filter(({ minor }) => minor !== release.minor).map((each) =>
    findingsIn(deployment, each),
  )
  const isShared = ({ rule, key, severity }: TypedFinding): boolean =>
    others.every((all) =>
      all.some((each) => each.key === key && (each.rule === rule || (key !== null && each.severity === severity))),
    )
  return findingsIn(deployment, release, ignored)
    .map((each) =>
      isShared(each) || each.assumption !== undefined
        ? each
        : assuming(each, `the servers run ZooKeeper ${releaseText(release)}`),
    )
    .sort(byHarm)
}

function unlessIgnored(
  servers: readonly DeployedServer[],
  texts: UserFiles,
  everywhere: readonly string[],
): (finding: Pick<TypedFinding, 'rule' | 'file'>) => boolean {
  const byFile = rulesByFile(servers, texts)
  // For findings about a file that does not exist, such as myid.
  const ofAnyFile = new Set([...byFile.values()].flatMap((rules) => [...rules]))
  return ({ rule, file }) => {
    const names = isHardening({ rule }) ? [rule, ALL_HARDENING] : [rule]
    return !names.some((name) => everywhere.includes(name) || (byFile.get(file) ?? ofAnyFile).has(name))
  }
}

/** @throws ZktuneError UnknownName for a comment with an unknown rule */
function rulesByFile(servers: readonly DeployedServer[], texts: UserFiles): ReadonlyMap<string, ReadonlySet<string>> {
  const byFile = new Map<string, ReadonlySet<string>>()
  for (const files of servers.map(filesOfServer)) {
    const rules = files.flatMap((file) => {
      const text = texts.decoded(file === 'stdin' ? STDIN : file)?.text ?? ''
      return ignoreComments(text).map(({ rule, line }) => knownRule(rule, `${file}:${line}`))
    })
    for (const file of files) byFile.set(file, new Set([...(byFile.get(file) ?? []), ...rules]))
  }
  return byFile
}
