import type { Clients } from '../../../advice/rollout/change-plan.ts'
import type { Generation } from '../../../harness/ensemble/changing/server-setup.ts'
import { LOOPBACK } from '../../../harness/ensemble/server-config.ts'
import type { ServerAddress } from '../read-trees.ts'
import { newDigestLogin, type ClientAccess, type ClientTarget } from '../session-client.ts'
import type { PlannedChange } from './planned-change.ts'
import { actionsOf } from './script.ts'
import { profileClients } from './test-security.ts'
import type { TestEnsemble, TestServer } from './test-servers.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

/** The configuration of the clients. It changes only where the plan says so. */
export interface ClientSetup extends Clients {
  /** The authority of their certificate, if they have one. */
  readonly issuer: Generation
  readonly trusted: readonly Generation[]
}

/** The addresses, certificates and logins that the plan has given to the clients. */
export class TestClients {
  setup: ClientSetup
  /** By id. */
  addresses: ReadonlyMap<number, string> = new Map()
  access: ClientAccess = { tls: null, digest: null, sasl: null }
  readonly #ensemble: TestEnsemble
  readonly #change: PlannedChange
  readonly #digest = newDigestLogin()

  /** Call `configure` next. */
  constructor(ensemble: TestEnsemble, change: PlannedChange) {
    this.#ensemble = ensemble
    this.#change = change
    this.setup = { ...change.script.clients, issuer: 'old', trusted: ['old'] }
  }

  get target(): ClientTarget {
    return { hosts: [...this.addresses.values()].join(','), access: this.access }
  }

  /** The addresses of the servers that the plan has not stopped. */
  reachable(): ReadonlyMap<number, string> {
    return new Map([...this.addresses].filter(([id]) => this.#ensemble.ids.includes(id)))
  }

  /** @param servers give the ports @param goal the servers for which the clients get a certificate, if those ask for one */
  async configure(setup: ClientSetup, servers: readonly TestServer[], goal: readonly TestServer[]): Promise<void> {
    const { before, after, script } = this.#change
    const profile = profileClients(before.plan)
    const usesTls = setup.usesTls || profile.tls !== 'none'
    const logsIn = setup.logsIn || profile.auth !== 'none'
    const schemes = [before, after].map(({ plan }) => plan.clients.auth)
    const hasDigest = logsIn && schemes.includes('digest')
    const hasSasl =
      logsIn && (!hasDigest || schemes.includes('sasl')) && servers.every(({ logins }) => logins !== 'nobody')
    const issuer = [...servers, ...goal].some(asksForCertificate) ? setup.issuer : null
    this.setup = { ...setup, usesTls }
    const own = servers.filter(({ id }) => setup.ids.includes(id))
    this.addresses = new Map(own.map((server) => [server.id, `${LOOPBACK}:${this.#portOf(server, usesTls)}`]))
    this.access = {
      tls: usesTls ? { client: await this.#ensemble.keys.clientOf(issuer, setup.trusted), files: null } : null,
      digest: this.#ensemble.digest ?? (hasDigest ? this.#digest : null),
      sasl: hasSasl ? this.#ensemble.users.login : null,
      hasOpenAcls: actionsOf(script).some(
        (action) => action.kind === 'move-clients' && action.clients.logsIn !== script.clients.logsIn,
      ),
    }
  }

  /** A running server as the clients would reach it, also if they do not know it. */
  addressOf(id: number): ServerAddress {
    return { id, host: LOOPBACK, clientPort: this.#portOf(this.#ensemble.serverOf(id).setup, this.setup.usesTls) }
  }

  /** The way of a client that has everything that this server can ask for. @param usesTls if the server has both ports */
  async fullTarget(server: TestServer, usesTls: boolean): Promise<ClientTarget> {
    const { keys, users, digest } = this.#ensemble
    const stores = usesTls || server.plainPort === null ? server.stores.ssl : null
    // Apache accepts the users of its JAAS file also without the provider.
    const hasLogin = server.logins === 'clients' || (server.logins === 'servers' && server.plan.apache !== null)
    const access = {
      tls: stores && { client: await keys.clientOf(stores.trusted[0] ?? null, [stores.issuer]), files: null },
      digest: digest ?? (server.plan.clients.auth === 'digest' ? this.#digest : this.access.digest),
      sasl: hasLogin ? users.login : null,
    }
    return { hosts: `${LOOPBACK}:${this.#portOf(server, stores !== null)}`, access }
  }

  /** @returns a clause that starts with a comma; empty if the configuration does not explain it */
  whyCutOff(id: number): string {
    const { setup: server } = this.#ensemble.serverOf(id)
    const { tls, sasl, digest } = this.access
    const { ssl } = server.stores
    if (tls === null && server.plainPort === null) return ', because it requires TLS'
    if (tls !== null && ssl === null) return ', because it does not accept TLS'
    if (this.addresses.get(id) !== `${LOOPBACK}:${this.addressOf(id).clientPort}`)
      return ', because it does not listen on their port'
    if (tls?.client.identity === null && asksForCertificate(server)) return ', because it requires a client certificate'
    if (
      tls !== null &&
      ssl !== null &&
      !(this.setup.trusted.includes(ssl.issuer) && ssl.trusted.includes(this.setup.issuer))
    )
      return ', because one side does not trust the certificate of the other'
    return sasl === null && digest === null && server.plan.clients.auth !== 'none'
      ? ', because it requires a login'
      : ''
  }

  #portOf({ id, plainPort, securePort }: TestServer, usesTls: boolean): number {
    return this.#ensemble.ports.client(id, (usesTls ? securePort : null) ?? plainPort ?? securePort ?? '')
  }
}

function asksForCertificate({ plan, stores }: TestServer): boolean {
  return (
    stores.ssl !== null && !['none', 'want'].includes(settingsOf(plan).written('ssl.clientAuth')?.toLowerCase() ?? '')
  )
}
