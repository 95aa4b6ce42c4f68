/** The AdminServer stays open when the client ports get TLS or logins. */
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import type { ServerView } from '../../../config/deployment/server-view.ts'
import { isLoopback } from '../../../config/zoocfg/host-name.ts'
import { isOn } from './risk-check.ts'

interface OpenAdminServer {
  readonly port: number
  /** It has the command `snapshot`. */
  readonly hasData: boolean
}

/** @returns null unless other machines reach it without a certificate */
export function openAdminServer(server: ServerView): OpenAdminServer | null {
  const isOff = !server.isTrue('admin.enableServer')
  const isProtected = isOn(server, 'admin.needClientAuth') && isOn(server, 'admin.forceHttps')
  if (isOff || isProtected || isLoopback(server.written('admin.serverAddress') ?? '')) return null
  const port = server.number('admin.serverPort') ?? defaultNumber('admin.serverPort')
  return { port, hasData: isOn(server, 'admin.snapshot.enabled') }
}

/** @returns sentences for a plan that protects the client ports; null if the AdminServer is closed */
export function adminServerWarning(server: ServerView): string | null {
  const open = openAdminServer(server)
  if (open === null) return null
  // The release is often only assumed.
  const harm =
    server.written('admin.snapshot.enabled') !== 'false'
      ? 'From 3.9 on, anyone can download all data there, unless the root znode has an ACL'
      : 'Anyone can read the settings there'
  return `The AdminServer stays open on port ${open.port}. ${harm}. After the last stage, set admin.serverAddress=127.0.0.1, or block the port.`
}
