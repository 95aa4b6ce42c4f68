/** Rules about what a server meets when it starts: other programs, names, and its own data. Each sees only some causes. */
import { wordsKey } from '../../config/deployment/change-keys.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import type { Site } from '../../config/deployment/site.ts'
import { canBeHost, isWildcard, isLoopback } from '../../config/zoocfg/host-name.ts'
import { hintOf } from '../../config/zoocfg/hint.ts'
import { inFile, onKey, type Check, type Checks, type EnsembleChecks } from './check.ts'
import { listenersOf, type Listener } from './listeners.ts'

/** Apache raises a lower jute.maxbuffer.extrasize to this. */
const EXTRA_MIN_BYTES = 1_024

export const SURROUNDING_CHECKS: Checks = {
  'server-ended-after-start': function* ({ files: { wrongMode, container }, jvm }) {
    if (wrongMode === undefined) return
    const { file, place, mode } = wrongMode
    const toForeground =
      jvm?.script.name === 'zkServer.sh'
        ? { [wordsKey(file, 'zkServer.sh start')]: 'zkServer.sh start-foreground' }
        : { [wordsKey(file, '-daemon')]: null }
    const edits = mode === 'foreground' ? { [wordsKey(file, 'Type=forking')]: 'Type=simple' } : toForeground
    const site = { ...inFile(file, place), edits }
    if (mode === 'foreground') {
      yield {
        ...site,
        what: 'the command runs the server in the foreground, but the unit has Type=forking',
        effect: 'systemd waits for the command to end, and kills the server after the start timeout (90 s by default).',
        mend: 'Set Type=simple, and delete PIDFile if the unit has it.',
      }
    } else if (container === undefined) {
      yield {
        ...site,
        what: 'the command starts the server in the background, but the unit does not have Type=forking',
        effect: 'systemd stops the server as soon as the command has ended.',
        mend: 'Set Type=forking.',
      }
    } else {
      const effect = 'The container ends as soon as the command has ended.'
      yield { ...site, what: 'the command starts the server in the background', effect }
    }
  },
  'client-port-in-use': portInUse(({ kind }) => kind === 'client'),
  'election-port-unbindable': portInUse(({ isForElections }) => isForElections === true),
  'admin-port-in-use-standalone': portInUse(({ kind }, server) => kind === 'admin' && !server.isDistributed),
  'client-address-unresolvable': function* (server) {
    for (const key of server.each(['clientPortAddress', 'secureClientPortAddress'])) {
      const address = server.written(key) ?? ''
      const hasPort = /^[^:]+:\d+$/.test(address)
      if (canBeHost(address)) continue
      yield server.at(key, `${key} is "${address}", which cannot be a host name${hintOf(address)}`, {
        mend: `Write only an address or a host name${hasPort ? ', without the port' : ''}.`,
      })
    }
  },
  'maxbuffer-differs-from-clients': function* (server) {
    const option = server.jvm?.ofClient.findLast(({ text }) => text.reveal().startsWith('-Djute.maxbuffer='))
    if (option === undefined) return
    const own = server.number('jute.maxbuffer') ?? 0
    const bytes = Number(option.text.reveal().replace(/.*=/, ''))
    // A larger limit in a client is the usual way to list a large folder.
    if (!(bytes < own)) return
    const what = `jute.maxbuffer is ${bytes} in CLIENT_JVMFLAGS, but ${own} for the server`
    yield { ...inFile(option.file, { line: option.line, column: 1 }), what }
  },
  'maxbuffer-lowered': onKey('jute.maxbuffer', (server) => {
    const largest = (server.dataLogDir ?? server.dataDir)?.largestRecordBytes?.() ?? 0
    if (largest <= EXTRA_MIN_BYTES) return null
    const limit = server.number('jute.maxbuffer') ?? 0
    const extra =
      server.written('jute.maxbuffer.extrasize') === null ? limit : server.number('jute.maxbuffer.extrasize')
    return largest > limit + Math.max(EXTRA_MIN_BYTES, extra ?? limit)
      ? `jute.maxbuffer is ${limit}, but the transaction log has a record of ${largest} bytes`
      : null
  }),
  'quota-not-enforced': onKey('enforceQuota', (server) =>
    server.dataDir !== null && !server.isTrue('enforceQuota') && server.dataDir.hasHardQuota?.() === true
      ? 'the newest snapshot has hard quotas, but enforceQuota is not true'
      : null,
  ),
}

