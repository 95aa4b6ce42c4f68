/** The reader of `mntr`, `srvr`, `stat`, `conf`, `envi`, the AdminServer and Prometheus, for live and for saved answers. */
import type { AnswerField } from './answer-fields.ts'
import { AnswerLines, type Sample } from './answer-lines.ts'
import type { NamedValue } from './answer-names.ts'
import { isRecordCounter } from './record-counters.ts'

/** By the names of `mntr` without `zk_`. The parts of a summary are `cnt_X`, `sum_X`, `max_X`, `p99_X` and so on. */
export type Counters = ReadonlyMap<string, string>

/** The answer of one server at one time. */
export interface ServerAnswer {
  readonly counters: Counters
  /** By the keys of `conf`. */
  readonly settings: ReadonlyMap<string, string>
  /** The server, group and weight lines of `conf`. */
  readonly members: readonly string[]
  /** By the keys of `envi`. */
  readonly environment: ReadonlyMap<string, string>
  /** The JVM properties that are settings of ZooKeeper. */
  readonly properties: ReadonlyMap<string, string>
  /** Where each value stands in the text, by its name. */
  readonly places: ReadonlyMap<string, Place>
  /** The labels that name the server in the metrics of an exporter; '': none. */
  readonly instance: string
}

interface Place {
  /** From 1. */
  readonly line: number
  readonly form: AnswerField['form']
  /** The name and the value as written. */
  readonly quote: string
}

interface OpenAnswer extends Record<NamedValue['part'], Map<string, string>> {
  readonly members: string[]
  places: Map<string, Place & Pick<Sample, 'series'>>
  readonly instance: string
}

/** A new answer begins when one of these names comes again. */
const ONCE = [
  'version',
  'server_state',
  'avg_latency',
  'znode_count',
  'outstanding_requests',
  'serverId',
  'tickTime',
  'watched_paths',
]
const MEMBER = /^(?:server|group|weight)\.\d+$/
/** Older answers of a file keep only the counters for the record of production. */
export const DETAILED_ANSWERS = 100

/** Reads the answer to one request. Other text gives an empty answer. */
export function answerOf(text: string): ServerAnswer {
  const answer = emptyAnswer('')
  new AnswerLines(
    () => true,
    (sample) => add(answer, sample),
  ).read(text, '', 0)
  return answer
}

/** Reads the answers of several servers, or of several times. An answer can span any number of pieces of the text. */
export class AnswerReader {
  readonly #all: OpenAnswer[] = []
  readonly #open = new Map<string, OpenAnswer>()
  readonly #closed: OpenAnswer[] = []
  readonly #lines: AnswerLines
  #waiting = { text: '', linesBefore: 0 }

  /** @param isWanted whether to keep a counter that the record of production does not need */
  constructor(isWanted: (name: string) => boolean) {
    this.#lines = new AnswerLines(
      (name) => isRecordCounter(name) || isWanted(name),
      (sample) => this.#add(sample),
    )
  }

  /** @param text whole lines @param linesBefore of the same file; null: the text follows the last one */
  read(text: string, linesBefore: number | null): void {
    const lineCount = this.#lines.read(this.#waiting.text, text, this.#waiting.linesBefore)
    this.#waiting = { text, linesBefore: linesBefore ?? lineCount }
  }

  end(): readonly ServerAnswer[] {
    this.read('', null)
    return this.#all
  }

  #add(sample: Sample): void {
    let answer = this.#open.get(sample.instance)
    if (answer === undefined || beginsAnother(answer, sample)) {
      if (answer !== undefined) this.#closed.push(answer)
      const old = this.#closed.length > DETAILED_ANSWERS ? this.#closed.shift() : undefined
      if (old !== undefined) dropDetails(old)
      answer = emptyAnswer(sample.instance)
      this.#open.set(sample.instance, answer)
      this.#all.push(answer)
    }
    add(answer, sample)
  }
}

function dropDetails(answer: OpenAnswer): void {
  const counters = new Map<string, string>()
  for (const [name, value] of answer.counters) if (isRecordCounter(name)) counters.set(name, value)
  answer.counters = counters
  // Its form tells whether the question had a connection of its own.
  const place = answer.places.get('num_alive_connections')
  answer.places = new Map(place === undefined ? [] : [['num_alive_connections', place]])
}

/** The order of the counters in `mntr` and of Prometheus' metrics is that of a hash table, so any of them can be the first. */
function beginsAnother(answer: OpenAnswer, { values: [first], series, isAdded }: Sample): boolean {
  if (first === undefined || isAdded || !answer[first.part].has(first.name)) return false
  return ONCE.includes(first.name) || (series !== null && answer.places.get(first.name)?.series === series)
}

function add(answer: OpenAnswer, { form, line, quote, series, values, isAdded }: Sample): void {
  for (const { part, name, value } of values) {
    if (isAdded) answer[part].set(name, String(Number(answer[part].get(name) ?? 0) + Number(value)))
    else if (form === 'line' && MEMBER.test(name)) answer.members.push(`${name}=${value}`)
    // The last line of `conf` is the version of the server list.
    else if (form !== 'line' || name !== 'version') {
      answer[part].set(name, value)
      answer.places.set(name, { line, form, quote, series })
    }
  }
}

function emptyAnswer(instance: string): OpenAnswer {
  return {
    counters: new Map(),
    settings: new Map(),
    environment: new Map(),
    properties: new Map(),
    members: [],
    places: new Map(),
    instance,
  }
}
