import { ZktuneError } from '../../base/kernel/errors.ts'

/** Flags that select the output format. They exclude each other. */
export interface OutputForms {
  readonly json?: boolean
  readonly sarif?: boolean
  readonly plain?: boolean
  readonly quiet?: boolean
  readonly csv?: boolean
  readonly markdown?: boolean
  readonly html?: boolean
}

const FORMS = ['json', 'sarif', 'plain', 'quiet', 'csv', 'markdown', 'html'] as const

/** @throws ZktuneError UsageConflict when two are given */
export function refuseTwoFormats(flags: OutputForms, where: string): void {
  const given = FORMS.filter((form) => flags[form] === true)
  const [one, other] = given
  if (one === undefined || other === undefined) return
  throw new ZktuneError('UsageConflict', {
    where,
    what: `--${one} and --${other} cannot be combined`,
    mend: 'Use one output format.',
  })
}

/** `--plain`: one record per line, fields separated by tabs. Tabs and newlines within a field become spaces. */
export function recordsText(records: readonly (readonly (string | null)[])[]): string {
  return records
    .map((fields) => `${fields.map((field) => (field ?? '').replace(/[\t\r\n]/g, ' ')).join('\t')}\n`)
    .join('')
}
