/** The answers of servers in a file, which can also be a long log. */
import { findMetric } from '../../config/signals/metric-signals.ts'
import { ConnectionReader } from '../../harness/ensemble/answers/connections.ts'
import { AnswerReader, type ServerAnswer } from '../../harness/ensemble/answers/server-answer.ts'

export const LOG_LEVEL = /\b(?:INFO|WARN|ERROR|DEBUG)\b/
const HEAD_BYTES = 2 ** 16
const SHORT_BYTES = 2 ** 19
const MARKS = [
  'znode_count',
  '_per_namespace',
  'Node count: ',
  'NodeCount',
  'nodecount',
  ',sid=0x',
  '"session_timeout"',
  '# TYPE ',
]

/** People and spreadsheets write `600,000`. A single dot can be a decimal point, and so can the comma of a mean. */
const GROUPED =
  /((?:\bzk_(?!avg_)\w+[ \t=:|]+)|\b(?:Node count|Connections|Outstanding|Received|Sent|Total watches): *)(\d{1,3}(?:(?:[,'_]\d{3})+|(?:\.\d{3}){2,}))(?![\w.,'])/g

function withoutGrouping(text: string): string {
  return text.replaceAll(GROUPED, (_, name: string, number: string) => name + number.replaceAll(/\D/g, ''))
}

export class FileAnswers {
  readonly connections = new ConnectionReader()
  readonly #reader = new AnswerReader((name) => findMetric(name) !== null)
  /** Null before the first piece. */
  #isLog: boolean | null = null
  #hasMarks = false

  /**
   * Looking for metrics is slow, so a long log is searched only at its head and around an answer to `mntr`.
   *
   * @param linesBefore in a log
   * @returns true if the piece continues a file of answers, and has no entry of a log
   */
  read(piece: Buffer, linesBefore: number): boolean {
    const isFirst = this.#isLog === null
    this.#isLog ??= LOG_LEVEL.test(piece.toString('latin1', 0, HEAD_BYTES))
    if (this.#isLog) {
      const followsAnswer = this.#hasMarks
      this.#hasMarks = piece.includes('zk_version')
      const isWhole = followsAnswer || this.#hasMarks || (isFirst && piece.length < SHORT_BYTES)
      const end = isWhole ? piece.length : piece.lastIndexOf('\n', HEAD_BYTES) + 1
      if (isWhole || isFirst) this.#readText(piece.toString('latin1', 0, end), linesBefore)
      return false
    }
    this.#hasMarks ||= MARKS.some((mark) => piece.includes(mark))
    if (!isFirst && !this.#hasMarks) return false
    const text = piece.toString('latin1')
    this.#readText(text, null)
    return !isFirst && !LOG_LEVEL.test(text)
  }

  #readText(text: string, linesBefore: number | null): void {
    this.#reader.read(withoutGrouping(text), linesBefore)
    this.connections.read(text)
  }

  end(): readonly ServerAnswer[] {
    return this.#reader.end()
  }
}
