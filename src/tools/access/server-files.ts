/** Can a server use its stores and its JAAS file? They are read on this machine, as the present user. */
import { existsSync, statSync } from 'node:fs'
import { isWildcard } from '../../config/zoocfg/host-name.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { storesOf } from '../../files/server-stores.ts'
import { JAAS_KEY, tlsPrefixes } from '../../advice/lint/security/protection.ts'
import { installedApache, tryStores, type StoreTrials } from '../../harness/ensemble/apache/apache-stores.ts'
import { installationText } from '../../harness/ensemble/apache/find-zookeeper.ts'
import type { Environment } from '../../harness/ensemble/apache/release-cache.ts'
import { answerOf, unanswered, type Answer, type CheckedFile } from './access-answer.ts'
import { possibleHosts } from './certificate-host.ts'
import { jaasProblem, sectionsOf } from './login-sections.ts'
import { checkStore } from './store-check.ts'

interface Machine {
  readonly environment: Environment
  readonly signal: AbortSignal
}

type Evidence = Omit<Answer<CheckedFile>, 'verdict'>

const TLS_KEY = /^(ssl\.|fips-mode$)/
const NO_TRIAL =
  'Apache has not tried the stores here. To let it, run this with JAVA_HOME and ZOOKEEPER_HOME of the server.'

/** @param namedJaas for servers whose JVM options are unseen */
export async function checkFiles(
  views: readonly ServerView[],
  namedJaas: string | null,
  machine: Machine,
): Promise<Answer<CheckedFile>> {
  if (views.length === 0) return unanswered('Run this on a server, and add --from with its zoo.cfg.')
  if (views.some(({ files }) => files.container !== undefined))
    return unanswered('The paths are those of a container. Run this inside of it, with its zoo.cfg.')
  if (!views.some(usesFiles))
    return unanswered('The configuration uses neither TLS nor SASL. Specify the one that does.')
  const parts: Evidence[] = []
  for (const view of views) parts.push(await storeEvidence(view, machine), jaasEvidence(view, namedJaas))
  const files = parts.flatMap(({ subjects }) => subjects)
  const worstOf = (file: string): CheckedFile | undefined => {
    const uses = files.filter((each) => each.file === file)
    return uses.find(({ problem }) => problem !== null) ?? uses.find(({ isUndecided }) => isUndecided) ?? uses[0]
  }
  return answerOf(
    files.filter((each) => each === worstOf(each.file)),
    ({ problem }) => problem !== null,
    parts.flatMap(({ gaps }) => gaps),
    parts.flatMap(({ notes }) => notes),
  )
}

export function usesFiles(view: ServerView): boolean {
  return tlsPrefixes(view).length + sectionsOf(view).length > 0
}

async function storeEvidence(view: ServerView, machine: Machine): Promise<Evidence> {
  const stores = storesOf(view)
  const gaps = tlsPrefixes(view).flatMap((prefix) => missingStores(view, prefix))
  if (stores.length === 0) return { subjects: [], gaps, notes: [] }
  const { trials, note } = await trialsOf(view, machine)
  const subjects: CheckedFile[] = []
  for (const store of stores) {
    const file = store.settings.location
    const finding = await checkStore(store, view, trials)
    const isUndecided = finding?.kind === 'doubt'
    if (isUndecided) gaps.push(`${file}: ${finding.text}`)
    const problem = finding?.kind === 'problem' ? finding.text : null
    subjects.push({ file, kind: store.kind, problem, ...(isUndecided && { isUndecided }) })
  }
  return { subjects, gaps, notes: [note, ...untriedNotes(view)] }
}

function missingStores(view: ServerView, prefix: string): readonly string[] {
  const isOfPeers = prefix === 'ssl.quorum.'
  // A server always checks the peer that it calls.
  const needsTrust = isOfPeers || view.written('ssl.clientAuth')?.toLowerCase() !== 'none'
  const effects = {
    keyStore: '',
    ...(needsTrust && {
      trustStore: isOfPeers
        ? ' The servers then refuse each other, unless Java trusts their CA. No handshake between servers was tried.'
        : ' The server then refuses clients with a certificate.',
    }),
  }
  return Object.entries(effects).flatMap(([store, effect]) => {
    const key = `${prefix}${store}.location`
    return view.written(key)
      ? []
      : `${view.name} has no ${key}.${effect} If it is a JVM option, put java.env beside the file.`
  })
}

async function trialsOf(
  view: ServerView,
  { environment, signal }: Machine,
): Promise<{ readonly trials: StoreTrials; readonly note: string }> {
  const stores = storesOf(view)
  // Java would wait for a pipe or a device.
  const paths = stores.flatMap(({ settings }) => [settings.location, settings.passwordPath ?? []].flat())
  const areFiles = paths.every((path) => !existsSync(path) || statSync(path).isFile())
  const apache = areFiles ? await installedApache(view.files.file, environment) : null
  if (apache === null) return { trials: new Map(), note: NO_TRIAL }
  const keys = [...view.lines.map(({ key }) => key), ...view.optionKeys].filter((key) => TLS_KEY.test(key))
  const values = keys.map((key) => [`zookeeper.${key}`, view.whole(key)?.reveal() ?? ''] as const)
  const properties = new Map<string, string>(values.filter(([, value]) => value !== ''))
  properties.set('zktune.hosts', possibleHosts(view).join(' '))
  const trials = await tryStores(apache, tlsPrefixes(view), properties, signal)
  const software = `Apache ZooKeeper ${installationText(apache.zooKeeper)} on Java ${apache.java.version}`
  const note = `Tried with ${software}. If the server runs others, set ZOOKEEPER_HOME and JAVA_HOME.`
  return { trials, note }
}

function untriedNotes(view: ServerView): readonly string[] {
  const hasPeers = tlsPrefixes(view).includes('ssl.quorum.')
  const hosts = view.possibleLines.map(({ endpoints }) => endpoints[0].host)
  const hasOwnHost = hosts.length === 1 && !hosts.some(isWildcard)
  return [
    `Not tried: the certificates of clients and of other servers, and revocation${hasPeers && !hasOwnHost ? ". The server's own host is unknown, so its certificate can name another one" : ''}.`,
  ]
}

function jaasEvidence(view: ServerView, namedJaas: string | null): Evidence {
  const sections = sectionsOf(view)
  if (sections.length === 0) return { subjects: [], gaps: [], notes: [] }
  // With "==", Java ignores its other login files.
  const file = view.written(JAAS_KEY)?.replace(/^=?(file:(\/\/)?)?/, '') ?? namedJaas
  if (file === null) {
    const gap = `${view.name} has logins, but zktune sees no -D${JAAS_KEY}. Add --from with the JAAS file.`
    return { subjects: [], gaps: [gap], notes: [] }
  }
  return {
    subjects: [{ file, kind: 'jaas', problem: jaasProblem(file, sections) }],
    gaps: [],
    notes: ['No login was tried.'],
  }
}
