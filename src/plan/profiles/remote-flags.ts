import { gather } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { parseCount } from '../../base/kernel/quantity.ts'
import type { FlagValues } from '../../base/text/flag.ts'
import { refuseFlags } from './engine-flags.ts'
import type { EngineKind, PlannedRemote, RemoteAccess, RemoteTls } from '../model/engine.ts'
import type { CONNECTION_FLAGS, PlanFlags } from './run-flags.ts'

type AccessFlags = FlagValues<typeof CONNECTION_FLAGS>

/** Default of admin.serverPort. */
export const ADMIN_PORT = 8080
/** Default of metricsProvider.httpPort. */
export const METRICS_PORT = 7_000
const CHROOT = /^(?:\/[^/\s]+)+$/

/** @returns null for engines that the run starts */
export function readRemote(engine: EngineKind, flags: PlanFlags, problems: Problem[]): PlannedRemote | null {
  const given: Readonly<Record<string, unknown>> = {
    '--connect': flags.connect,
    '--chroot': flags.chroot,
    '--allow-remote-writes': flags.allowRemoteWrites,
    ...(flags.from === undefined ? accessFlagsOf(flags) : {}),
    '--auth-file': flags.authFile,
    '--sasl-file': flags.saslFile,
    '--data-dir': flags.dataDir,
    '--log-dir': flags.logDir,
    '--keep': flags.keep,
  }
  refuseFlags(engine, given, problems)
  if (engine !== 'remote') return null
  const connect = flags.connect ?? ''
  if (connect === '') {
    const what = '--connect is required'
    problems.push({ code: 'UsageConflict', where: '--engine remote', what, mend: 'Add --connect host:port,host:port.' })
  }
  if (flags.allowRemoteWrites !== true) {
    problems.push({
      code: 'UsageConflict',
      where: '--engine remote',
      what: 'the run writes test data to this ensemble and puts load on it, which can slow down other clients',
      mend: 'Add --allow-remote-writes to allow this. The test data is below a new znode and is removed afterwards.',
    })
  }
  return { connect, chroot: readChroot(flags.chroot, problems), access: readAccessFlags(flags, problems) }
}

/** The flags that four-letter words and the AdminServer need, as given. */
export function accessFlagsOf(flags: AccessFlags): Readonly<Record<string, string | boolean | undefined>> {
  return {
    '--tls': flags.tls,
    '--tls-ca': flags.tlsCa,
    '--tls-cert': flags.tlsCert,
    '--tls-key': flags.tlsKey,
    '--tls-passphrase-file': flags.tlsPassphraseFile,
    '--no-tls-verify-host': flags.tlsVerifyHost === false ? true : undefined,
    '--admin-port': flags.adminPort,
  }
}

export function readAccessFlags(flags: AccessFlags, problems: Problem[]): RemoteAccess {
  const tls = readTls(flags, problems)
  const ports = gather(problems, () => adminPortsIn(flags.adminPort ?? String(ADMIN_PORT))) ?? []
  return {
    tls,
    authFile: flags.authFile ?? null,
    saslFile: flags.saslFile ?? null,
    adminPort: ports[0] ?? ADMIN_PORT,
    ...(ports.length > 1 && { adminPorts: ports }),
  }
}

function adminPortsIn(text: string): readonly number[] {
  // The comma of 8,080 groups digits.
  const ports = /^\d\d?,\d{3}$/.test(text) ? [text] : text.split(',')
  return ports.map((port) => parseCount(port.trim(), { where: '--admin-port', min: 1, max: 65_535 }))
}

function readTls(flags: AccessFlags, problems: Problem[]): RemoteTls | null {
  const { tlsCa: ca, tlsCert: cert, tlsKey: key, tlsPassphraseFile: passphraseFile } = flags
  const verifiesHost = flags.tlsVerifyHost !== false
  const isAsked =
    flags.tls === true || !verifiesHost || [ca, cert, key, passphraseFile].some((each) => each !== undefined)
  if (!isAsked) return null
  if (key !== undefined && cert === undefined) {
    const what = '--tls-key requires --tls-cert'
    problems.push({ code: 'UsageConflict', where: '--tls-key', what, mend: 'Add --tls-cert.' })
  }
  return {
    ca: ca ?? null,
    cert: cert ?? null,
    key: key ?? null,
    passphraseFile: passphraseFile ?? null,
    verifiesHost,
  }
}

function readChroot(chroot: string | undefined, problems: Problem[]): string | null {
  if (chroot === undefined) return null
  if (!CHROOT.test(chroot) || chroot === '/zookeeper' || chroot.startsWith('/zookeeper/')) {
    const what = `"${chroot}" cannot be used for test data`
    problems.push({
      code: 'BadConfigValue',
      where: '--chroot',
      what,
      mend: 'Write the path of a new znode, such as /bench.',
    })
  }
  return chroot
}
