/** The plan of `zktune diff`. */
import { join } from 'node:path'

import { ZktuneError } from '../../base/kernel/errors.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { writtenPlan } from '../../files/plan-files.ts'
import type { ChangePlan } from '../../advice/rollout/change-plan.ts'
import { planFolderFiles } from '../../library/config/plan-folder.ts'
import { claimNewFolder, writeRecommendation } from '../../library/recommend/recommendation-folder.ts'
import { CHECKLIST_FILE } from '../../report/config/rollout/checklist.ts'

/** @returns the path of the checklist; @throws ZktuneError without a safe order, and for a folder that is in use */
export function savePlan(plan: ChangePlan, before: Deployment, after: Deployment, output: string): string {
  if (plan.kind === 'no-safe-order') {
    const what = `no safe order is known. ${plan.why.replace(/\.$/, '')}`
    throw new ZktuneError('NotSupported', { where: `--output ${output}`, what, mend: plan.mend })
  }
  using folder = claimNewFolder(output)
  writeRecommendation(
    folder,
    planFolderFiles(writtenPlan(plan, { before, after })),
    'Use --output for a folder that you can write to.',
  )
  return join(output, CHECKLIST_FILE)
}

export function refuseOutput(output: string | undefined): void {
  if (output === undefined) return
  throw new ZktuneError('UsageConflict', {
    where: '--output',
    what: 'a plan needs the old and the new files, or a zoo.cfg and two releases',
    mend: 'Write for example: zktune diff old/zoo.cfg new/zoo.cfg --output plan',
  })
}
