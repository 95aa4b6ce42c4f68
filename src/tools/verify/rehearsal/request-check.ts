import { randomBytes } from 'node:crypto'
import { untilAborted, pause } from '../../../base/io/until-aborted.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import { adminPathOf } from '../../../harness/ensemble/closed-copy.ts'
import { askServer } from '../../../harness/ensemble/four-letter-word.ts'
import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { openClient, PATIENT_TIMEOUT_MS } from '../session-client.ts'
import { EXAMPLES, REQUESTS_ROOT, WrongAnswer, type RequestContext } from './client-requests.ts'
import { CLIENT_REQUESTS, REQUEST_NAMES, type ClientRequestName, type RequestName } from './request-names.ts'
import type { Scene } from './scene.ts'
import type { TestClients } from './test-clients.ts'
import type { TestEnsemble } from './test-servers.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

/** A busy machine can cost a connection, so a request counts as lost only if it also fails on its own, this often. */
const RETRIES = 2
const RETRY_MS = 200
const TIMEOUT_MS = 15_000
/** For the path and the headers, also between servers. */
const REQUEST_OVERHEAD_BYTES = 2_048
/** The servers keep their latest transactions on the heap. */
const LARGE_VALUE_MAX_BYTES = 8 * 2 ** 20
const REFUSED_WORD = /not in the whitelist|not currently serving/
const TAKEN_ADMIN_PORT = /Problem starting AdminServer[^]*Address already in use/

interface LostRequest {
  readonly name: RequestName
  /** The error, such as `addWatch: UNIMPLEMENTED`. */
  readonly why: string
}

/** Tries every kind of request on a server, and compares the outcome with that in the old deployment. */
export class RequestCheck {
  readonly #ensemble: TestEnsemble
  readonly #clients: TestClients
  readonly #signal: AbortSignal
  readonly #largeValue: Uint8Array
  readonly #adminPath: string
  /** By the id of the server. */
  readonly #working = new Map<number, readonly RequestName[]>()
  #pathCount = 0

  constructor({ ensemble, change, clients, patience }: Scene) {
    const { plan } = change.before
    const limitBytes = settingsOf(plan).number('jute.maxbuffer') || defaultNumber('jute.maxbuffer')
    this.#ensemble = ensemble
    this.#clients = clients
    this.#signal = patience.signal
    this.#largeValue = randomBytes(Math.max(0, Math.min(LARGE_VALUE_MAX_BYTES, limitBytes - REQUEST_OVERHEAD_BYTES)))
    this.#adminPath = `${adminPathOf(plan.settings, ensemble.digest)}/ruok`
  }

