/** The folder of a plan: its checklist, and the files of each stage. */
import type { StageFile, WrittenPlan } from '../../advice/rollout/written-plan.ts'
import { CHECKLIST_FILE, checklistText } from '../../report/config/rollout/checklist.ts'
import { openFile, type ConfigurationFile } from '../../report/recommend/files/configuration-file.ts'

/** @param prefix of each name, with its slash */
export function planFolderFiles(written: WrittenPlan, prefix = ''): readonly ConfigurationFile[] {
  const inFolder = (folder: string, { name, content, sources }: StageFile): ConfigurationFile => ({
    name: prefix + folder + name,
    about: '',
    content,
    sources,
  })
  const values = written.chart?.file ?? null
  return [
    ...written.folders
      .flat()
      .flatMap((folder) =>
        folder.kind === 'files' ? folder.files.map((file) => inFolder(`${folder.name}/`, file)) : [],
      ),
    ...(values === null ? [] : [inFolder('', values)]),
    // Last, so that a checklist never names a file that a full disk has left out.
    openFile(
      prefix + CHECKLIST_FILE,
      'the steps of the rollout, with the files of each stage beside it',
      checklistText(written),
    ),
  ]
}
