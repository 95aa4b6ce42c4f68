/** `zktune diff` with running servers. */
import { counted } from '../../base/text/numbers.ts'
import { driftValueText } from '../../advice/explain/drift-text.ts'
import type { Drift, DriftReport } from '../../advice/explain/drift.ts'
import { group, paragraph, table, type Document } from '../document/document.ts'
import { rolloutsDocument } from './rollout-document.ts'

/** @param file null: only servers are compared @param hasProperties whether an AdminServer has answered */
export function driftDocument(report: DriftReport, file: string | null, hasProperties: boolean): Document {
  const { drifts, unreported } = report
  const rows = drifts.flatMap((drift) =>
    drift.running.map(({ value, servers }, index) => [
      index === 0 ? drift.key : '',
      ...(file === null ? [] : [index === 0 ? fileText(drift) : '']),
      driftValueText(value, drift),
      servers.join(', '),
    ]),
  )
  const more = hasProperties ? '' : ' The AdminServer reports more; set its port with --admin-port.'
  return [
    rows.length === 0 ? null : table(['setting', ...(file === null ? [] : [file]), 'running', 'servers'], rows),
    rolloutsDocument(drifts),
    group(
      paragraph(driftCountText(report)),
      drifts.some((drift) => drift.file !== null)
        ? paragraph('A server loads the values in its file at its next start, even if that follows a crash.')
        : null,
      unreported.length === 0 ? null : paragraph(`The servers do not report ${unreported.join(', ')}.${more}`),
    ),
  ]
}

export function driftCountText({ drifts, compared }: DriftReport): string {
  const found = drifts.length === 0 ? 'No difference' : counted(drifts.length, 'difference')
  return `${found} in the ${counted(compared.length, 'setting')} that could be compared.`
}

function fileText(drift: Drift): string {
  if (drift.file === null) return 'not stated'
  const { value, origin } = drift.file
  const text = driftValueText(value, drift)
  if ('line' in origin) return `${text} (line ${origin.line})`
  return value === null ? text : `${text} (${origin.kind === 'derived' ? origin.rule : 'default'})`
}
