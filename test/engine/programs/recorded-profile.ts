import type { LearnedWorkload } from '../../../src/tools/learn/learned-workload.ts'
import { counted, grouped } from '../../../src/base/text/numbers.ts'
import { wrapped } from '../../../src/base/text/wrap.ts'
import type { Program } from './programs.ts'

export interface Recording {
  readonly workload: LearnedWorkload
  readonly steps: readonly string[]
}

type Entries = LearnedWorkload['profile']

const COLUMNS = 120
const MONTHS = 'January February March April May June July August September October November December'.split(' ')

/** The profile as an INI file. @param name of the program */
export function recordedProfile(name: string, program: Program, { workload, steps }: Recording): string {
  const { requestCount, busiestSecond, from, to, profile } = workload
  const seconds = Math.round((Date.parse(to) - Date.parse(from)) / 1_000)
  const comment = [
    ...commented(
      `Requests of ${program.title}, recorded on ${dateText(from)} on three servers of the built-in engine:`,
    ),
    ';',
    ...steps.flatMap((step) => commented(step, '- ')),
    ';',
    ...commented(
      [
        `These are ${counted(requestCount, 'request')} in ${seconds} s, up to ${grouped(busiestSecond)} in a second.`,
        ...program.remarks,
      ].join(' '),
    ),
    ';',
    ...commented(`Command that repeats the recording, in the repository of zktune: npm run programs -- ${name}`),
  ]
  const entries: Entries = { ...profile, ...program.changes }
  const keys = Object.keys(entries)
  return [
    ...comment,
    '',
    '[profile]',
    `name=${name}-like`,
    'concern=workload',
    `description=${program.description}`,
    'extends=mixed',
    '',
    '[workload]',
    ...[...keys.filter(isMix), ...keys.filter((key) => !isMix(key))].map((key) => `${key}=${entries[key]}`),
    ...(program.settings === null ? [] : ['', '[settings]', program.settings]),
  ].join('\n')
}

const isMix = (key: string): boolean => key.startsWith('mix.')

function commented(text: string, mark = ''): readonly string[] {
  const lines = wrapped(text, COLUMNS - 2 - mark.length)
  return lines.map((line, index) => `; ${index === 0 ? mark : ' '.repeat(mark.length)}${line}`)
}

function dateText(iso: string): string {
  const [year = '', month = '', day = ''] = iso.slice(0, 10).split('-')
  return `${Number(day)} ${MONTHS[Number(month) - 1] ?? ''} ${year}`
}
