import type { DataReport, FsckFinding } from '../../tools/fsck/data-report.ts'
import { counted, grouped } from '../../base/text/numbers.ts'
import { facts, group, indented, line, list, paragraph, type Document, type Fact } from '../document/document.ts'
import { marked } from '../document/text.ts'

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
const SEVERITIES: readonly FsckFinding['severity'][] = ['error', 'warning', 'info']

/** The verdict first, then the content of the folder, then the findings with their fixes. */
export function fsckDocument(servers: readonly DataReport[]): Document {
  return servers.map((server) => [
    verdictLine(server),
    facts(contentOf(server), LABEL_WIDTH),
    SEVERITIES.map((severity) => server.findings.filter((each) => each.severity === severity).map(findingWithFix)),
  ])
}

/** One line for each server. */
export function fsckVerdicts(servers: readonly DataReport[]): Document {
  return group(servers.map(verdictLine))
}

function verdictLine({ verdict, folder, format, start }: DataReport): Document {
  return line(
    marked(verdict === 'healthy' ? 'strong' : 'alert', verdict),
    `: ${folder} (${FORMATS[format]}).${STARTS[start]}`,
  )
}

function contentOf(server: DataReport): readonly Fact[] {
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

function findingWithFix({ severity, where, what, rule, mend }: FsckFinding): Document {
  const title = marked(severity === 'info' ? 'plain' : 'alert', `${severity}: ${where}: ${what}. [${rule}]`)
  return group(list([title], 4), indented(4, paragraph(`Fix: ${mend}`)))
}

function nameOf(file: string): string {
  return file.slice(file.lastIndexOf('/') + 1)
}
