/** Running servers whose settings differ from the user's files, or from each other. */
import { commandLine } from '../../base/text/command-line.ts'
import { counted } from '../../base/text/numbers.ts'
import { parseRelease } from '../../config/catalogue/release.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { driftSentence } from '../../advice/explain/drift-text.ts'
import { driftOf, type Drift } from '../../advice/explain/drift.ts'
import { RELEASE_DEFAULT } from '../../advice/lint/lint.ts'
import type { Finding } from './finding.ts'
import type { Inputs } from '../inputs/read-inputs.ts'
import { reportedServers } from '../inputs/reported-servers.ts'

const SHOWN_MAX = 6

/** @param notes gets the settings that could not be compared */
export function driftFindings({ answers, deployments, cluster }: Inputs, notes: string[]): readonly Finding[] {
  const servers = reportedServers(answers)
  if (servers.length === 0) return []
  const release = parseRelease(servers[0]?.release ?? '')
  const views = deployments.flatMap((deployment) =>
    deployment.servers.map((server) => new ServerView(server, release ?? server.release ?? RELEASE_DEFAULT)),
  )
  const { drifts, unreported } = driftOf(views, servers)
  // The settings in pods are read by exec, or a note says why not.
  if (unreported.length > 0 && cluster === undefined)
    notes.push(
      `The servers do not report ${unreported.join(', ')}, so they may run with other values than the files have.`,
    )
  const connect = answers.flatMap(({ file, live }) => (live === null ? [] : [file])).join(',')
  const file = deployments[0]?.name ?? 'stdin'
  const command =
    connect === '' || cluster !== undefined || file === 'stdin' ? null : commandLine('zktune diff', [file, connect])
  const ofFiles = drifts.filter((drift) => drift.file !== null)
  const ofServers = drifts.filter((drift) => drift.file === null)
  return [
    ...findingOf(ofFiles, `The running servers differ from ${ofFiles[0]?.file?.name ?? ''}`, {
      cause:
        'A server reads its files only at its start. Either the files have changed since then, or the servers use other files.',
      steps: [
        'Decide for each setting which value is right. If it is that of the servers, write it into the file before a server restarts.',
        `If it is that of the file, follow the plan: ${command ?? 'zktune explain SETTING'}`,
      ],
    }),
    ...findingOf(ofServers, 'The running servers differ from each other', {
      cause:
        'A rollout has not reached all servers, or they have different files. The behaviour then depends on the server of a client, or on the leader.',
      steps: [
        'Unless the difference is intended, complete the rollout. zktune explain SETTING lists the steps for a setting.',
      ],
    }),
  ]
}

function findingOf(
  drifts: readonly Drift[],
  title: string,
  { cause, steps }: { readonly cause: string; readonly steps: readonly string[] },
): readonly Finding[] {
  if (drifts.length === 0) return []
  const shown = drifts.slice(0, SHOWN_MAX)
  const more = drifts.slice(SHOWN_MAX).map(({ key }) => key)
  return [
    {
      kind: 'configuration',
      impact: 'risk',
      certainty: 'certain',
      causes: [],
      title: `${title} in ${counted(drifts.length, 'setting')}`,
      happened: [
        ...shown.map(driftSentence),
        ...(more.length === 0 ? [] : [`The others are ${more.join(', ')}.`]),
      ].join(' '),
      cause,
      evidence: shown.map(({ key, file, running: [first] }) => ({
        file: file?.name ?? first?.servers[0] ?? '',
        line: file !== null && 'line' in file.origin ? file.origin.line : null,
        time: null,
        text: key,
        count: 1,
      })),
      fix: steps,
    },
  ]
}
