/** The classes of fixes. Each says what following a fix does to an ensemble that has data and connected clients. */
import { findKnob, keyOfHeading, suggestKey, valueMeant } from '../catalogue/catalogue.ts'
import { allOf, APPLY, changesIn, say, setting, type Instruction } from '../catalogue/instruction.ts'
import * as plan from '../catalogue/rollout-steps.ts'
import {
  INIT_LIMIT_HARM,
  MEMBERS_HARM,
  MOVE_MONITORING,
  NETTY_LINE,
  storesStep,
  VOTES_HARM,
} from '../catalogue/precautions.ts'
import { isTrue } from '../catalogue/procedures.ts'
import type { ServerView } from '../deployment/server-view.ts'
import type { Site } from '../deployment/site.ts'
import { SASL_FLAGS } from '../rollout/peer-security.ts'
import { rolloutPlanOf, valuesRollout } from '../rollout/setting-rollout.ts'
import { numberMeant } from '../zoocfg/hint.ts'
import { canBeHost } from '../zoocfg/host-name.ts'
import { shownValue } from '../zoocfg/secrets.ts'

/** @param valueOf the value of a setting; null if it is not set or not known */
export type FixClass = (site: Site, valueOf: ValueOf, view: ServerView) => plan.RolloutPlan

type ValueOf = (key: string) => string | null

/** Safe in a rolling restart. That includes most fixes of a file that Apache refuses: no server runs with it. */
export const ROLLING: FixClass = () => plan.ROLLING

function thenApply(why: string, ...before: readonly Instruction[]): plan.RolloutPlan {
  return plan.inSteps(why, ...before, plan.restart(APPLY))
}

/** The plan for these values; null deletes a line. */
function planned(values: Readonly<Record<string, string | null>>, valueOf: ValueOf): plan.RolloutPlan {
  return valuesRollout(
    Object.entries(values).map(([key, to]) => ({ key, from: valueOf(key), to })),
    valueOf,
  )
}

/** Steps that must come before the fix and its rolling restart. */
export function first(why: string, ...steps: readonly Instruction[]): FixClass {
  return () => thenApply(why, ...steps)
}

/** A complete procedure. */
export function steps(why: string, ...all: readonly Instruction[]): FixClass {
  return () => plan.inSteps(why, ...all)
}

/**
 * The plan for this change.
 *
 * @param to null: the line is deleted
 * @param key default: the key of the finding
 */
export function setTo(to: string | null, key?: string): FixClass {
  return (site, valueOf) => {
    const changed = key ?? site.key ?? ''
    return rolloutPlanOf(changed, valueOf(changed), to, valueOf)
  }
}

/** The fix writes another value. Without an automatic fix, the user chooses the value. */
export const NEW_VALUE: FixClass = ({ key, fix }, valueOf) => {
  if (key === null) return plan.ROLLING
  const from = valueOf(key)
  // No server runs with an address that cannot be resolved.
  if (/^(secureC|c)lientPortAddress$/.test(key) && !canBeHost(from ?? '')) return plan.ROLLING
  if (key === 'dataDir' || key === 'dataLogDir')
    return respelled(key, from ?? '', fix?.kind === 'set' ? fix.value.replaceAll('\\', '/') : null, valueOf)
  if (findKnob(key)?.isSecret === true)
    return thenApply('The text after # can be part of the secret.', 'Check which text is the secret.')
  return fix?.kind === 'set' ? rolloutPlanOf(key, from, fix.value, valueOf) : plan.ROLLING
}

