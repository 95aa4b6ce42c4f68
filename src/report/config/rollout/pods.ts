/** The pods of one StatefulSet. Kubernetes would restart them from the last to the first, whichever leads, so the operator does. */
import { shellWord } from '../../../base/text/command-line.ts'
import type { ContainerFacts } from '../../../config/formats/described-container.ts'
import type { StagedPlan } from '../../../config/rollout/change-plan.ts'
import { serversText, withId } from '../../../config/rollout/ensemble.ts'
import { moveSentences } from '../../../config/rollout/short-steps.ts'
import { allIds } from '../../../config/rollout/stateful-set.ts'
import type { ChartValues, StageFolder } from '../../../config/rollout/written-plan.ts'
import { moveCommand } from './move-command.ts'
import { inInitContainer, quoted } from './runner.ts'
import { emptyFolders, movesOf, type Platform, type StageContext } from './stage-steps.ts'

type StatefulSet = NonNullable<ContainerFacts['statefulSet']>

const ON_DELETE = '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'

export function podOf({ name }: StatefulSet, plan: StagedPlan, id: number): string {
  return `${name}-${allIds(plan).indexOf(id)}`
}

function namespaceFlag({ namespace }: StatefulSet): string {
  return namespace === null ? '' : ` -n ${namespace}`
}

function kubectl(set: StatefulSet, words: string): string {
  return quoted(`kubectl${namespaceFlag(set)} ${words}`)
}

function helm(set: StatefulSet, words: string): string {
  return quoted(`helm upgrade${namespaceFlag(set)} "$RELEASE" "$CHART" --version "$VERSION" --reuse-values ${words}`)
}

function apply(set: StatefulSet, { name, files }: Extract<StageFolder, { kind: 'files' }>): string {
  return kubectl(set, `apply -f ${shellWord(`${name}/${files[0].name}`)}`)
}

/** A chart has no values for the states on the way, and ties the server list to the number of pods. */
function isByHelm({ stages }: StagedPlan, chart: ChartValues | null): boolean {
  return chart !== null && chart.file !== null && stages.length === 1 && !chart.names.includes('replicaCount')
}

export function beforePods(
  set: StatefulSet,
  plan: StagedPlan,
  chart: ChartValues | null,
  [today]: readonly StageFolder[],
): readonly string[] {
  return [
    'Pause any tool that applies these objects by itself, such as Argo CD or Flux.',
    `Keep Kubernetes from restarting pods in its own order: ${kubectl(set, `patch statefulset ${set.name} -p '${ON_DELETE}'`)}`,
    // kubectl removes only the fields that it has applied itself.
    ...(chart !== null && !isByHelm(plan, chart) && today?.kind === 'files'
      ? [
          'Create the Secrets that only the new rendering has. The stages have none, because a chart can make new passwords each time.',
          `Let kubectl know the present objects: ${apply(set, today)}`,
        ]
      : []),
    ...(chart?.names.includes('extraEnvVars') === true
      ? ['Add your other extraEnvVars to `values.yaml`, because Helm replaces a whole list.']
      : []),
  ]
}

export function afterPods(set: StatefulSet, plan: StagedPlan, chart: ChartValues | null): readonly string[] {
  const strategy = 'Return to rolling updates, if you had them'
  const values = isByHelm(plan, chart) ? `--set ${chart?.prefix}updateStrategy.type=RollingUpdate` : '-f values.yaml'
  return [
    `${strategy}: ${kubectl(set, `patch statefulset ${set.name} -p '{"spec":{"updateStrategy":{"type":"RollingUpdate"}}}'`)}`,
    ...(chart === null
      ? [
          'Keep the new manifest as your source. Those of the stages have another updateStrategy, and can have other replicas.',
        ]
      : []),
    ...(chart !== null && chart.file !== null ? [`Only now, let Helm know the new state: ${helm(set, values)}`] : []),
  ]
}

export function pods(set: StatefulSet, chart: ChartValues | null, context: StageContext): Platform {
  const { plan } = context
  const scale = (count: number): string => kubectl(set, `scale statefulset ${set.name} --replicas ${count}`)
  const pod = (id: number): string => podOf(set, plan, id)
  return {
    prepare: [...moveSteps(set, context), applyStep(set, chart, context)],
    stop: (ids, count) => [
      `Stop ${serversText(ids)}: ${scale(count)}`,
      `Wait for the end: ${kubectl(set, `wait --for=delete --timeout=10m pod ${ids.map(pod).join(' ')}`)}`,
    ],
    start: (action, count) => [
      ...action.ids.flatMap((id) =>
        emptyFolders(action, id).map((step) => `${step} Check that no volume of an earlier ${pod(id)} is left.`),
      ),
      `Start ${serversText(action.ids)}: ${scale(count)}`,
    ],
    restart: ({ ids }) => [
      `Restart server $ID: ${kubectl(set, `delete pod ${ids.length === 1 ? ids.map(pod).join() : '"$POD"'}`)}`,
    ],
    handOver: (id, wait) => [`Restart server ${id}: ${kubectl(set, `delete pod ${pod(id)}`)}`, wait],
  }
}

function applyStep(set: StatefulSet, chart: ChartValues | null, { plan, folders: [folder] }: StageContext): string {
  const strategy = `${chart?.prefix}updateStrategy`
  if (isByHelm(plan, chart))
    return `Set the values ${chart?.names.join(', ')}. No pod restarts: ${helm(set, `-f values.yaml --set ${strategy}.type=OnDelete --set ${strategy}.rollingUpdate=null`)}`
  return folder?.kind === 'files'
    ? `Apply the manifest. No pod restarts: ${apply(set, folder)}`
    : 'Make the edits of this stage in the running objects. Keep the replicas and the updateStrategy OnDelete.'
}

/** One pod cannot stay stopped, so the files move when it starts. */
function moveSteps(set: StatefulSet, context: StageContext): readonly string[] {
  const [old] = context.earlier
  const next = old && withId(context.stage.servers, old.id)
  if (old === undefined || next === undefined) return []
  const moves = movesOf(context).filter(({ id }) => id === old.id)
  const command = moveCommand(moves, old, next)
  const how =
    command === null
      ? `, in an init container that mounts the old and the new volumes. ${moveSentences(moves, 1).join(' ')}`
      : inInitContainer(command)
  const [was, is] = [old, next].map(({ source }) =>
    source.container?.volumes.flatMap(({ sizeBytes }) => sizeBytes ?? []).join(),
  )
  return [
    ...(moves.length === 0 ? [] : [`Move the files of each server${how}`]),
    ...(was === is
      ? []
      : [
          `Delete the StatefulSet without its pods, because its claim templates change: ${kubectl(set, `delete statefulset ${set.name} --cascade=orphan`)}`,
        ]),
  ]
}