  /** The requests that work on at least one old server. */
  get working(): readonly RequestName[] {
    return REQUEST_NAMES.filter((name) => [...this.#working.values()].some((names) => names.includes(name)))
  }

  /** Finds out what works in the old deployment. @param skipped these are never sent */
  async learn(skipped: readonly string[]): Promise<void> {
    const ids = [...this.#clients.addresses.keys()]
    await this.#withSessions(ids[0] ?? 0, ({ client }) => untilAborted(client.create(REQUESTS_ROOT), this.#signal))
    const names = REQUEST_NAMES.filter((name) => !skipped.includes(name))
    for (const id of ids) {
      const lost = await this.#lostOf(id, names, 1)
      this.#working.set(
        id,
        names.filter((name) => !lost.some((each) => each.name === name)),
      )
    }
  }

  /** The requests that worked on this server in the old deployment, or else on any, and fail now. */
  lostOn(id: number): Promise<readonly LostRequest[]> {
    return this.#lostOf(id, this.#working.get(id) ?? this.working, RETRIES)
  }

  /** For a request that only the new deployment allows. */
  async works(id: number, name: RequestName): Promise<boolean> {
    return (await this.#lostOf(id, [name], RETRIES)).length === 0
  }

  async #lostOf(id: number, names: readonly RequestName[], retries: number): Promise<readonly LostRequest[]> {
    const requests = CLIENT_REQUESTS.filter((name) => names.includes(name))
    // Together they are quick. But a server closes the connection after some errors, and all requests fail with it.
    const outcomes = await this.#withSessions(id, (sessions) =>
      Promise.all(requests.map((name) => this.#failureOf(this.#send(name, sessions)))),
    )
    const open = names.filter((name) => outcomes[requests.findIndex((each) => each === name)] !== null)
    const lost: LostRequest[] = []
    for (const name of open) {
      let why = await this.#failureOf(this.#tryAlone(id, name))
      for (let count = 1; count < retries && why !== null; count++) {
        await pause(RETRY_MS, this.#signal)
        why = await this.#failureOf(this.#tryAlone(id, name))
      }
      if (why !== null) lost.push({ name, why })
    }
    return lost
  }

  async #tryAlone(id: number, name: RequestName): Promise<void> {
    const request = CLIENT_REQUESTS.find((each) => each === name)
    if (this.#signal.aborted) throw new WrongAnswer('interrupted')
    if (request !== undefined) {
      const why = await this.#withSessions(id, (sessions) => this.#failureOf(this.#send(request, sessions)))
      if (why !== null) throw new WrongAnswer(why)
    } else if (name === 'admin-server') await this.#askAdminServer(id)
    else await this.#askWord(id, name)
  }

  #send(name: ClientRequestName, sessions: Sessions): Promise<void> {
    return EXAMPLES[name]({
      ...sessions,
      path: `${REQUESTS_ROOT}/${name}-${++this.#pathCount}`,
      largeValue: this.#largeValue,
    })
  }

  async #askWord(id: number, word: string): Promise<void> {
    const { hostname: host, port } = new URL(`tcp://${this.#clients.addresses.get(id)}`)
    const answer = await askServer(
      { host, port: Number(port) },
      word,
      TIMEOUT_MS,
      this.#clients.access.tls?.client ?? null,
    )
    // A server closes the connection after a word that its release does not know.
    if (answer === '') throw new WrongAnswer('no answer')
    if (REFUSED_WORD.test(answer.slice(0, 100))) throw new WrongAnswer('not allowed')
  }

  async #askAdminServer(id: number): Promise<void> {
    const port = this.#ensemble.serverOf(id).adminPort
    if (port === null) throw new WrongAnswer('not running')
    const url = `http://127.0.0.1:${port}${this.#adminPath}`
    const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(() => null)
    await response?.body?.cancel()
    if (response?.ok === true) return
    // A member of an ensemble runs on without its AdminServer, and the port of a stopped server is free for any program.
    if (TAKEN_ADMIN_PORT.test(await this.#ensemble.logOf(id)))
      throw new WrongAnswer(`another program on this machine took port ${port}, so repeat the rehearsal`)
    throw new WrongAnswer(response === null ? 'no answer' : `status ${response.status}`)
  }

  async #withSessions<T>(id: number, work: (sessions: Sessions) => Promise<T>): Promise<T> {
    const own = this.#clients.addresses.get(id) ?? ''
    const opened: ZooKeeperClient[] = []
    const open = (hosts: string): ZooKeeperClient => {
      const client = openClient(hosts, this.#clients.access, PATIENT_TIMEOUT_MS, { hostOrder: 'given' })
      opened.push(client)
      return client
    }
    const other = [...this.#clients.reachable().values()].find((address) => address !== own) ?? own
    try {
      return await work({ client: open(own), openMoving: () => open(`${own},${other}`) })
    } finally {
      await Promise.all(opened.map((client) => client.close({ deadlineMs: 2_000 })))
    }
  }

  /** @returns null if the request works */
  async #failureOf(request: Promise<void>): Promise<string | null> {
    const done = new AbortController()
    const late = pause(2 * TIMEOUT_MS, AbortSignal.any([this.#signal, done.signal])).then(() => 'no answer')
    try {
      return await Promise.race([request.then(() => null), late])
    } catch (error) {
      if (error instanceof ZooKeeperError) return `${error.operation}: ${error.codeName}`
      if (error instanceof WrongAnswer) return error.message
      if (error instanceof ZktuneError) return 'no answer'
      throw error
    } finally {
      done.abort()
    }
  }
}

type Sessions = Pick<RequestContext, 'client' | 'openMoving'>
