/** CHECKLIST.md. Each step is one line, so that a person can tick it off and a script can read it. */
import type { Hazard, StagedPlan } from '../../../config/rollout/change-plan.ts'
import { editSentences } from '../../../config/rollout/edit-text.ts'
import { HAZARD_LABELS, hazardsOf, isUnavoidable, planSummary } from '../../../config/rollout/plan-summary.ts'
import { stagesIn } from '../../../config/rollout/short-steps.ts'
import { allIds, allServers, statefulSetOf } from '../../../config/rollout/stateful-set.ts'
import type { WrittenPlan } from '../../../config/rollout/written-plan.ts'
import { visible } from '../../document/text.ts'
import { limitTexts, stageText } from './stages-document.ts'
import { afterPods, beforePods, podOf, pods } from './pods.ts'
import { quoted, serviceOf } from './runner.ts'
import { singleServers } from './single-servers.ts'
import { stageSteps, type StageContext, type Step } from './stage-steps.ts'

export const CHECKLIST_FILE = 'CHECKLIST.md'
const CONF_ALLOWED = 'Check that the servers allow the command conf, or add `--admin-port` to each zktune command.'

export function checklistText(written: WrittenPlan): string {
  const { plan } = written
  const opening = ['# Rollout checklist', rolloutLine(written)]
  const rest = plan.kind === 'no-safe-order' ? [`Fix: ${plan.mend}`] : stagedBlocks(written, plan)
  return `${[...opening, ...rest]
    .filter((block) => block !== '')
    .map(escaped)
    .join('\n\n')}\n`
}

/** The summary, and what the reader must know before editing a file. */
export function rolloutLine(written: WrittenPlan): string {
  const { plan, unplanned = [] } = written
  const further = unplanned.map(
    (change) => `Change ${change} in a copy of your files, and plan that with zktune diff OLD NEW --output plan.`,
  )
  const isEmpty = plan.kind === 'stages' && plan.stages.length === 0
  return [...(isEmpty && further.length > 0 ? [] : [planSummary(plan)]), ...placeNotes(written), ...further].join(' ')
}

/** Sentences about files that the running servers may not read. */
function placeNotes({ plan, chart }: WrittenPlan): readonly string[] {
  if (plan.kind === 'no-safe-order') return []
  const doubt = plan.stages.at(-1)?.servers[0]?.source.unit?.unreadScripts
  const isOrdered = plan.stages.length > 1 || plan.stages.some(({ servers }) => servers.length !== plan.servers.length)
  const names = chart?.names.map((name) => chart.prefix + name) ?? []
  return [
    ...(doubt === undefined ? [] : [doubt]),
    ...(chart === null
      ? []
      : [
          `Helm renders this file, so the change belongs in the values of your chart${names.length === 0 ? '' : `: ${names.join(', ')}`}.${isOrdered ? ' Set them only at the end of the checklist.' : ''}`,
        ]),
  ]
}

function stagedBlocks(written: WrittenPlan, plan: StagedPlan): readonly string[] {
  const { folders, chart, first } = written
  if (plan.stages.length === 0) return [stepsText(first)]
  const set = statefulSetOf(plan)
  const hasFiles = folders.flat().some(({ kind }) => kind === 'files')
  const before = [
    ...first,
    CONF_ALLOWED,
    ...(hasFiles ? fileChecks(plan) : []),
    ...(set === null ? [] : beforePods(set, plan, chart, folders[0] ?? [])),
  ]
  const afterwards = [
    ...(set === null ? [] : afterPods(set, plan, chart)),
    ...(chart === null
      ? []
      : [
          `Put ${chart.file === null ? 'the changes' : '`values.yaml`'} into your own values of the chart. Otherwise a later Helm upgrade takes them back, in no safe order.`,
        ]),
  ]
  const body = [
    ...stagesIn(plan).flatMap((each) => {
      const context = { ...each, plan, folders: folders[each.number] ?? [] }
      const steps = stageSteps(context, set === null ? singleServers(context) : pods(set, chart, context))
      return [...stageOpening(context), stepsText(steps), wayBackText(context, written, set !== null)]
    }),
    ...(afterwards.length === 0 ? [] : ['## Afterwards', stepsText(afterwards)]),
  ]
  return [
    ...hazardsOf(plan.stages).filter(isUnavoidable).map(hazardText),
    '## Before you start',
    `${hasFiles ? 'Run zktune in this folder. `stage-0` has the files of today. ' : ''}Stop at the first step that fails.`,
    variablesText(plan, body.join('\n')),
    stepsText(before),
    ...body,
  ]
}

