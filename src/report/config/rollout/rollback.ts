/** The rollback of one stage, in a checklist. */
import { serversText } from '../../../advice/rollout/ensemble.ts'
import { statefulSetOf } from '../../../advice/rollout/stateful-set.ts'
import type { WrittenPlan } from '../../../advice/rollout/written-plan.ts'
import { code, joined, strong, words, type Text } from '../../document/text.ts'
import { limitTexts } from './stages-document.ts'
import type { StageContext } from './step.ts'

export function rollbackText(context: StageContext, written: WrittenPlan): Text {
  const { stage } = context
  const { decompress } = stage.wayBack
  const tool = decompress === 'gz' ? 'gunzip' : 'the SnappyInputStream of snappy-java'
  const restore =
    decompress === null ? [] : [`Before a restore through the AdminServer, decompress the backup with ${tool}.`]
  return joined(
    [strong('Rollback:'), ...limitTexts(stage), ...failedJoiner(context), stepsBack(context, written), ...restore],
    ' ',
  )
}

/** A plan from the end of the stage would wait for the server that has never joined. */
function failedJoiner({ stage, plan, number }: StageContext): readonly Text[] {
  const first = stage.actions.find(({ kind }) => ['start', 'stop', 'restart', 'reconfig'].includes(kind))
  if (first?.kind !== 'start') return []
  const undo =
    statefulSetOf(plan) === null
      ? 'a stop is enough'
      : words`apply ${code(`stage-${number - 1}`)} with ${String(stage.servers.length - first.ids.length)} replicas`
  return [words`If the start of ${serversText(first.ids)} fails, ${undo}.`]
}

function stepsBack({ stage, number, plan, folders: own }: StageContext, { folders }: WrittenPlan): Text {
  if (number === 1 && plan.down.length > 0) return 'Do not start a dead server with its old files.'
  const earlier = `stage-${number - 1}`
  const hasFiles = folders
    .slice(number - 1, number + 1)
    .flat()
    .every(({ kind }) => kind === 'files')
  // A plan for pods also gives them back to Kubernetes at its end.
  const needsPlan =
    stage.wayBack.kind === 'opposite-plan' || (hasFiles && statefulSetOf(plan) !== null && stage.keys.length > 0)
  const isInPlace = own.some((folder) => folder.kind === 'files' && folder.files.some((file) => file.isEditedInPlace))
  const source = isInPlace ? 'the values of ' : 'the files of '
  if (!needsPlan)
    return words`Repeat these steps with ${hasFiles ? [source, code(earlier)] : 'the earlier values'}. Begin with a server that is down.`
  return hasFiles && (!stage.keys.includes('release') || stage.keys.includes('container.image'))
    ? words`Plan its own steps with ${code(`zktune diff stage-${number} ${earlier} --output back`)}.`
    : words`Plan its own steps with ${code('zktune diff')}, from the present files or release to the earlier ones.`
}
