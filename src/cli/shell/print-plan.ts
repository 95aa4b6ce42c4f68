import { sourceOf } from '../../library/plan/plan-source.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { planDocument } from '../../report/config/plan-document.ts'
import type { Document } from '../../report/document/document.ts'
import { terminalText } from '../../report/document/terminal.ts'
import type { ExitCode } from './failure.ts'
import { EXIT } from './failure.ts'
import type { Shell } from './shell.ts'

/** The answer to `--print-config`. */
export function printPlan(plan: RunPlan, { json }: { readonly json?: boolean }, shell: Shell): ExitCode {
  const document = (): Document => planDocument(plan, (flag) => sourceOf(flag, shell.settings))
  shell.print(json === true ? `${JSON.stringify(plan, null, 2)}\n` : terminalText(document(), shell.terminal))
  return EXIT.done
}
