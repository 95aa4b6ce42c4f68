/** The files of a recommendation. */
import { Secret } from '../../base/kernel/secret.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { hideSecrets } from '../../config/zoocfg/secrets.ts'
import { endingOf, type Ending } from '../../tools/recommend/ending.ts'
import { JOURNAL_FILE } from '../../tools/recommend/journal.ts'
import { listedChanges } from '../../tools/recommend/listed-changes.ts'
import type { ListedChange, Recommendation } from '../../tools/recommend/recommendation.ts'
import type { ChangeVerdict, TuningResult, TuningVerdict } from '../../tools/recommend/tuning/tuning-result.ts'
import type { Document } from '../document/document.ts'
import { changesDiff, DIFF_FILE } from './files/changes-diff.ts'
import type { ConfigurationFile } from './files/configuration-file.ts'
import type { ContainerFile, ContainerInput } from './files/container-settings.ts'
import { containerFiles, containerInput } from './files/containers.ts'
import { addedJavaEnv, copiedJavaEnv, javaEnv } from './files/java-env.ts'
import type { RecommendedDeployment } from './files/recommended-deployment.ts'
import { changedZooCfg, freshZooCfg, jvmEvidence } from './files/zoo-cfg-file.ts'
import { ALERTS_FILE, alertsOutput } from './sizing/alerts-file.ts'
import { recommendationDocument } from './recommendation-document.ts'
import type { Destination } from './rollout-section.ts'

export const REPORT_FILE = 'report.html'
export const PAGE_FILE = 'RECOMMENDATION.md'
export const RESULT_FILE = 'result.json'
/** The files that a start script reads instead of java.env, or in addition to it. */
const OTHER_JVM_FILES = ['zookeeper-env.sh', 'environment']

export interface OutputFile {
  readonly name: string
  readonly text: string
}

/** Whether a file of the user with this name would replace one that zktune generates. zoo.cfg and java.env are meant to. */
export function isGeneratedName(name: string): boolean {
  const isDocument = [REPORT_FILE, PAGE_FILE, RESULT_FILE, DIFF_FILE, JOURNAL_FILE, ALERTS_FILE].includes(name)
  return isDocument || /^(docker|kubernetes|server-\d+)(\/|$)/.test(name)
}

/**
 * @param changed null without a file of the user
 * @param readBack returns the text of a file for containers, with what it has found in it
 */
export function configurationFiles(
  recommendation: Recommendation,
  changed: RecommendedDeployment | null,
  readBack: (file: ContainerFile, input: ContainerInput) => string = ({ text }) => text,
): readonly ConfigurationFile[] {
  const { recommendedPlan: plan, tuning } = recommendation
  // Without a working configuration there is nothing to deploy.
  if (tuning.verdict.kind === 'nothing-works') return []
  const sources = changed?.files.map(({ source }) => source) ?? null
  const input = containerInput(recommendation, changed)
  return [
    ...(changed === null ? freshFiles(recommendation) : ownFiles(recommendation, changed)),
    ...(recommendation.quick === undefined ? [] : [alertsOutput(recommendation.quick)]),
    ...myids(plan.voters + plan.observers),
    ...containerFiles(input).map((file) => {
      return { name: file.name, about: file.about, content: utf8(readBack(file, input)), sources }
    }),
  ]
}

/** The content of RECOMMENDATION.md, of report.html and of the summary in the terminal. */
export function describedRecommendation(
  recommendation: Recommendation,
  changed: RecommendedDeployment | null,
  destination: Destination,
): Document {
  const files = [
    ...configurationFiles(recommendation, changed).map(({ name, about }) => ({ name, about })),
    { name: RESULT_FILE, about: 'the recommendation as JSON, as printed by --json' },
    { name: PAGE_FILE, about: 'this text as Markdown' },
    { name: REPORT_FILE, about: 'this text with charts, for a browser' },
    { name: JOURNAL_FILE, about: 'all trials in order' },
  ]
  return recommendationDocument(recommendation, { files, changed, destination })
}

function freshFiles(recommendation: Recommendation): readonly ConfigurationFile[] {
  const { recommendedPlan, tree, host } = recommendation
  const zooCfg = freshZooCfg(recommendation)
  const options = javaEnv(recommendedPlan, tree, host.memoryBytes, jvmEvidence(recommendation))
  const sources = hideSecrets(zooCfg) === zooCfg ? null : []
  return [
    {
      name: 'zoo.cfg',
      about: 'a new configuration, with a reason for each changed line',
      content: new Secret(zooCfg),
      sources,
    },
    { name: 'java.env', about: 'heap size and other JVM options for new servers', content: utf8(options), sources },
  ]
}

