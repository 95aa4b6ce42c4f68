/** The fixed texts for which a log is searched, each with the messages and the traces of bugs that have it. */
import { KNOWN_BUGS } from '../../advice/releases/known-bugs.ts'
import type { EntryTrace } from '../../config/signals/log-entry.ts'
import { MESSAGES, type KnownMessage } from '../../config/signals/log-signals.ts'
import { KeywordSearch } from './keyword-search.ts'

interface BugTrace {
  readonly id: string
  readonly trace: EntryTrace
}

interface Keyword {
  readonly messages: readonly KnownMessage[]
  readonly traces: readonly BugTrace[]
  /** Set if the text alone decides, and its lines are only counted. */
  readonly counted: KnownMessage | undefined
}

const TRACES: readonly BugTrace[] = KNOWN_BUGS.flatMap(({ id, traces }) => traces.map((trace) => ({ id, trace })))
const TEXTS = [...new Set([...MESSAGES, ...TRACES.map(({ trace }) => trace)].map(({ text }) => text))]

/** Parts of the layout, of stack frames and of the lines about connections. */
const FREQUENT = [
  '[myid:1] - INFO  [NIOWorkerThread-1:o.a.z.s.NIOServerCnxn@1] - CommitProcessor QuorumPeer LearnerSessionTracker RequestThrottler',
  'at org.apache.zookeeper.server.quorum.QuorumCnxManager.connectOne(ZooKeeperServer.java:1) java.base/java.lang.Thread.run',
  'Processing ruok command from /1 for client Connection Exception: closed the socket connection: address = session 0x request',
].join(' ')

export const SEARCH = new KeywordSearch(TEXTS, FREQUENT)

/** By the index in `SEARCH`. */
export const KEYWORDS: readonly Keyword[] = TEXTS.map((text) => {
  const messages = MESSAGES.filter((each) => each.text === text)
  const traces = TRACES.filter(({ trace }) => trace.text === text)
  const [first] = messages
  return {
    messages,
    traces,
    counted: first !== undefined && traces.length === 0 && isCounted(first) ? first : undefined,
  }
})

function isCounted({ id, signal, line, stack }: KnownMessage): boolean {
  const { role } = signal
  return line === undefined && stack === undefined && (role === 'routine' || role === 'harmless' || id === 'serving')
}