function fileChecks(plan: StagedPlan): readonly string[] {
  const sources = new Set(plan.servers.map(({ source }) => source))
  const [first] = sources
  const isShared = sources.size < plan.servers.length && first?.container === undefined
  return [
    ...(isShared
      ? [
          'Check that all servers have the files of `stage-0`. Add the lines that a server has for itself to its files in every stage.',
        ]
      : []),
    ...(first?.container?.platform === 'compose'
      ? [
          'Check which Compose file your project reads: an installed one replaces it, under its name. Run `docker compose` in that folder.',
        ]
      : []),
    ...(first?.container === undefined
      ? [
          'Check where each server reads its files: an installed file replaces the one there, and `myid` belongs in dataDir.',
        ]
      : []),
  ]
}

function stageOpening({ stage, number, folders }: StageContext): readonly string[] {
  const edits = editSentences(stage).flatMap((sentence) => [sentence, ' '].flat())
  const reasons = new Set(folders.flatMap((folder) => (folder.kind === 'by-hand' ? folder.why : [])))
  const isReconfig = stage.actions.some(({ kind }) => kind === 'reconfig')
  const lead = isReconfig ? 'The reconfig command makes these edits on running servers' : 'The edits of this stage'
  return [
    `## Stage ${number}: ${stage.title}`,
    ...hazardsOf([stage]).map(hazardText),
    edits.length === 0 ? '' : `${lead}: ${stageText(edits.slice(0, -1), stage)}`,
    ...[...reasons].map((why) => `This stage lacks files, because ${why}.`),
  ]
}

function wayBackText({ stage, number }: StageContext, { folders, chart }: WrittenPlan, hasPods: boolean): string {
  const [now, earlier] = [number, number - 1].map((each) => {
    const all = folders[each] ?? []
    const [folder] = all
    if (
      folder?.kind !== 'files' ||
      all.some(({ kind }) => kind === 'by-hand') ||
      hasPods ||
      stage.keys.includes('release')
    )
      return null
    return folder.files[0].name === 'zoo.cfg' ? `stage-${each}` : null
  })
  const oldFiles =
    chart === null && folders[number - 1]?.[0]?.kind === 'files'
      ? `the files of ${quoted(`stage-${number - 1}`)}`
      : 'the earlier values'
  const command =
    now === null || earlier === null
      ? `${quoted('zktune diff NOW EARLIER --output back')}, with the present files and the earlier ones`
      : quoted(`zktune diff ${now} ${earlier} --output back`)
  const { kind, decompress } = stage.wayBack
  return [
    '**Way back:**',
    ...limitTexts(stage),
    kind === 'same-actions' ? `Repeat these steps with ${oldFiles}.` : `Plan its own steps with ${command}.`,
    ...(decompress === null
      ? []
      : [
          `Before a restore through the AdminServer, decompress the backup with ${decompress === 'gz' ? 'gunzip' : 'the SnappyInputStream of snappy-java'}.`,
        ]),
  ].join(' ')
}

/** Explains the variables that the steps use. */
function variablesText(plan: StagedPlan, steps: string): string {
  const set = statefulSetOf(plan)
  const named = (nameOf: (id: number) => string | null): string => {
    const names = allIds(plan).map(nameOf)
    return plan.hasKnownList && new Set(names).size === names.length
      ? ` (${allIds(plan)
          .map((id, index) => `${id}: ${names[index]}`)
          .join(', ')})`
      : ''
  }
  const serviceName = (id: number): string =>
    [
      ...new Set(
        allServers(plan)
          .filter((each) => each.id === id)
          .map(({ source }) => serviceOf(source)),
      ),
    ].join(', then ')
  const meanings = {
    $ID: 'the id of the server whose turn it is. `zktune inspect` shows which one leads',
    $POD: `the pod of that server${named((id) => set && podOf(set, plan, id))}`,
    $SERVICE: `the service of that server${named(serviceName)}`,
    $PROJECT: 'the name of the Compose project',
    $SERVERS: 'the present client addresses of all running servers, as your machine reaches them: host:port,host:port',
    $SERVER_: 'followed by an id, the client address of that server',
    $TLS_FLAGS: '`--tls-ca`, `--tls-cert` and `--tls-key` with your files',
    $FILE: 'the file that you have edited',
    $RELEASE: 'the Helm release. `$CHART` and `$VERSION` are its present chart, as in `helm list`',
  }
  return Object.entries(meanings)
    .flatMap(([name, meaning]) => (steps.includes(name) ? `- ${quoted(name)}: ${meaning}.` : []))
    .join('\n')
}

function hazardText({ kind, text }: Hazard): string {
  return `**${HAZARD_LABELS[kind]}:** ${text}`
}

function stepsText(steps: readonly Step[]): string {
  return steps
    .flatMap((step) =>
      [step].flat().map((text, index) => `${index === 0 ? '' : '  '}- [ ] ${text.replaceAll('\n', ' ')}`),
    )
    .join('\n')
}

/** Outside of commands, Markdown would take `<hidden>` for a tag. */
function escaped(block: string): string {
  return block
    .split('\n')
    .map(visible)
    .join('\n')
    .replaceAll(/`[^`\n]*`|</g, (part) => (part === '<' ? '\\<' : part))
}