/** The user's files and their diff. A zoo.cfg and a java.env stand for a deployment whose files have other names. */
function ownFiles(recommendation: Recommendation, changed: RecommendedDeployment): readonly ConfigurationFile[] {
  const { files, patched, after, addedOptions } = changed
  const sources = files.map(({ source }) => source)
  const lacks = (...names: readonly string[]): boolean => !files.some(({ name }) => names.includes(name))
  const { made, jvm = null } = after.servers[0] ?? {}
  const text = after.servers[0]?.text.reveal() ?? ''
  const settings = listedChanges(recommendation).filter(({ key }) => findKnob(key)?.inZooCfg !== false)
  const zooCfg = made === undefined ? text : changedZooCfg(recommendation, text, settings)
  const isSeen = jvm !== null && addedOptions.reveal() === ''
  const options = isSeen ? copiedJavaEnv(jvm) : addedJavaEnv(addedOptions.reveal(), jvmEvidence(recommendation))
  const aboutOptions = isSeen
    ? 'the JVM options in these files'
    : 'only the JVM options to add; it does not replace your java.env'
  return [
    {
      name: DIFF_FILE,
      about: 'the changes to your files, for patch',
      content: changesDiff(patched),
      sources: patched.length === 0 ? null : patched.map(({ source }) => source),
    },
    ...files.map(({ source, name, content }) => {
      const state = patched.some((each) => each.source === source) ? 'with the changes' : 'unchanged'
      return { name, about: `your file ${source}, ${state}`, content, sources: [source] }
    }),
    ...(lacks('zoo.cfg')
      ? [
          {
            name: 'zoo.cfg',
            about: 'the zoo.cfg that a server reads with these files',
            content: new Secret(zooCfg),
            sources,
          },
        ]
      : []),
    ...(lacks('java.env', ...OTHER_JVM_FILES)
      ? [{ name: 'java.env', about: aboutOptions, content: utf8(options), sources }]
      : []),
  ]
}

function utf8(text: string): Secret {
  return new Secret(Buffer.from(text).toString('latin1'))
}

/** `zktune recommend --json` and result.json. The trials are in journal.ndjson. */
export interface RecommendDocument extends Omit<Recommendation, 'tuning'> {
  /** The folder of the files; absent in result.json. */
  readonly folder?: string
  /** The ending of the whole recommendation; absent in the results of earlier releases. */
  readonly ending?: Ending
  /** The verdict on the search alone. */
  readonly verdict: TuningVerdict
  /** The changes that the search has tested. */
  readonly changes: readonly ChangeVerdict[]
  /** Everything that differs between the starting configuration and the recommended one. */
  readonly differences: readonly ListedChange[]
  readonly importance: TuningResult['importance']
  /** The value of every searched knob by key. */
  readonly start: Readonly<Record<string, string>>
  readonly recommended: Readonly<Record<string, string>>
  /** Number of trials, including short and failed ones. */
  readonly trials: number
  /** The same in trials of full length, as the budget counts them. */
  readonly spentTrials: number
}

export function recommendationJson(recommendation: Recommendation): RecommendDocument {
  const { tuning, ...rest } = recommendation
  const { verdict, changes, importance, start, recommended, records, spentTrials } = tuning
  const knownTrials = rest.known?.trials ?? 0
  return {
    ...rest,
    ending: endingOf(recommendation),
    verdict,
    changes,
    differences: listedChanges(recommendation),
    importance,
    start: Object.fromEntries(start),
    recommended: Object.fromEntries(recommended),
    trials: records.length + (tuning.checks?.length ?? 0) + knownTrials,
    spentTrials: spentTrials + knownTrials,
  }
}

export function myids(count: number): readonly ConfigurationFile[] {
  if (count === 1) return []
  return Array.from({ length: count }, (_, index) => ({
    name: `server-${index + 1}/myid`,
    about: `for the dataDir of a new server.${index + 1}; existing servers keep their myid`,
    content: new Secret(`${index + 1}\n`),
    sources: null,
  }))
}