export const SURROUNDING_ENSEMBLE_CHECKS: EnsembleChecks = {
  'peer-hostname-unresolvable': function* (servers) {
    for (const server of servers[0]?.each(servers) ?? []) {
      for (const site of wrongPodNames(server)) yield { server, site }
      const { file, hostNames } = server.files.container ?? {}
      if (hostNames === undefined || !server.isDistributed) continue
      const lines = server.members.servers
      // With fewer containers than lines, another file has the others.
      if (servers.filter(({ files }) => files.container?.file === file).length < lines.length) continue
      for (const { id, endpoints } of lines) {
        const [{ host }] = endpoints
        // Compose also names a container PROJECT-SERVICE-1.
        const isKnown = hostNames.some(
          (name) =>
            host
              .toLowerCase()
              .replace(/[-_]\d+$/, '')
              .endsWith(name) || name === host.toLowerCase(),
        )
        if (isKnown || /[.:]/.test(host) || isLoopback(host) || !canBeHost(host)) continue
        const site = server.atMember(
          `server.${id}`,
          `server ${id} has the host ${host}, but no container has this name`,
          {
            mend: 'Write the name of its service, or give the service this hostname.',
          },
        )
        yield { server, site }
      }
    }
  },
}

/** Kubernetes names the pods of a StatefulSet POD.SERVICE.NAMESPACE.svc, with the Service of its `serviceName`. */
function* wrongPodNames(server: ServerView): Iterable<Site> {
  const { statefulSet, replicaCount = null } = server.files.container ?? {}
  if (statefulSet === undefined || !server.isDistributed) return
  const { name, service, namespace, hasService } = statefulSet
  const pods = server.members.servers.flatMap(({ id, endpoints: [{ host }] }) => {
    const [inCluster = ''] = /^[^.]+(\.[^.]+){1,2}(?=\.svc(\.|$))|^[^.]+\.[^.]+$/.exec(host.toLowerCase()) ?? []
    const [pod = '', itsService, itsNamespace = namespace] = inCluster.split('.')
    const [, set, ordinal] = /^(.*)-(\d+)$/.exec(pod) ?? []
    const isOfSet = itsService === service && (namespace === null || itsNamespace === namespace)
    // A pod can also have a Service of its own.
    if (set !== name || (!isOfSet && hasService(pod))) return []
    return [{ id, host, pod, isOfSet, ordinal: Number(ordinal) }]
  })
  // Beside a right name, the others can belong to a StatefulSet in another namespace.
  const hasRightName = pods.some(({ isOfSet }) => isOfSet)
  for (const { id, host, pod, isOfSet, ordinal } of pods) {
    const has = `server ${id} has the host ${host}`
    if (!hasRightName) {
      yield server.atMember(`server.${id}`, `${has}, which is not the name of a pod of the StatefulSet ${name}`, {
        mend: `Write ${pod}.${service}${namespace === null ? '' : `.${namespace}.svc`}: the pod, and then the serviceName of the StatefulSet.`,
      })
    } else if (isOfSet && replicaCount !== null && replicaCount > 0 && ordinal >= replicaCount) {
      yield server.atMember(`server.${id}`, `${has}, but the last pod is ${name}-${replicaCount - 1}`, {
        mend: 'Give the StatefulSet one replica for each server. The numbers of its pods start at 0.',
      })
    }
  }
}

function portInUse(isMeant: (listener: Listener, server: ServerView) => boolean): Check {
  return function* (server) {
    const programAt = server.files.host?.programAt
    if (programAt === undefined) return
    for (const listener of listenersOf(server, server.ownLine)) {
      const { key, port, address, memberOf } = listener
      const program = isMeant(listener, server) ? programAt(port, isWildcard(address) ? null : address) : null
      if (program === null) continue
      const what = `${key} is ${port}, but ${program} listens there`
      yield memberOf === null ? server.at(key, what) : server.atMember(memberOf, what)
    }
  }
}
