/** `zktune recommend --quick`: sizes by calculation. It starts no server. */
import { resolve } from 'node:path'

import { gather, throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { parseRelease } from '../../config/catalogue/release.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { ACCEPT_FLAG, acceptedNames, checkAccepted } from '../../config/deployment/offer.ts'
import { STDIN } from '../../config/files/profile-files.ts'
import { readDeployment } from '../../config/files/server-files.ts'
import { UNKNOWN_PRODUCTION } from '../../config/production/production.ts'
import { isWorthTelling, releaseNotice, type ReleaseNotice } from '../../config/releases/release-notice.ts'
import { htmlText } from '../../report/document/html.ts'
import { markdownText } from '../../report/document/markdown.ts'
import { terminalText } from '../../report/document/terminal.ts'
import type { RecommendedDeployment } from '../../report/recommend/files/recommended-deployment.ts'
import { afterQuick, quickDocument } from '../../report/recommend/sizing/quick-document.ts'
import type { QuickOutput, QuickRecommendation } from '../../report/recommend/sizing/quick-document.ts'
import { alertsOutput } from '../../report/recommend/sizing/alerts-file.ts'
import { changedFiles, newFiles } from '../../report/recommend/sizing/quick-files.ts'
import { PAGE_FILE, REPORT_FILE, RESULT_FILE } from '../../report/recommend/recommendation-files.ts'
import { provisionOf, serverCountIn } from '../../tools/sizing/provision-of.ts'
import { sizingOf, type Sizing } from '../../tools/sizing/sizing.ts'
import { releaseNotices } from '../../library/config/release-notices.ts'
import { readProduction } from '../../library/plan/production-source.ts'
import { releaseOf, targetRelease } from '../../library/plan/release-flag.ts'
import type { RecommendFlags } from '../../library/call/options.ts'
import { pageAssets } from '../../library/call/page-assets.ts'
import type { Shell } from '../shell/shell.ts'
import { deploymentWith } from '../../library/recommend/changed-deployment.ts'
import { statedSizes } from '../../library/recommend/quick-flags.ts'
import {
  lineOf,
  OUTPUT_DEFAULT,
  refuseUsed,
  unusedName,
  writeRecommendation,
} from '../../library/recommend/recommendation-folder.ts'
import { configIn } from '../../library/recommend/recommendation-output.ts'
import { listedSizeChanges } from '../../tools/recommend/recommendation.ts'

const FACT_FLAGS = [
  'config',
  'from',
  'tree',
  'watches',
  'idleSessions',
  'averageWrites',
  'heap',
  'memory',
  'volume',
] as const
const PAGES = [
  { name: RESULT_FILE, about: 'the answer as JSON, as printed by --json' },
  { name: PAGE_FILE, about: 'this text as Markdown' },
  { name: REPORT_FILE, about: 'this text for a browser' },
]

/** @returns the folder of the result */
export async function recommendQuickly(flags: RecommendFlags, shell: Shell): Promise<string> {
  const problems: Problem[] = []
  if (flags.config === STDIN) {
    const mend = 'Save the text as a file, and name that.'
    throwProblems([{ code: 'UsageConflict', where: '--config -', what: 'a diff needs a file', mend }])
  }
  const deployment = flags.config === undefined ? null : readDeployment(flags.config)
  const stated = statedSizes(flags, deployment, problems)
  gather(problems, () => releaseOf(flags.zookeeperVersion))
  if (!FACT_FLAGS.some((name) => flags[name] !== undefined)) {
    const mend = 'Add --from with your servers (host:port) or their mntr output, or state the data: --tree 100000x1KiB.'
    problems.push({ code: 'UsageConflict', where: '--quick', what: 'there is nothing to calculate from', mend })
  }
  throwProblems(problems)
  // People repeat this command with other numbers, and the diff of an earlier answer may be their way back.
  const output = flags.output ?? unusedName(OUTPUT_DEFAULT)
  refuseUsed(resolve(output), output)
  const serverCount = stated.voters ?? serverCountIn(deployment)
  const options = { command: 'recommend', ...(serverCount === null ? {} : { serverCount }) } as const
  const production = (await readProduction(flags, shell, options)) ?? UNKNOWN_PRODUCTION
  const accepted = acceptedNames(flags.accept)
  const answer = sizingOf(production, provisionOf(deployment, production, stated), accepted)
  checkAccepted(answer.offers, accepted)
  writeQuickAnswer(answer, { flags, deployment, output }, shell)
  return resolve(output)
}

interface QuickRequest {
  readonly flags: RecommendFlags
  /** Null without --config. */
  readonly deployment: Deployment | null
  /** The folder, as the user would name it. */
  readonly output: string
}

/** Writes the files of an answer, and prints it. */
function writeQuickAnswer(answer: Sizing, { flags, deployment, output }: QuickRequest, shell: Shell): void {
  const folder = resolve(output)
  const changed = deployment === null ? null : changedBy(answer, deployment)
  const own = changed === null ? newFiles(answer, versionOf(flags, answer)) : changedFiles(changed)
  const files = [...own, alertsOutput(answer)]
  const mend = 'Use --output for a folder that you can write to.'
  writeRecommendation(folder, files, mend)
  const result: QuickRecommendation = {
    schemaVersion: 1,
    command: 'recommend',
    basis: 'calculated',
    startedAt: new Date().toISOString(),
    line: lineOf({ ...flags, quick: true }, null),
    startFile: flags.config ?? null,
    ...answer,
    releases: knownBugs(flags.zookeeperVersion ?? answer.production.release?.value, deployment),
  }
  const nextOutput = unusedName(output.replace(/-\d+$/, ''))
  // In a search, --heap is the heap of the test servers.
  const search = Object.fromEntries(
    Object.entries(flags).filter(([name]) => !['quick', 'accept', 'heap'].includes(name)),
  )
  const described: QuickOutput = {
    folder,
    files: [...files, ...PAGES],
    changed,
    rehearsal: changed === null ? null : rehearsalOf(answer, changed, flags, folder),
    searchCommand: commandLine(lineOf({ ...search, engine: 'apache' }, null), [], { '--output': nextOutput }),
    acceptCommand: (name) => commandLine(result.line, [], { [ACCEPT_FLAG]: name, '--output': nextOutput }),
  }
  const document = quickDocument(result, described)
  const json = (value: object): string => `${JSON.stringify(value, null, 2)}\n`
  shell.print(
    flags.json === true ? json({ folder, ...result }) : terminalText([document, afterQuick(described)], shell.terminal),
  )
  writeRecommendation(
    folder,
    [
      { name: RESULT_FILE, text: json(result) },
      { name: PAGE_FILE, text: markdownText(document) },
      { name: REPORT_FILE, text: htmlText(document, pageAssets()) },
    ],
    mend,
  )
}

function changedBy(answer: Sizing, deployment: Deployment): RecommendedDeployment {
  const listed = listedSizeChanges(answer)
  const byHand = new Map(listed.flatMap((change) => whyNotInFiles(change.key).map((why) => [change, why] as const)))
  const changed = deploymentWith(deployment, listed, { texts: new Map(deployment.texts?.reveal()), made: [], byHand })
  // The usual advice keeps any option of the user, but a heap that is too small must not stay.
  const isUnseenHeap = (each: RecommendedDeployment['byHand'][number]): boolean =>
    each.key === 'jvm.heapMiB' && each.advice !== undefined
  const isLowered = answer.offers.some(({ name, isAccepted }) => name === 'smaller-heap' && isAccepted)
  const advice = `${isLowered ? '' : 'Keep your heap if it is larger. '}The line for your own file is in java.env.`
  return { ...changed, byHand: changed.byHand.map((each) => (isUnseenHeap(each) ? { ...each, advice } : each)) }
}

/** @returns no reason, or one */
function whyNotInFiles(key: string): readonly string[] {
  if (key === 'size') return ['servers are added and removed one at a time']
  return key.endsWith('olumeGiB') ? ['a changed file does not resize a volume'] : []
}

/** @param version as the user or the servers have told it */
export function knownBugs(version: string | undefined, deployment: Deployment | null): readonly ReleaseNotice[] {
  if (deployment !== null) return releaseNotices(deployment.servers, version)
  const release = parseRelease(version ?? '')
  return release === null ? [] : [releaseNotice(release, { servers: [] })].filter(isWorthTelling)
}

function versionOf({ zookeeperVersion }: RecommendFlags, { production }: Sizing): string {
  return targetRelease(zookeeperVersion, production.release?.value ?? null).version
}

function rehearsalOf(
  answer: Sizing,
  changed: RecommendedDeployment,
  flags: RecommendFlags,
  folder: string,
): string | null {
  if (changed.patched.length === 0) return null
  return commandLine('zktune verify', [], {
    '--engine': 'apache',
    '--config': flags.config,
    '--change-to': configIn(folder, changed),
    '--from': answer.production.inputs,
    ...answer.production.flags,
  })
}
