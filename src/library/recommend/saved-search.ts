/** Reads the journal of a search to resume, and prepares it for further trials. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { writeOutputFile } from '../../base/io/output-file.ts'
import { RealDisk } from '../../base/io/real-disk.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { Journal, JOURNAL_FILE } from '../../tools/recommend/trials/journal.ts'
import { spareEntries } from '../../tools/recommend/trials/saved-rounds.ts'
import { checkEntries } from './journal-shapes.ts'
import type { Session } from './recommend-session.ts'
import { upgradeJournal } from './upgrade-journal.ts'
import type { PlanSource } from '../plan/plan-source.ts'

type Question = 'seed' | 'flags' | 'configHash' | 'traceHash' | 'production' | 'trouble'

/** Without `began`, the journal has no trial that the search can use, so the search decides as a new one does. */
export type SavedSearch = Pick<Session, Question> & Partial<Omit<Session, Question>>

interface Entry {
  readonly kind: string
  readonly name?: string
}

/** @throws ZktuneError BadConfigValue when the folder has no journal to resume, or DamagedFile */
export function readSavedSearch(folder: string): SavedSearch {
  const refuse = (what: string, mend: string): never => {
    throw new ZktuneError('BadConfigValue', { where: `--resume ${folder}`, what, mend })
  }
  if (!existsSync(resolve(folder, JOURNAL_FILE))) {
    refuse('there is no saved search in this folder', 'Specify the --output folder of an earlier search.')
  }
  const entries = entriesIn(folder)
  if ((entries[0] as Entry | null | undefined)?.kind !== 'session') {
    refuse(
      'this folder has no journal from zktune recommend',
      'Use the folder given to --output, or start again without --resume.',
    )
  }
  checkEntries(entries, resolve(folder, JOURNAL_FILE))
  return entries[0] as SavedSearch
}

/**
 * Writes the journal again with another session. The requests for trials depend on its budget, so the search begins again, and its trials
 * become spare ones. @throws ZktuneError DiskFailed
 */
export function renewJournal(folder: string, session: object): void {
  const later = entriesIn(folder).slice(1) as readonly Entry[]
  // The spare trials have run with the load of this calibration.
  const kept = later.filter(
    ({ kind, name }) => kind.startsWith('earlier-') || (kind === 'measurement' && name === 'calibration'),
  )
  const lines = [{ kind: 'session', ...session }, ...kept, ...spareEntries(later)].map((entry) => JSON.stringify(entry))
  writeOutputFile(resolve(folder, JOURNAL_FILE), `${lines.join('\n')}\n`)
}

function entriesIn(folder: string): readonly unknown[] {
  const { journal, entries } = Journal.open(new RealDisk(), resolve(folder))
  journal.close()
  return upgradeJournal(entries)
}

/** A resumed search stays on its release, also when the user has installed another one since. */
export function keptRelease(resumed: SavedSearch | null): Pick<PlanSource, 'wantedRelease'> {
  if (resumed?.began === undefined) return {}
  const version = resumed.began.cachedRelease ?? null
  return { wantedRelease: version === null ? null : { version, by: 'argument', where: '--resume' } }
}
