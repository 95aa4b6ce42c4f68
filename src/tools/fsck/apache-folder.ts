import { existsSync, lstatSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { zxidText } from '../../base/kernel/zxid.ts'
import { grouped } from '../../base/text/numbers.ts'
import { KNOWN_RELEASES, releaseText, type Release, versionText } from '../../config/catalogue/release.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { filesIn, type ApacheFile } from './apache-files.ts'
import { scanLog } from './apache-log.ts'
import { bufferFor, largestRecord } from './apache-obstacles.ts'
import { seriesBy } from './apache-releases.ts'
import { isKnown, limitOf, settingsIn, viewOrDefaults, type ApacheSettings } from './apache-settings.ts'
import { scanSnapshot } from '../../harness/snapshot/apache-snapshot.ts'
import { startWith, type Log, type Situation, type Snapshot } from './apache-start.ts'
import { judgeApache } from './apache-verdict.ts'
import type { DataFolders } from './data-folders.ts'
import { startOf, type FormatReport, type FsckFinding } from './data-report.ts'
import { passOver, type DataPass } from './data-sizes.ts'
import { readMembership } from './membership.ts'
import { judgeOwners } from './owners.ts'
import { layoutOf, type TrailerLayout } from '../../harness/snapshot/snapshot-trailer.ts'
import { limitFindings } from './sizes/data-limits.ts'

type Files = Pick<Situation, 'logs' | 'snapshots' | 'closed' | 'others'>

/**
 * Checks the data of one Apache ZooKeeper server.
 *
 * @param given the release; null: that of the configuration, otherwise the one that probably wrote the files
 * @param onFile called before each file
 */
export async function checkApache(
  folders: DataFolders,
  given: Release | null,
  onFile: (file: string) => void,
): Promise<FormatReport & Pick<DataPass, 'data'>> {
  const { folder, logFolder, server } = folders
  const { data, ...files } = await scanFiles(folders, onFile)
  const layout = newestLayout(files.snapshots)
  const tagged = server?.release !== undefined && KNOWN_RELEASES.includes(releaseText(server.release))
  const known = given ?? (tagged ? (server.release ?? null) : null)
  const release = known ?? writerOf(layout, files.snapshots)
  const view = viewOrDefaults(server, release)
  const { settings, assumed } = settingsFor(view, server !== null, layout, files)
  const isMember = folders.isMember ?? ['acceptedEpoch', 'currentEpoch'].some((name) => existsSync(join(folder, name)))
  const situation = { folders, release, settings, view, isMember, ...files }
  const findings = [...judgeApache(situation), ...assumed, ...limitFindings(data, view)]
  const otherStarts = seriesBy(known, (other) => startOf(judgeApache({ ...situation, release: other })))
    .filter(({ result }) => result !== startOf(findings))
    .map(({ releases, release: example, result }) => ({ releases, example: versionText(example), start: result }))
  const { logs, snapshots, loaded, count, lastZxid } = startWith(situation)
  const found = logs.flatMap(({ zxids }) => zxids ?? [])
  const releaseWithoutFlag = known === null ? 'files' : 'configuration'
  return {
    format: 'apache',
    folder,
    logFolder,
    ...readMembership(folders),
    log: {
      fileCount: logs.length,
      sizeBytes: logs.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
      transactionCount: found.reduce((sum, zxids) => sum + zxids.count, 0),
      firstZxid: zxidText(found[0]?.first ?? null),
      lastZxid: zxidText(found.at(-1)?.last ?? null),
    },
    snapshots: files.snapshots
      .filter((each) => !each.isStray || (each.isCandidate && snapshots.includes(each)))
      .map(({ file, zxid, sizeBytes, damage, znodeCount, sessionCount }) => ({
        file,
        zxid: zxidText(zxid),
        sizeBytes,
        isComplete: damage === null,
        znodeCount,
        sessionCount,
      })),
    load: {
      snapshot: loaded?.file ?? null,
      replayedCount: count,
      lastZxid: zxidText(loaded === null && count === 0 ? null : lastZxid),
    },
    judgedFor: {
      release: versionText(release),
      releaseFrom: given === null ? releaseWithoutFlag : 'flag',
      configuration: server?.file ?? null,
      otherStarts,
    },
    findings,
    data,
  }
}

async function scanFiles(
  folders: DataFolders,
  onFile: (file: string) => void,
): Promise<Files & Pick<DataPass, 'data'>> {
  // Throws for a file that a running server has removed, so that the check begins again.
  const isFile = ({ path }: ApacheFile): boolean =>
    lstatSync(path).isFile() || statSync(path, { throwIfNoEntry: false })?.isFile() === true
  const snapshotFiles = filesIn(folders.folder, 'snapshot')
  const logFiles = filesIn(folders.logFolder, 'log').reverse()
  const pass = await passOver(folders, onFile)
  const logs: Log[] = []
  for (const { path, zxid, ...name } of logFiles.filter(isFile)) {
    const scan = pass.logs.find(({ file }) => file === path)
    if (scan === undefined) onFile(path)
    logs.push({ ...(scan ?? scanLog(path, zxid)), ...name })
  }
  const snapshots: Snapshot[] = []
  for (const { path, zxid, ...name } of snapshotFiles.filter(isFile)) {
    const scan = pass.snapshots.find(({ file }) => file === path)
    if (scan === undefined) onFile(path)
    snapshots.push({ ...(scan ?? (await scanSnapshot(path, zxid))), ...name })
  }
  const closed = new Set(judgeOwners(folders).flatMap((each) => each.closed))
  return { data: pass.data, logs, snapshots, closed, others: logFiles.filter((file) => !isFile(file)) }
}

/** Null: no snapshot is intact. */
function newestLayout(snapshots: readonly Snapshot[]): TrailerLayout | null {
  const trailer = snapshots.find(({ damage }) => damage === null)?.trailer ?? null
  const layout = trailer === null ? 'invalid' : layoutOf(trailer)
  return typeof layout === 'string' ? null : layout
}

/** The newest line that writes such snapshots with its default settings. */
function writerOf(layout: TrailerLayout | null, snapshots: readonly Snapshot[]): Release {
  if (layout?.hasLastZxid === true) return { major: 3, minor: 9 }
  const isCompressed = snapshots.some(({ hasSuffix, isStray }) => hasSuffix && !isStray)
  return { major: 3, minor: layout === null || layout.hasDigest || isCompressed ? 8 : 5 }
}

/** A setting that zktune cannot see counts as it was when the files were written, as far as they show it. */
function settingsFor(
  view: ServerView,
  isConfigured: boolean,
  layout: TrailerLayout | null,
  files: Files,
): { readonly settings: ApacheSettings; readonly assumed: readonly FsckFinding[] } {
  let settings = settingsIn(view)
  const assumed: FsckFinding[] = []
  const assume = (key: keyof ApacheSettings, value: number | boolean, where: string, evidence: string): void => {
    if (isConfigured && isKnown(view, key)) return
    settings = { ...settings, [key]: value }
    const what = `${evidence}. The verdict assumes that the server still has this setting; without it, the server cannot read the file`
    const mend = `Keep the setting. To check it, add --config with a file that shows the ${key} of the server.`
    assumed.push({ rule: 'assumed-setting', severity: 'info', where, what, mend, effect: 'none' })
  }
  const newest = files.snapshots.find(({ damage }) => damage === null)
  if (newest !== undefined && layout?.hasLastZxid === true && !layout.hasDigest)
    assume('digest.enabled', false, newest.file, 'the snapshot was written with digest.enabled=false')
  // A server checks the size of each request, but not of the transaction that closes a session.
  const record = largestRecord(files, false)
  if (record !== null && record.length > limitOf(view.release, settings)) {
    const evidence = `${record.what} has ${grouped(record.length)} bytes, so it was written with a larger jute.maxbuffer`
    assume('jute.maxbuffer', bufferFor(record.length), record.where, evidence)
  }
  return { settings, assumed }
}
