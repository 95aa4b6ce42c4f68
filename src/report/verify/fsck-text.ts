import type { DataReport, FsckFinding } from '../../tools/fsck/data-report.ts'
import { counted, grouped } from '../../base/text/numbers.ts'
import { hanging, wrapped } from '../../base/text/wrap.ts'
import type { Style } from '../document/style.ts'
import { strong, warned } from '../document/style.ts'

const FORMATS: Readonly<Record<DataReport['format'], string>> = {
  apache: 'Apache ZooKeeper',
  builtin: 'built-in engine',
}
const STARTS: Readonly<Record<DataReport['start'], string>> = {
  complete: '',
  partial: ' The server starts without some transactions.',
  refused: ' The server does not start.',
}
const LABEL_WIDTH = 11
const COLUMNS_MAX = 100
const SEVERITIES: readonly FsckFinding['severity'][] = ['error', 'warning', 'info']

/** The verdict first, then the content of the folder, then the findings with their fixes. */
export function fsckText(servers: readonly DataReport[], style: Style): string {
  return servers.map((server) => serverText(server, style)).join('\n')
}

/** One line for each server. */
export function fsckVerdicts(servers: readonly DataReport[], style: Style): string {
  return servers.map((server) => `${verdictLine(server, style)}\n`).join('')
}

function verdictLine({ verdict, folder, format, start }: DataReport, style: Style): string {
  const word = verdict === 'healthy' ? strong(verdict, style) : warned(verdict, style)
  return `${word}: ${folder} (${FORMATS[format]}).${STARTS[start]}`
}

function serverText(server: DataReport, style: Style): string {
  const width = Math.min(style.columns, COLUMNS_MAX)
  const findings = SEVERITIES.flatMap((severity) => server.findings.filter((finding) => finding.severity === severity))
  const lines = [
    verdictLine(server, style),
    '',
    ...facts(server).flatMap(([label, text]) => hanging(label, text, LABEL_WIDTH, width)),
    ...findings.flatMap((finding) => ['', ...findingLines(finding, width, style)]),
  ]
  return `${lines.join('\n')}\n`
}

function facts(server: DataReport): readonly (readonly [string, string])[] {
  const { log, snapshots, load, pid, myid, acceptedEpoch, currentEpoch, folder, logFolder } = server
  const range = log.lastZxid === null ? '' : `, ${log.firstZxid ?? 'up'} to ${log.lastZxid},`
  const place = logFolder === folder ? '' : ` in ${logFolder}`
  const incomplete = snapshots.filter(({ isComplete }) => !isComplete).length
  const loaded = snapshots.find(({ file }) => file === load.snapshot)
  const member = [
    ...(myid === null ? [] : [`server id ${myid}`]),
    ...(acceptedEpoch === null ? [] : [`accepted epoch ${acceptedEpoch}`]),
    ...(currentEpoch === null ? [] : [`current epoch ${currentEpoch}`]),
  ]
  return [
    ['Log', `${counted(log.transactionCount, 'transaction')}${range} in ${counted(log.fileCount, 'file')}${place}`],
    [
      'Snapshots',
      `${grouped(snapshots.length)}${incomplete === 0 ? '' : `, ${grouped(incomplete)} of them not intact`}`,
    ],
    ['Start', startText(server, loaded)],
    ...(member.length === 0 ? [] : [['Member', member.join(', ')] as const]),
    ...(pid === null ? [] : [['In use', `by process ${pid}, so newer transactions may be missing here`] as const]),
  ]
}

function startText({ load, start }: DataReport, loaded: DataReport['snapshots'][number] | undefined): string {
  const content =
    loaded === undefined
      ? 'no snapshot'
      : `${nameOf(loaded.file)} (${counted(loaded.znodeCount, 'znode')}, ${counted(loaded.sessionCount, 'session')})`
  const end = load.lastZxid === null ? '' : `, which ends at ${load.lastZxid}`
  const text = `${content} and ${counted(load.replayedCount, 'transaction')} of the log${end}`
  return start === 'refused' ? `refused; readable are ${text}` : text
}

function findingLines({ severity, where, what, rule, mend }: FsckFinding, width: number, style: Style): string[] {
  const [title = '', ...rest] = wrapped(`${severity}: ${where}: ${what}. [${rule}]`, width - 4)
  return [
    severity === 'info' ? title : warned(title, style),
    ...rest.map((line) => `    ${line}`),
    ...wrapped(`Fix: ${mend}`, width - 4).map((line) => `    ${line}`),
  ]
}

function nameOf(file: string): string {
  return file.slice(file.lastIndexOf('/') + 1)
}
