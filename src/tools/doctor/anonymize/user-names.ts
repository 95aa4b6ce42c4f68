/** The names in the inputs: those that were read as names, and the texts that can have further ones. */
import { MIB } from '../../../base/kernel/units.ts'
import type { DeployedServer } from '../../../config/deployment/deployment.ts'
import type { SignalId } from '../../../config/signals/log-signals.ts'
import type { Counters } from '../../../harness/ensemble/answers/server-answer.ts'
import type { Inputs } from '../../inputs/read-inputs.ts'
import { detached } from '../../inputs/event-list.ts'

export interface UserNames {
  /** Hosts, containers and paths. They are replaced even if they are ordinary words. */
  readonly names: readonly string[]
  /** Their words are replaced unless they are ordinary. */
  readonly texts: readonly string[]
}

/** Their subjects are words of ZooKeeper or Java. */
const WITHOUT_NAMES: readonly SignalId[] = [
  'elected',
  'out-of-memory',
  'port-in-use',
  'no-election-port',
  'blocked-command',
  'missing-variable',
  'bug-trace',
]
const ADDRESS_LINE = /^[ \t]*(?:server\.\d+|\w*PortAddress|\S*(?:serverAddress|httpHost))\s*[=:\s]\s*(.*)/gm
const PATH_LINE = /^[^#=\n]+=\s*((?:\.{0,2}\/|[A-Za-z]:\\).*?)\s*$/gm
const COMMENT_LINE = /^[ \t]*#.*/gm

export function userNames({ logs, metrics, answers, deployments, cluster }: Inputs): UserNames {
  const observed = [...logs, ...metrics]
  const events = observed.flatMap((each) => each.events)
  const servers = deployments.flatMap((each) => each.servers)
  const sources = [...logs.flatMap((log) => log.sources), ...events.map(({ source }) => source)]
  const files = deployments.flatMap(({ texts }) => [...(texts?.reveal() ?? [])])
  const reported = answers.map(({ answer: { settings, environment, properties, members, instance } }) =>
    [
      ...[...settings, ...environment, ...properties].map((pair) => pair.join('=')),
      JSON.stringify([members, instance]).replaceAll('"', '\n'),
    ].join('\n'),
  )
  return {
    names: [
      ...(cluster?.names ?? []),
      ...answers.flatMap(({ answer }) => namesOfLargeReads(answer.counters)),
      ...events.flatMap(({ signal, subject }) => (WITHOUT_NAMES.includes(signal) ? [] : subject)),
      ...sources.flatMap(({ prefix }) => prefix ?? []),
      ...observed.flatMap(({ settings }) => settings.flatMap(({ key, value }) => (key === 'host' ? value : []))),
      ...servers.flatMap(namesOfServer),
      ...reported.flatMap(namesInSettings),
      ...files.map(([path]) => path),
    ],
    texts: [
      ...(cluster?.notes ?? []),
      ...(cluster?.doubts ?? []),
      ...(cluster?.unreadyPods.flatMap(({ state, step }) => [state, step]) ?? []),
      ...events.map(({ quote }) => quote),
      ...reported,
      ...[...files.map(([, text]) => text), ...servers.map(({ text }) => text.reveal())].map((text) =>
        detached(text).replaceAll(COMMENT_LINE, ''),
      ),
    ],
  }
}

function namesOfLargeReads(counters: Counters): readonly string[] {
  return [...counters].flatMap(([name, bytes]) => {
    const znode = Number(bytes) < MIB ? undefined : /^sum_(.+)_read_per_namespace$/.exec(name)?.[1]
    return znode === undefined ? [] : [`/${znode}`, `/${detached(znode)}`]
  })
}

function namesOfServer({ text, dynamic, made, file }: DeployedServer): readonly string[] {
  return [...namesInSettings(detached(`${text.reveal()}\n${dynamic?.text.reveal() ?? ''}`)), file, made?.name ?? '']
}

function namesInSettings(settings: string): readonly string[] {
  const hosts = [...settings.matchAll(ADDRESS_LINE)]
    .flatMap(([, value = '']) => value.split(/[\s|;:,]+/))
    .filter((part) => !/^(?:participant|observer|\[.*|.*\])$/i.test(part))
  const paths = [...settings.matchAll(PATH_LINE)].map(([, path = '']) => path)
  return [...hosts, ...paths]
}
