import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { DataFolders } from './data-folders.ts'
import type { FsckFinding } from './data-report.ts'

/** Who the server is in its ensemble; null: the file is missing or invalid. */
interface Membership {
  readonly myid: number | null
  readonly acceptedEpoch: number | null
  readonly currentEpoch: number | null
}

const ID_MAX = 255

export function readMembership({ dataDir, folder, format }: DataFolders): Membership {
  const isApache = format === 'apache'
  return {
    myid: numberIn(join(dataDir, 'myid')),
    acceptedEpoch: isApache ? numberIn(join(folder, 'acceptedEpoch')) : null,
    currentEpoch: isApache ? numberIn(join(folder, 'currentEpoch')) : null,
  }
}

/** A server reads only the first line. Spaces are not allowed in the epoch files. */
function numberIn(file: string): number | null {
  const line = existsSync(file) ? (readFileSync(file, 'latin1').split('\n')[0] ?? '') : ''
  return /^[0-9]{1,15}\r?$/.test(line.trim()) ? Number(line) : null
}

/** @param state `epoch`: of the last transaction; null without transactions. `isMember`: null if unknown */
export function judgeEpochs(
  folders: DataFolders,
  { myid, acceptedEpoch, currentEpoch }: Membership,
  state: { readonly epoch: number | null; readonly isMember: boolean | null },
): FsckFinding[] {
  const { dataDir, folder } = folders
  const findings: FsckFinding[] = []
  const refuse = (rule: string, where: string, what: string, mend: string): void => {
    findings.push({ rule, severity: 'error', where, what, mend, effect: 'refusal' })
  }
  const idFile = join(dataDir, 'myid')
  const hasId = existsSync(idFile)
  if (hasId && (myid === null || myid < 1 || myid > ID_MAX))
    refuse(
      'invalid-myid',
      idFile,
      'the file must contain a number from 1 to 255',
      'Write the id of this server into it.',
    )
  if (!hasId && state.isMember === true)
    refuse(
      'missing-myid',
      idFile,
      'the file is missing',
      'Write the id of this server into it, the N of its server.N line.',
    )

  const files = { acceptedEpoch, currentEpoch }
  const epoch = state.epoch ?? 0
  const there = Object.keys(files).filter((name) => existsSync(join(folder, name)))
  for (const name of there) {
    if (files[name as keyof typeof files] !== null) continue
    const what = 'the file must contain the number of an epoch'
    refuse(
      'invalid-epoch',
      join(folder, name),
      what,
      `Write ${Math.max(epoch, acceptedEpoch ?? 0, currentEpoch ?? 0)} into it.`,
    )
  }
  const isMember = state.isMember ?? there.length > 0
  if (isMember && there.length < 2 && state.epoch !== null) {
    const missing = Object.keys(files).filter((name) => !there.includes(name))
    findings.push({
      rule: 'missing-epoch',
      severity: 'warning',
      where: folder,
      what: `${missing.join(' and ')} ${missing.length === 1 ? 'is' : 'are'} missing. The server creates ${missing.length === 1 ? 'it' : 'them'} from its last transaction and forgets later promises`,
      mend: 'Start this server only while the others have a leader.',
      effect: 'none',
    })
  }
  if (currentEpoch !== null && epoch > currentEpoch && !existsSync(join(folder, 'currentEpoch.tmp'))) {
    const what = `the epoch is ${currentEpoch}, but the last transaction belongs to epoch ${epoch}`
    refuse('old-epoch', join(folder, 'currentEpoch'), what, `Write ${epoch} into it.`)
  }
  if (acceptedEpoch !== null && currentEpoch !== null && acceptedEpoch < currentEpoch) {
    const what = `the accepted epoch ${acceptedEpoch} is lower than the current epoch ${currentEpoch}`
    refuse('old-epoch', join(folder, 'acceptedEpoch'), what, `Write ${Math.max(currentEpoch, epoch)} into it.`)
  }
  return findings
}
