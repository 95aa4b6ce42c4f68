/**
 * The named values in each line of answers. Weeks of readings have millions of lines but few names, so the text before each
 * number is parsed only once.
 */
import { fieldsIn, type AnswerField } from './answer-fields.ts'
import { namedValues, type NamedValue } from './answer-names.ts'
import { TIMEOUT_COUNTER } from './record-counters.ts'

export interface Sample {
  readonly values: readonly NamedValue[]
  readonly form: AnswerField['form']
  readonly line: number
  readonly quote: string
  /** The labels that name the server; '': none. */
  readonly instance: string
  /** The name and the labels of a metric, which an answer has once; null for other values. */
  readonly series: string | null
  /** The value adds to an earlier one of the same name. */
  readonly isAdded: boolean
}

/** Lines that differ only in the number at their end. */
interface KnownLine {
  readonly head: string
  /** Null: the line has no wanted value. */
  readonly sampleOf: ((value: string, line: number) => Sample) | null
  /** The line that followed last time. Comparing with it is faster than a lookup. */
  next: KnownLine | undefined
}

const INSTANCE_LABELS = ['instance', 'zk_instance', 'zk_host', 'host', 'server', 'port', 'pod']
const QUOTE_LENGTH_MAX = 100
const KNOWN_LINES_MAX = 100_000
/** After this many names, the counters of further top-level znodes are added up. */
const FOLDED_FROM = 20_000
const COMMENT = /^# (?:TYPE|HELP) /
const NUMBER = /^-?\d[\d.E+-]*$/i
const NAMESPACE = /^\s*"?(?:zk_)?(?:(cnt|sum|min|max|avg)_\S+_)?((?:read|write)_per_namespace)(?:_(count|sum))?\b/
const SUM = /(?<![\w.-])(?:zk_|zookeeper_)?([\w.-]{1,300})_sum\b/g
/** The AdminServer names its command last, and curl ends the answer without a line break. */
const OBJECT_END = /"command" ?: ?"(\w+)"|\n\}?\{/g
const CONNECTIONS = /^\}?\{\s*"connections"/
/** The meaning of these counters depends on their value. */
const TEXTS = ['version', 'server_state']

export class AnswerLines {
  readonly #isWanted: (name: string) => boolean
  readonly #onSample: (sample: Sample) => void
  readonly #known = new Map<string, KnownLine>()
  #last: KnownLine | undefined
  #text = ''
  #nextText = ''
  #sums: ReadonlySet<string> | null = null
  /** In the current JSON object; undefined before the first line. */
  #command: string | null | undefined
  #hasInstances = false
  #largestReadBytes = 0

  constructor(isWanted: (counter: string) => boolean, onSample: (sample: Sample) => void) {
    this.#isWanted = isWanted
    this.#onSample = onSample
  }

  /** @param nextText the following piece, because a later line can decide a name @returns the number of the last line */
  read(text: string, nextText: string, linesBefore: number): number {
    this.#text = text
    this.#nextText = nextText
    this.#sums = null
    let number = linesBefore
    for (let start = 0; start < text.length;) {
      const end = text.indexOf('\n', start) + 1 || text.length
      const line = text.slice(start, end).trimEnd()
      if (this.#command === undefined || line[0] === '{' || (line[0] === '}' && line[1] === '{'))
        this.#command = this.#commandAt(start)
      number++
      if (line[0] !== '#' || !COMMENT.test(line)) this.#readLine(line, number)
      start = end
    }
    return number
  }

  #commandAt(start: number): string | null {
    if (CONNECTIONS.test(this.#text.slice(start, start + QUOTE_LENGTH_MAX))) return 'connections'
    OBJECT_END.lastIndex = start
    return (OBJECT_END.exec(this.#text) ?? OBJECT_END.exec(`\n${this.#nextText}`))?.[1] ?? null
  }

  #readLine(line: string, number: number): void {
    if (this.#command !== null && this.#command !== 'monitor') return this.#parse(line, number, null)
    let at = line.length
    while (at > 0 && line.charCodeAt(at - 1) > 0x20) at--
    const head = line.slice(0, at)
    const last = this.#last
    const known = last?.next?.head === head ? last.next : this.#known.get(head)
    if (last !== undefined && known !== undefined) last.next = known
    this.#last = known ?? last
    if (known?.sampleOf === null) return
    const value = line.slice(at, line.endsWith(',') ? -1 : line.length)
    if (value === 'NaN' && head.includes('quantile=')) return
    if (!NUMBER.test(value)) return this.#parse(line, number, null)
    if (known !== undefined) return this.#onSample(known.sampleOf(detached(value), number))
    if (!this.#fold(head, value, number)) this.#parse(line, number, value)
  }

  /** @returns false for a line that must be read by its own name */
  #fold(head: string, value: string, line: number): boolean {
    if (this.#known.size < FOLDED_FROM || this.#hasInstances) return false
    const [, prefix, summary, suffix] = NAMESPACE.exec(head) ?? []
    if (summary === undefined) return false
    const part = prefix ?? (suffix === 'count' ? 'cnt' : suffix)
    if (part === 'cnt' || part === 'sum') {
      const values = [{ part: 'counters', name: `${part}_/_${summary}`, value } as const]
      this.#onSample({ values, form: 'mntr', line, quote: '', instance: '', series: null, isAdded: true })
      return true
    }
    if (part === 'avg' || part === 'min' || !summary.startsWith('read') || Number(value) < this.#largestReadBytes)
      return true
    this.#largestReadBytes = Number(value) + 1
    return false
  }

  /** @param lastNumber the end of the line; null if that is no number */
  #parse(text: string, line: number, lastNumber: string | null): void {
    const own = detached(text)
    const fields = fieldsIn(own)
    for (const field of fields) {
      const named = namedValues(field, this.#command ?? null, (name) => this.#hasSum(name))
      const sample = sampleOf(
        field,
        named.filter(({ part, name }) => part !== 'counters' || this.#isWanted(name)),
        own,
        line,
      )
      if (sample.values.length > 0) this.#onSample(sample)
      this.#hasInstances ||= sample.instance !== ''
      const isPlain = fields.length === 1 && field.value === lastNumber && field.form !== 'srvr'
      if (!isPlain || TEXTS.some((name) => field.name.endsWith(name)) || this.#known.size === KNOWN_LINES_MAX) continue
      const [first] = sample.values
      const head = own.slice(0, own.lastIndexOf(lastNumber))
      if (first === undefined) this.#known.set(head, { head, sampleOf: null, next: undefined })
      else if (first.part === 'counters' && first.value === lastNumber)
        this.#known.set(head, { head, sampleOf: samplesLike(sample, first), next: undefined })
    }
  }

  #hasSum(name: string): boolean {
    this.#sums ??= new Set(Array.from(`${this.#text}\n${this.#nextText}`.matchAll(SUM), ([, summary = '']) => summary))
    return this.#sums.has(name)
  }
}

function samplesLike(
  { form, instance, series, quote, values }: Sample,
  { part, name, value: first }: NamedValue,
): KnownLine['sampleOf'] {
  const quoteHead = quote.slice(0, -first.length)
  const others = values.slice(1)
  return (value, line) => ({
    values: [{ part, name, value }, ...others],
    form,
    line,
    quote: quoteHead + value,
    instance,
    series,
    isAdded: false,
  })
}

function sampleOf(field: AnswerField, values: readonly NamedValue[], text: string, line: number): Sample {
  const { form, name, labels } = field
  return {
    values,
    form,
    line,
    quote: quoteOf(field, text),
    instance: INSTANCE_LABELS.flatMap((label) => labels[label] ?? []).join(' '),
    series: form === 'mntr' || form === 'prometheus' ? [name, ...Object.values(labels)].join(' ') : null,
    isAdded: values[0]?.name.startsWith(TIMEOUT_COUNTER) === true,
  }
}

function quoteOf({ form, name, value }: AnswerField, line: string): string {
  if (form === 'srvr') return line.trim().slice(0, QUOTE_LENGTH_MAX)
  if (form === 'json') return `"${name}" : ${value}`
  return form === 'line' ? `${name}=${value}` : `${name} ${value}`
}

/** In V8, a slice of 13 characters or more keeps the whole piece of the file in memory. */
function detached(text: string): string {
  return text.length < 13 ? text : ` ${text}`.slice(1)
}
