/** The purge of old files, and the volumes. */
import { GIB } from '../../base/kernel/units.ts'
import { counted, rounded, sizeText } from '../../base/text/numbers.ts'
import { stated } from '../../config/production/production.ts'
import { dailyRateName, dailyWriteRate, diskDemand, transactionBytesIn, treeIn } from '../../advice/sizing/demand.ts'
import { DISK_SHARE_FULL, purgeHoursFor, volumeFor } from '../../advice/sizing/disk.ts'
import { isFarTooLarge } from '../../advice/sizing/memory.ts'
import { LOG_VOLUME_KEY, VOLUME_KEY, withValues, type SizedKey } from '../../advice/sizing/provision.ts'
import { keptBytesOn } from '../../advice/sizing/room.ts'
import {
  changeTo,
  offerOf,
  periodsOf,
  todayOf,
  TREE_FACTS,
  type Advice,
  type AdviceInput,
  type Adviser,
} from './advice.ts'

const PURGE = 'autopurge.purgeInterval'
/** A smaller volume saves next to nothing. */
const OFFERED_LEAST_GIB = 5

export function purgeAdvice(input: AdviceInput): Advice {
  const { production, provision } = input
  const hours = provision.values[PURGE]
  const rate = dailyWriteRate(production)
  const { dailyBytes } = diskDemand(production, provision)
  const calculated = calculatedPurgeHours(input)
  const growth =
    rate === null
      ? 'Without a purge, snapshots and logs fill any disk.'
      : `At ${rounded(rate)} writes per second, snapshots and logs grow by ${sizeText(dailyBytes)} a day.`
  const why = `${growth} A purge deletes all but the newest snapshots and their logs.`
  const today = todayOf(input.today, PURGE)
  const size = {
    key: PURGE,
    today,
    calculated,
    why,
    restsOn: periodsOf(production, [dailyRateName(production)]),
  } as const
  if (hours === null) return { size: { ...size, verdict: 'unknown' } }
  const change = changeTo(input, PURGE, calculated)
  const isOftenEnough = hours > 0 && hours <= calculated
  if (!provision.hasFiles) return { size: { ...size, verdict: 'unknown' }, ...(isOftenEnough ? {} : { change }) }
  // Another change turns the purge on.
  if (isOftenEnough && today !== null && today <= 0) return { size: { ...size, verdict: 'too-small' } }
  if (hours > 0 && rate === null)
    return { size: { ...size, calculated: null, verdict: 'unknown', why: 'The write rate is unknown.' } }
  if (isOftenEnough) return { size: { ...size, verdict: 'enough' } }
  const tooSmall = { ...size, verdict: 'too-small' } as const
  if (!provision.ownKeys.includes(PURGE)) return { size: tooSmall, change }
  const gain = `Old files are deleted every ${calculated === 1 ? 'hour' : counted(calculated, 'hour')}. ${growth}`
  const question = `You have set ${PURGE}=${hours} yourself. Can your backups do without the older snapshots and logs?`
  return { size: tooSmall, offer: { ...offerOf('purge', [change], gain, question), losses: [] } }
}

function calculatedPurgeHours({ production, provision }: AdviceInput): number {
  const dailyBytes = production.writesPerSecond === undefined ? null : diskDemand(production, provision).dailyBytes
  const gibibytes = Math.min(provision.values[VOLUME_KEY] ?? Infinity, provision.values[LOG_VOLUME_KEY] ?? Infinity)
  return purgeHoursFor(dailyBytes, gibibytes * GIB)
}

export const volumeAdvice: Adviser = (input) => adviceOn(VOLUME_KEY, 'volume', input)
export const logVolumeAdvice: Adviser = (input) =>
  input.provision.hasLogVolume ? adviceOn(LOG_VOLUME_KEY, 'log-volume', input) : null

function adviceOn(key: typeof VOLUME_KEY | typeof LOG_VOLUME_KEY, name: string, input: AdviceInput): Advice {
  const { production } = input
  const today = input.provision.values[key]
  const isPurged = (input.provision.values[PURGE] ?? 0) > 0
  const provision = isPurged ? input.provision : withValues(input.provision, { [PURGE]: calculatedPurgeHours(input) })
  const keptBytes = keptBytesOn(key, production, provision) ?? 0
  const calculated = volumeFor(keptBytes) / GIB
  const hasTree = treeIn(production) !== null
  const isComplete = production.writesPerSecond !== undefined && hasTree
  const logs = key === LOG_VOLUME_KEY ? 'Logs' : 'Snapshots and logs'
  const files = key === VOLUME_KEY && provision.hasLogVolume ? 'Snapshots' : logs
  const why = [
    `${files} take ${isComplete ? '' : 'at least '}${sizeText(keptBytes)} just before a purge. The volume is twice that, rounded up.`,
    ...(hasTree ? [] : [unknownTreeText(key, today, { ...input, provision })]),
    ...(isPurged ? [] : [`This needs ${PURGE}=${provision.values[PURGE]}.`]),
  ].join(' ')
  const restsOn = periodsOf(production, [...TREE_FACTS, dailyRateName(production), 'transactionBytes'])
  const size = { key, today, calculated, isLowerBound: !isComplete, why, restsOn }
  if (today === null) return { size: { ...size, verdict: 'unknown' } }
  const change = changeTo(input, key, calculated)
  // Without a tree, the size of a transaction is only assumed, and a write rate multiplies that error.
  const isFull = keptBytes > DISK_SHARE_FULL * today * GIB && (hasTree || production.writesPerSecond === undefined)
  if (isFull || (!hasTree && today * GIB < volumeFor(0))) return { size: { ...size, verdict: 'too-small' }, change }
  if (!isComplete || !isPurged) return { size: { ...size, verdict: 'unknown' } }
  const offered = Math.max(calculated, OFFERED_LEAST_GIB)
  if (!isFarTooLarge(today, offered)) return { size: { ...size, verdict: 'enough' } }
  const gain = `Each server needs ${sizeText((today - offered) * GIB)} less storage.`
  const question = `Is ${rounded(dailyWriteRate(production) ?? 0)} writes per second the average of your busiest day, and is a smaller volume of your storage class as fast?`
  const offer = offerOf(`smaller-${name}`, [changeTo(input, key, offered)], gain, question)
  return { size: { ...size, verdict: 'larger-than-needed' }, offer }
}

/** The assumption behind the size, and the snapshots for which today's volume has room. */
function unknownTreeText(key: SizedKey, todayGiB: number | null, { production, provision }: AdviceInput): string {
  const assumption = `That counts no snapshot, and ${sizeText(transactionBytesIn(production))} for each write.`
  const transactionBytes = stated(transactionBytesIn(production), '')
  const keptWith = (snapshotBytes: number): number =>
    keptBytesOn(key, { ...production, transactionBytes, snapshotBytes: stated(snapshotBytes, '') }, provision) ?? 0
  const leftBytes = DISK_SHARE_FULL * (todayGiB ?? 0) * GIB - keptWith(0)
  if (key === LOG_VOLUME_KEY || leftBytes <= 0) return assumption
  const copies = (keptWith(GIB) - keptWith(0)) / GIB
  return `${assumption} Your volume has space for snapshots of at most ${sizeText(leftBytes / copies)} each.`
}
