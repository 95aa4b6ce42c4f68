/** The files of a recommendation. */
import { readZooCfg } from '../../config/zoocfg/zoo-cfg.ts'
import { containerFiles } from './files/containers.ts'
import { javaEnv, recommendedHeap } from './files/java-env.ts'
import type { ChangeVerdict, TuningResult, TuningVerdict } from '../../tools/recommend/tuning.ts'
import type { Recommendation } from '../../tools/recommend/recommendation.ts'
import { recommendationDocument } from './recommendation-document.ts'
import { inProduction, jvmEvidence, zooCfgFile } from './files/zoo-cfg-file.ts'
import type { Document } from '../document/document.ts'
import { markdownText } from '../document/markdown.ts'

/** Written by the command line, which has the script of the page. */
export const REPORT_FILE = 'report.html'
const PAGE_FILE = 'RECOMMENDATION.md'

export interface OutputFile {
  readonly name: string
  readonly text: string
}

/** @param startText the user's zoo.cfg, decoded as latin1; null without one */
export function recommendationFiles(recommendation: Recommendation, startText: string | null): readonly OutputFile[] {
  const files = describedFiles(recommendation, startText).map(({ name, text }) => ({ name, text }))
  return [...files, { name: PAGE_FILE, text: markdownText(describedRecommendation(recommendation, startText)) }]
}

/** The content of RECOMMENDATION.md, of report.html and of the summary in the terminal. */
export function describedRecommendation(recommendation: Recommendation, startText: string | null): Document {
  const files = describedFiles(recommendation, startText)
  const others = [
    { name: PAGE_FILE, about: 'this text as Markdown' },
    { name: REPORT_FILE, about: 'this text with charts, for a browser' },
    { name: 'journal.ndjson', about: 'all trials in order' },
  ]
  const zooCfg = files.find(({ name }) => name === 'zoo.cfg')?.text ?? null
  return recommendationDocument(recommendation, { files: [...files, ...others], zooCfg, startText })
}

function describedFiles(
  recommendation: Recommendation,
  startText: string | null,
): readonly (OutputFile & { readonly about: string })[] {
  const { recommendedPlan: plan, tuning, tree, host, zookeeperVersion } = recommendation
  const zooCfg = zooCfgFile(recommendation, startText)
  const described = [
    { name: 'zoo.cfg', text: zooCfg, about: 'the recommended configuration, with a reason for each changed line' },
    {
      name: 'java.env',
      text: javaEnv(plan, tree, host.memoryBytes, jvmEvidence(recommendation)),
      about: 'heap size and other JVM options, for conf/ of Apache ZooKeeper',
    },
    ...myids(plan.voters + plan.observers),
    ...containersOf(),
    {
      name: 'result.json',
      text: `${JSON.stringify(recommendationJson(recommendation), null, 2)}\n`,
      about: 'the recommendation as JSON, as printed by --json',
    },
  ]
  // Without a working configuration there is nothing to deploy.
  return described.filter(({ name }) => tuning.verdict.kind !== 'nothing-works' || name === 'result.json')

  function containersOf(): ReturnType<typeof containerFiles> {
    const { settings } = readZooCfg('zoo.cfg', zooCfg)
    // A file for one server lacks settings that the measured ensemble got from a profile.
    const measured = plan.settings.map(({ key, value }) => [key, inProduction(key, value)] as const)
    const values = new Map([...measured, ...[...settings].map(([key, { value }]) => [key, value] as const)])
    const { heapMiB } = recommendedHeap(plan, tree, host.memoryBytes)
    return containerFiles({ settings: values, plan, zookeeperVersion, heapMiB, cores: host.cores })
  }
}

/** `zktune recommend --json` and result.json. The trials are in journal.ndjson. */
export interface RecommendDocument extends Omit<Recommendation, 'tuning'> {
  /** The folder of the files; absent in result.json. */
  readonly folder?: string
  readonly verdict: TuningVerdict
  readonly changes: readonly ChangeVerdict[]
  readonly importance: TuningResult['importance']
  /** The value of every searched knob by key. */
  readonly start: Readonly<Record<string, string>>
  readonly recommended: Readonly<Record<string, string>>
  /** Number of trials, including short and failed ones. */
  readonly trials: number
  /** The same in trials of full length, as the budget counts them. */
  readonly spentTrials: number
}

export function recommendationJson({ tuning, ...rest }: Recommendation): RecommendDocument {
  const { verdict, changes, importance, start, recommended, records, spentTrials } = tuning
  return {
    ...rest,
    verdict,
    changes,
    importance,
    start: Object.fromEntries(start),
    recommended: Object.fromEntries(recommended),
    trials: records.length,
    spentTrials,
  }
}

function myids(count: number): readonly (OutputFile & { readonly about: string })[] {
  if (count === 1) return []
  return Array.from({ length: count }, (_, index) => ({
    name: `server-${index + 1}/myid`,
    text: `${index + 1}\n`,
    about: `for the dataDir of server.${index + 1}`,
  }))
}