/** The line had no effect. After the fix, the setting goes from its present value to the value of the line. */
export const TAKES_EFFECT: FixClass = ({ key, entry, fix }, valueOf, view) => {
  const written = key ?? entry?.key.replace(/^\u00ef\u00bb\u00bf/, '') ?? ''
  const successor = findKnob(written)?.apache?.deprecatedBy
  const meant = successor ?? (findKnob(written) === null ? (keyOfHeading(written) ?? suggestKey(written)) : written)
  if (meant === null || written === '') return plan.ROLLING
  const option = [...(view.jvm?.properties ?? [])].find(
    ([name]) => name.toLowerCase().endsWith(written.toLowerCase()) || suggestKey(name) === meant,
  )
  const given =
    fix?.kind === 'set' ? fix.value : (entry?.value.trim() ?? (option && shownValue(meant, option[1].reveal())) ?? '')
  const value = String(numberMeant(given, findKnob(meant)?.unit) ?? valueMeant(meant, given))
  // A line of the right key has a value that Apache ignores or refuses.
  const isOwnLine = entry !== null && view.detail(() => view.line(meant))?.entry === entry
  const knob = findKnob(meant)
  const isOption = knob?.inZooCfg === false
  const rollout = rolloutPlanOf(meant, isOwnLine ? null : valueOf(meant), value, valueOf)
  if (rollout.kind === 'rolling') return rollout
  // A wrong line must not stay for the rounds before its own.
  const [firstEdits = []] = rollout.steps.map(changesIn).filter((edits) => edits.length > 0)
  const isSetLater = firstEdits.length > 0 && firstEdits.every((edit) => edit.key !== meant)
  if (isOwnLine && !isOption && !isSetLater) return rollout
  const clear = entry === null ? 'Delete the option.' : 'Delete the line.'
  return { ...rollout, why: `The fix puts ${meant} into effect. ${rollout.why}`, steps: [clear, ...rollout.steps] }
}

