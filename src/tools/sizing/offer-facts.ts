/** The facts that bear on the offer of another size. */
import { GIB } from '../../base/kernel/units.ts'
import { sizeText } from '../../base/text/numbers.ts'
import { observedPeriod } from '../../config/production/observed-peak.ts'
import { LOG_VOLUME_KEY, VOLUME_KEY, type SizedKey } from '../../advice/sizing/provision.ts'
import { keptBytesOn } from '../../advice/sizing/room.ts'
import { offerOf, type Advice, type AdviceInput, type OfferFacts } from './advice.ts'
import { isDiskUseKnown, type SizeEvidence } from './size-evidence.ts'
import { sizeName, sizeOfferNames } from './size-text.ts'

const PURGE = 'autopurge.purgeInterval'
/** A smaller saving of storage does not pay for moving the data. */
const SAVING_LEAST_GIB = 20

export function offerFacts({ name, gain, changes }: NonNullable<Advice['offer']>, input: AdviceInput): OfferFacts {
  const { production, today } = input
  switch (name) {
    case 'smaller-heap': {
      const period = observedPeriod(production.liveHeapBytes)
      if (period === null || production.liveHeapBytes === undefined) return {}
      const answer = `The live heap was at most ${sizeText(production.liveHeapBytes.value)} in ${period}. The cost: less headroom for growth.`
      return { answer }
    }
    case 'purge': {
      // With an interval of 0, a job of the user may delete the files.
      const isFull = (key: SizedKey): boolean =>
        (today.values[PURGE] ?? 0) > 0 &&
        isDiskUseKnown(production) &&
        (keptBytesOn(key, production, today) ?? 0) > (today.values[key] ?? Infinity) * GIB
      if (!isFull(VOLUME_KEY) && !isFull(LOG_VOLUME_KEY)) return {}
      return { answer: 'The volume is full before the next purge. The cost: older files are deleted sooner.' }
    }
    case 'smaller-volume':
    case 'smaller-log-volume':
      return changes.some(({ from, to }) => Number(from) - Number(to) >= SAVING_LEAST_GIB)
        ? {}
        : { dismissal: `${gain} For that, its data must move.` }
    default:
      return {}
  }
}

/** Turns a change into an offer if the size would be enough under another assumption. */
export function withoutGuessedChange(advice: Advice, { lacks, helps }: SizeEvidence, input: AdviceInput): Advice {
  const { size, change } = advice
  const { dataBytes, snapshotBytes } = input.production
  if (change === undefined || !input.today.hasFiles || size.key === PURGE || size.isLowerBound === true) return advice
  const isGuessed = lacks.some((name) =>
    name === 'transactionBytes'
      ? size.key.endsWith('olumeGiB') && dataBytes?.basis !== 'stated'
      : (name === 'znodes' || name === 'dataBytes') && snapshotBytes === undefined,
  )
  if (!isGuessed) return advice
  const name = sizeOfferNames(size.key).larger
  const question = `Is that assumption correct? ${helps ?? ''}`.trim()
  const gain = `The ${sizeName(size.key)} is too small for the assumed size of your data.`
  return { size, offer: { ...offerOf(name, [change], gain, question), losses: [] } }
}
