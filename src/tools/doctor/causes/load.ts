/** Clients ask for more than the servers allow or can do. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { counted, grouped } from '../../../base/text/numbers.ts'
import { largest, subjectsOf, type Case } from '../case.ts'
import { listText, roundedUp, who, type Finding } from '../finding.ts'

export function connectionLimit(found: Case): readonly Finding[] {
  const [ofAddress, ofAll, refused] = [
    found.take('address-limit'),
    found.take('total-limit'),
    found.take('refused-connections'),
  ]
  const effects = found.explain(found.around([...ofAddress, ...ofAll], ['client-dropped', 'client-unconnected']))
  const kinds = [
    { key: 'maxCnxns', causes: ofAll },
    { key: 'maxClientCnxns', causes: [...ofAddress, ...(ofAll.length > 0 && ofAddress.length === 0 ? [] : refused)] },
  ]
  return kinds.flatMap(({ key, causes }) => {
    if (causes.length === 0) return []
    const logged = causes.filter(({ signal }) => signal !== 'refused-connections')
    const limit = logged.at(-1)?.limit ?? (found.setting(key) || null)
    const wanted = limit === null ? null : roundedUp(3 * limit)
    const count = largest(refused)?.amount ?? NaN
    const addresses = subjectsOf(causes)
    return [
      {
        ...{
          kind: 'connection-limit',
          impact: 'errors',
          causes,
          effects,
          certainty: logged.length > 0 ? 'certain' : 'likely',
        },
        title: `${who(found, causes)} refused connections at ${key}`,
        happened: [
          count > 0
            ? `${counted(count, 'connection')} ${count === 1 ? 'was' : 'were'} refused.`
            : 'New connections were closed at once.',
          logged.length + (count || 0) === 0 && ' A port that requires TLS does the same; use --tls-ca for it.',
          limit === null
            ? ''
            : ` The limit is ${grouped(limit)} for ${key === 'maxCnxns' ? 'all clients together' : 'one address'}.`,
          addresses.length > 0 ? ` It was reached by ${listText(addresses)}.` : '',
        ]
          .filter(Boolean)
          .join(''),
        cause:
          'An application opens connections and does not close them, or many clients share one address behind a proxy, a NAT or a service mesh.',
        fix: [
          'Count the connections of each address with the command cons, twice. If one count only grows, fix that application: it would fill any limit.',
          `Otherwise ${wanted === null ? `raise ${key}` : `set ${key}=${wanted}`} on every server.`,
        ],
        changes: wanted === null ? [] : found.raise(key, wanted),
        collect: logged.length > 0 ? [] : ['the log of the server, which names the address'],
      },
    ]
  })
}

export function overload(found: Case): readonly Finding[] {
  const [queues, latencies, throttled] = [
    found.take('request-queue'),
    found.take('slow-requests'),
    found.take('throttled'),
  ]
  const causes = [...queues, ...latencies, ...throttled]
  if (causes.length === 0) return []
  const [queue, latency] = [largest(queues), largest(latencies)]
  return [
    {
      ...{ kind: 'overload', impact: 'errors', causes, certainty: queue === undefined ? 'possible' : 'likely' },
      title: `${who(found, causes)} cannot keep up with the requests`,
      happened: [
        queue === undefined ? [] : `${grouped(queue.amount)} requests are waiting.`,
        latency === undefined ? [] : `A request takes ${durationText(latency.amount, 2)} on average.`,
        throttled.length === 0 ? [] : 'Requests or connections were refused at a limit on load.',
      ]
        .flat()
        .join(' '),
      cause:
        'Clients send more than the servers can process, or the servers lack CPU. No slow sync and no pause explains it.',
      fix: [
        'Find the busiest clients with the command cons (recved, queued), and make them send less. A larger globalOutstandingLimit only makes the queue longer.',
        'For reads, add observers or cores. For writes, more servers do not help: zktune record and zktune recommend measure what does.',
      ],
      collect: ['the CPU use of the servers', 'two readings of mntr'],
    },
  ]
}

export function watches(found: Case): readonly Finding[] {
  const [held, fired] = [found.take('many-watches'), found.take('watch-burst')]
  const causes = [...held, ...fired]
  if (causes.length === 0) return []
  const [most, burst] = [largest(held), largest(fired)]
  return [
    {
      ...{ kind: 'watches', impact: 'risk', certainty: 'likely', causes },
      title: 'Clients set very many watches',
      happened: [
        most === undefined ? [] : `One server holds ${grouped(most.amount)} watches.`,
        burst === undefined ? [] : `One write fired ${grouped(burst.amount)} watches.`,
      ]
        .flat()
        .join(' '),
      cause:
        'Many clients watch the same znodes, often through a cache of a whole subtree. Watches need heap, and after each election all clients set them again.',
      fix: [
        'Change the application to watch fewer znodes.',
        { since: '3.6', text: 'One recursive watch (addWatch) covers a whole subtree.' },
        'Do not run wchc or wchp on a busy server: with so many watches they can stop it.',
      ],
    },
  ]
}

export function ephemerals(found: Case): readonly Finding[] {
  const causes = found.take('many-ephemerals')
  const most = largest(causes)
  if (most === undefined) return []
  return [
    {
      ...{ kind: 'ephemerals', impact: 'risk', certainty: 'possible', causes },
      title: 'There are very many ephemeral znodes',
      happened: `The tree has ${grouped(most.amount)} ephemeral znodes.`,
      cause:
        'An application may create them without deleting them. If one session holds tens of thousands, its end writes a record that the servers cannot read at their next start.',
      fix: ['Make the application delete its ephemeral znodes when it is done with them.'],
      collect: ['a snapshot, in which zktune doctor finds the sessions with the most ephemerals'],
    },
  ]
}