/** The path in the file changes, so the server uses another folder. */
function respelled(key: string, from: string, to: string | null, valueOf: ValueOf): plan.RolloutPlan {
  const twin = key === 'dataDir' ? 'dataLogDir' : 'dataDir'
  const twinPath = valueOf(twin)
  const next = to === null ? 'the corrected path' : `"${to}"`
  const move =
    twinPath !== from && twinPath?.replace(/[ \t\f]+#.*/, '') === to
      ? `merge it into ${next}, which ${twin} also names`
      : `rename it to ${next}. If both exist, first move away the one with the older files in version-2`
  const edits = [key, ...(twinPath === from ? [twin] : [])].map((each) => setting(each, to))
  return plan.inSteps(
    `A server that ran with this line keeps its data in "${from}". With another path, it starts without that data.`,
    'Stop one server.',
    `If the folder "${from}" exists, ${move}.`,
    say`${to === null ? APPLY : say`Set ${allOf(edits)}`}. Start the server.`,
    plan.NEXT_SERVER,
  )
}

/** The user chooses another folder for dataDir or dataLogDir. */
export const NEW_FOLDER: FixClass = ({ key }, valueOf) =>
  planned({ [key === 'dataLogDir' ? key : 'dataDir']: '<new folder>' }, valueOf)

/** Only the last line counts, but zkServer.sh reads all dataDir lines. */
export const DUPLICATE: FixClass = ({ key }) =>
  key !== 'dataDir' && key !== 'dataLogDir'
    ? plan.ROLLING
    : plan.inSteps(
        'The data is in the folder of the last line. zkServer.sh takes the place of its pid file from all dataDir lines.',
        'Stop one server.',
        say`${APPLY}, and keep the last line. Start the server.`,
        plan.NEXT_SERVER,
      )

/** The fix changes the voters or their addresses. */
export const NEW_MEMBERS: FixClass = () => plan.byDiff(MEMBERS_HARM, APPLY)

/** The fix changes how votes are counted. */
export const NEW_QUORUM: FixClass = () => ({ ...plan.byDiff(VOTES_HARM, APPLY), stopsAll: true })

/** The fix repairs the server list of a server that cannot work with it. Moving a comment leaves the list as it is. */
export const SAME_MEMBERS: FixClass = ({ fix }) =>
  fix !== undefined
    ? plan.ROLLING
    : plan.inSteps(
        'A server whose list differs from that of the running servers cannot join, or elects a second leader.',
        'If other servers run, read their list with the conf command.',
        say`${APPLY}, so that this file has the same list. Restart the server.`,
        plan.NEXT_SERVER,
      )

export const OWN_ID = steps(
  'Two servers with the same id keep each other out of the ensemble.',
  'Find the server line with the address of this machine. Check that no other server has its number in myid.',
  say`${APPLY}. Restart the server.`,
)

/** The order that the catalogue has for multiAddress.enabled. */
export const SEVERAL_ADDRESSES = steps(
  'A server without the JVM property cannot read server lines with several addresses.',
  'If other servers run with several addresses, only apply the fix and restart this server.',
  'Otherwise keep only the address in use in each server line.',
  plan.restart(APPLY),
  plan.restart('If all servers have the JVM property, add the other addresses to the server lines'),
)

export const DATA_FILES = steps(
  'The fix changes which data files the server reads. A mistake loses data.',
  'Stop the server. Back up version-2 of dataDir and dataLogDir.',
  say`${APPLY}. Start the server.`,
  'Compare the Zxid in srvr with that of the other servers.',
)

export const OWN_PORT_OR_FOLDER: FixClass = (site, valueOf, view) =>
  (site.key === null || site.key.endsWith('Dir') ? DATA_FILES : CLIENT_ADDRESS)(site, valueOf, view)

/** The fix mounts a volume over a folder with data files. */
export const NEW_VOLUME: FixClass = (_, __, view) =>
  plan.inSteps(
    'A new volume is empty, and the files of the old container are gone or hidden.',
    ...(view.files.container?.platform === 'kubernetes'
      ? [
          'Stop all clients that write. Copy the folder out of the pod (kubectl cp), and into the new volume.',
          'Kubernetes refuses new volumeClaimTemplates in a StatefulSet: delete it first and keep its pods (kubectl delete statefulset NAME --cascade=orphan).',
          say`${APPLY}, with updateStrategy OnDelete so that the other pods keep running. Delete this pod.`,
        ]
      : [
          'If a folder is on tmpfs, a stop deletes its files: stop all clients that write, and copy it first (docker compose exec -T SERVICE tar -cC FOLDER . > FILE).',
          'Stop the container, but do not remove it (docker compose stop SERVICE).',
          'Copy the content of each folder into its new volume, with its owner (docker compose cp --archive).',
          say`${APPLY}. Start the container (docker compose up -d SERVICE).`,
        ]),
    view.detail(() => view.isDistributed) === false ? 'Check that the znodes are there.' : plan.NEXT_SERVER,
  )

export const NEW_HEAP = first(
  'A server whose data does not fit into the heap cannot start.',
  'Check the heap in use after a full collection on the production servers.',
)

/** The option had no effect. After the fix, it has. */
export const LOST_OPTION: FixClass = (site, valueOf, view) =>
  site.mend === undefined
    ? thenApply(
        'The servers have run without the option so far.',
        'Decide whether you want it. For a ZooKeeper setting, zktune explain KEY lists the risks. If not, delete it.',
      )
    : NEW_HEAP(site, valueOf, view)

export const MONITORING = first('Health checks and monitoring on other machines lose access.', MOVE_MONITORING)

export const FOUR_LETTER_WORDS = first(
  'Health checks, monitoring and clients such as Solr fail if they use a removed command.',
  'Find out which commands they use, and keep these in the list.',
)

export const CLIENT_ADDRESS = first(
  'Clients lose each server that restarts, if they use the old address.',
  'Give every client a connection string that works before and after the change. It may list both addresses.',
)

export const CLIENT_LOGIN = first(
  'The server closes the sessions of clients that have no valid login.',
  'Give every client a login, and check that each one uses it.',
)

export const SHORTER_SESSIONS = first(
  'Clients that ask for more get the shorter timeout, and lose their sessions in a longer pause.',
  'Check the session timeouts of the clients with the cons command.',
)

export const SHORTER_LIMIT: FixClass = (site, valueOf, view) =>
  site.key !== 'initLimit'
    ? plan.ROLLING
    : first(
        INIT_LIMIT_HARM,
        'Check in the server logs how long a full synchronization takes, and stay above that time.',
      )(site, valueOf, view)

/** For a fix that can change several of tickTime, the limits and the session timeouts. @param general for a fix without values */
export function newTimes(general: FixClass = ROLLING): FixClass {
  return (site, valueOf, view) => {
    if (site.mend === undefined) return general(site, valueOf, view)
    return planned(Object.fromEntries(changesIn(site.mend).map(({ key, value }) => [key, value])), valueOf)
  }
}

export const QUORUM_SASL: FixClass = (_, valueOf) => {
  const states = SASL_FLAGS.map((key) => isTrue(valueOf(key) ?? ''))
  const isRefused = states.some((isOn, index) => isOn && states.slice(0, index).includes(false))
  return isRefused ? fromOff(SASL_FLAGS, valueOf) : turnedOn(SASL_FLAGS, valueOf)
}

/** A server whose TLS does not work counts as one without it. */
export const QUORUM_TLS: FixClass = (_, valueOf) => fromOff(['sslQuorum'], valueOf)

function turnedOn(keys: readonly string[], valueOf: ValueOf): plan.RolloutPlan {
  return planned(Object.fromEntries(keys.map((key) => [key, 'true'])), valueOf)
}

/** No server works with these lines of the file, so the steps take them back before the first restart. */
function fromOff(keys: readonly string[], valueOf: ValueOf): plan.RolloutPlan {
  const rollout = turnedOn(keys, (key) => (keys.includes(key) ? null : valueOf(key)))
  const resets = keys.filter((key) => isTrue(valueOf(key) ?? '')).map((key) => setting(key, false))
  if (rollout.kind === 'rolling' || resets.length === 0) return rollout
  const joining =
    'If other servers run with this security already, only give this server their settings and restart it.'
  return { ...rollout, steps: [joining, say`Set ${allOf(resets)}.`, ...rollout.steps] }
}

/** The fix makes TLS stricter. */
export const STRICTER_TLS = steps(
  'TLS connections fail if a certificate, host name, protocol or cipher does not meet the stricter setting.',
  'Check that the certificates name the right hosts, and that all servers and clients support TLS 1.2.',
  say`${APPLY} on one follower. Restart it, and check that it joins the ensemble and that clients connect to it.`,
  'Change and restart the other servers one at a time.',
)

export const SUPERUSER = first(
  'Tools that log in as superuser lose access, and znodes with a forgotten password become unreachable.',
  'Give these tools another login, or ACL entries of their own.',
)

/** The port without TLS closes last. */
export const CLIENTS_TO_TLS: FixClass = (site, valueOf, view) => {
  if (site.key === 'sessionRequireClientSASLAuth') return CLIENT_LOGIN(site, valueOf, view)
  if (site.key === 'ssl.clientAuth') {
    const give = 'Give every client a certificate of a CA in the trust store (ssl.trustStore.location).'
    return thenApply('The server rejects clients without a certificate.', give)
  }
  const logins = changesIn(site.mend ?? '').flatMap((change) =>
    change.key === 'ssl.clientAuth' ? say`, ${change}` : [],
  )
  const open = [
    storesStep('ssl'),
    plan.restart(say`Set ${setting('secureClientPort', 2281)}${logins} and ${NETTY_LINE}`),
  ]
  return thenApply(
    'Clients lose their connection if the plain port closes before they use TLS.',
    ...(valueOf('secureClientPort') === null ? open : []),
    say`Move every client and the monitoring to the TLS port, with a certificate unless ${setting('ssl.clientAuth', 'none')}. Check with the cons command that none is left on the plain port.`,
  )
}

/** TLS or SASL between servers, from the stage that the file has reached. */
export const PEER_SECURITY: FixClass = (site, valueOf, view) => {
  if (site.key === 'quorum.auth.serverRequireSasl') return QUORUM_SASL(site, valueOf, view)
  if (valueOf('sslQuorum')?.toLowerCase() !== 'true') return QUORUM_TLS(site, valueOf, view)
  const check = say`Check that all servers already run with ${setting('sslQuorum', true)} and have a key store.`
  return thenApply('A server without TLS or a certificate cannot join any more.', check)
}
