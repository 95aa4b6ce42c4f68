import { ZktuneError } from '../../base/kernel/errors.ts'
import { factsIn } from '../../config/production/merge.ts'
import { inspect } from '../../library/inspect/inspect.ts'
import { inspectServing, inspectStop } from '../../library/inspect/inspect-stop.ts'
import { clientLoadDocument } from '../../report/config/client-load-document.ts'
import { INSPECTED_PERIODS, inspectDocument } from '../../report/config/inspect-document.ts'
import { latencyDocument, slowAnswer } from '../../report/config/latency/latency-document.ts'
import { productionDocument } from '../../report/config/production-document.ts'
import { releaseNoticeDocument } from '../../report/config/release-document.ts'
import { servingDocument, stopDocument } from '../../report/servers/stop-document.ts'
import { incidentBlocks } from '../../report/doctor/incident-blocks.ts'
import { commandAfter, paragraph, type Document } from '../../report/document/document.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { EXIT, type ExitCode } from '../shell/failure.ts'
import type { InspectFlags } from '../../library/call/options.ts'
import { documentOf } from '../shell/output-form.ts'
import type { Shell } from '../shell/shell.ts'
import type { Inspected } from '../../library/config/inspected.ts'

export async function inspectCommand(flags: InspectFlags, shell: Shell): Promise<ExitCode> {
  if (flags.canStop !== undefined) return await answerCanStop(flags.canStop, flags, shell)
  if (flags.serving !== undefined) return await answerServing(flags.serving, flags, shell)
  if (flags.wait !== undefined) {
    const mend = 'Add --serving all, or --can-stop with an id.'
    throw new ZktuneError('UsageConflict', { where: '--wait', what: 'this flag needs a check to wait for', mend })
  }
  const { inspected, production, latency, top, nextCommand, isRecordAsked, save } = await inspect(flags, shell)
  const next = nextCommand === null ? null : commandAfter('Next:', nextCommand)
  const record = isRecordAsked ? productionDocument(production) : null
  const slow = inspected?.incidents.length ? null : slowAnswer(latency)
  const opening = slow === null ? null : paragraph(`${slow}.`)
  if (flags.json === true)
    shell.print(
      documentOf('inspect', {
        ...jsonOf(inspected),
        production: factsIn(production),
        ...(latency && { latency }),
        top,
      }),
    )
  else
    shell.print(
      terminalText(
        [
          opening,
          documentFor(inspected, [latencyDocument(latency), clientLoadDocument(top)]),
          record,
          save === null ? next : null,
        ],
        shell.terminal,
      ),
    )
  if (save === null) return EXIT.done
  const summary = terminalText([...save(), next], shell.terminal)
  if (flags.json === true) shell.progress.note(summary.trimEnd())
  else shell.print(`\n${summary}`)
  return EXIT.done
}

async function answerCanStop(id: string, flags: InspectFlags, shell: Shell): Promise<ExitCode> {
  const verdict = await inspectStop(id, flags, shell)
  shell.print(
    flags.json === true ? documentOf('inspect', verdict) : terminalText(stopDocument(verdict), shell.terminal),
  )
  return verdict.canStop ? EXIT.done : EXIT.failed
}

async function answerServing(ids: string, flags: InspectFlags, shell: Shell): Promise<ExitCode> {
  const verdict = await inspectServing(ids, flags, shell)
  shell.print(
    flags.json === true ? documentOf('inspect', verdict) : terminalText(servingDocument(verdict), shell.terminal),
  )
  return verdict.areServing ? EXIT.done : EXIT.failed
}

function jsonOf(inspected: Inspected | null): object {
  if (inspected === null) return {}
  const { inspection, incidents, releases } = inspected
  return { ...inspection, incidents, releases, periods: INSPECTED_PERIODS }
}

function documentFor(inspected: Inspected | null, latency: Document): Document {
  if (inspected === null) return latency
  const { inspection, incidents, releases } = inspected
  return [inspectDocument(inspection, [incidentBlocks(incidents), latency]), releases.map(releaseNoticeDocument)]
}
