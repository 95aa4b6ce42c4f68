import { SavedMeasurements } from '../../../src/tools/recommend/trials/saved-measurements.ts'
import { SavedRounds } from '../../../src/tools/recommend/trials/saved-rounds.ts'

/** As a new process opens them. @param journal gets the new entries */
export function measurementsOf(journal: object[]): SavedMeasurements {
  const append = (entry: object): void => void journal.push(JSON.parse(JSON.stringify(entry)) as object)
  return new SavedMeasurements({ append }, [...journal])
}

export function roundsOf(journal: object[]): SavedRounds {
  return new SavedRounds(measurementsOf(journal))
}
