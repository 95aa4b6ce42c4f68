/** The HTTP API of Prometheus. No error of this file has a password or a token. */
import { unescape } from 'node:querystring'
import { setTimeout as sleep } from 'node:timers/promises'
import { ZktuneError, type ErrorCode } from '../../../base/kernel/errors.ts'
import { hasAmbiguousHost, HIDDEN, looksSecret, publicInput } from '../../../base/kernel/secret.ts'
import { jsonRecordIn } from '../../../base/kernel/shape.ts'
import { commandLine } from '../../../base/text/command-line.ts'
import { isLabels, joinedSeries, seriesIn, shortLine, warningsIn, type Labels, type Series } from './series.ts'

/** In whole seconds since 1970, with both ends. */
export interface Range {
  readonly start: number
  readonly end: number
}

export interface ApiOptions {
  readonly environment: Readonly<Record<string, string | undefined>>
  readonly signal: AbortSignal
}

const TOKEN = 'ZKTUNE_PROMETHEUS_TOKEN'
const LOGIN = 'ZKTUNE_PROMETHEUS_LOGIN'
const TENANT = 'ZKTUNE_PROMETHEUS_TENANT'
/** Prometheus refuses more than 11,000. */
const STEPS_MAX = 10_000
const STEPS_MIN = 16
/** A hundredth of the default of --query.max-samples. */
const SAMPLES_MAX = 500_000
/** Prometheus ends a query after two minutes. */
const TIMEOUT_MS = 130_000
const ANSWER_BYTES_MAX = 2 ** 28
/** A rate limit, a restart, or a proxy during a restart. */
const RETRIED_STATUSES = [429, 502, 503, 504]
/** For one request. The waits double, unless the server names them. */
const RETRIES_MAX = 4
const FIRST_WAIT_MS = 500
/** For all requests together. */
const WAIT_MS_MAX = 120_000
const TOO_LARGE = /too many samples|exceed|timed out/i
/** People copy the address from a browser or from curl. */
const PAGE = /\/(?:graph|query|targets|alerts|api\/v1(?:\/query(?:_range)?)?)\/?$/
/** The state of the page in a browser, such as `g0.expr`. */
const PAGE_PARAMETER = /^g\d+\./
const SECRET_LENGTH_MIN = 6
const SHORTER = 'Append a selector or a shorter period to the URL, such as [2d].'

interface Answer {
  readonly status: number
  /** Empty unless it is JSON. */
  readonly body: Readonly<Record<string, unknown>>
  readonly retryAfter: string | null
}

class QueryTooLarge extends ZktuneError {}

export class PrometheusApi {
  /** The warnings of Prometheus, such as that a store has not answered. */
  readonly warnings = new Set<string>()
  readonly #url: URL
  readonly #where: string
  readonly #headers: Record<string, string> = {}
  readonly #secrets: readonly string[]
  readonly #signal: AbortSignal
  #samplesMax = SAMPLES_MAX
  #waitedMs = 0

  /** @throws ZktuneError BadConfigValue, UsageConflict */
  constructor(location: string, { environment, signal }: ApiOptions) {
    this.#where = publicInput(location)
    this.#signal = signal
    if (hasAmbiguousHost(location) || this.#where.includes('@')) {
      const what = 'the host of the URL is ambiguous, because its last @ can end a login or belong to a path or query'
      const mend = `Write an @ after the host as %40. Put a login into ${LOGIN}, as user:password.`
      throw new ZktuneError('BadConfigValue', { where: '--from', what, mend })
    }
    // People do not escape the characters of a password.
    const [, scheme = '', typed, rest = ''] = /^(\w+:\/+)(?:(.*)@)?(.*)$/s.exec(location) ?? []
    if (!URL.canParse(scheme + rest) || /^[^?]*[{}]/.test(rest))
      throw this.#error(
        'BadConfigValue',
        'this is not a valid URL',
        `Write 'http://prometheus:9090{job="zookeeper"}[14d]'.`,
      )
    this.#url = new URL(scheme + rest)
    if (/\/(?:metrics\/?|commands(?:\/\w*)?)$/.test(this.#url.pathname)) throw this.#noPrometheus('UsageConflict', '')
    const login = typed === undefined ? (environment[LOGIN] ?? '') : unescape(typed)
    const basic = login === '' ? '' : Buffer.from(login.includes(':') ? login : `${login}:`).toString('base64')
    const token = (environment[TOKEN] ?? '').trim().replace(/^Bearer /, '')
    if (basic !== '' || token !== '')
      this.#headers['authorization'] = basic === '' ? `Bearer ${token}` : `Basic ${basic}`
    if (environment[TENANT]) this.#headers['x-scope-orgid'] = environment[TENANT]
    if (Object.values(this.#headers).some((value) => /[^ -~]/.test(value)))
      throw this.#error('BadConfigValue', `${TOKEN} or ${TENANT} is not one line of ASCII`, 'Correct the variable.')
    this.#secrets = [basic, token, login.replace(/^[^:]*:/, ''), ...secretParameters(this.#url)].filter(Boolean)
  }

  /** The labels of all series that match. */
  async labels(selector: string, { start, end }: Range): Promise<readonly Labels[]> {
    const data = await this.#get('series', { 'match[]': selector, start, end })
    if (!Array.isArray(data) || !data.every(isLabels)) throw this.#noPrometheus('CannotConnect', '')
    return data
  }

  /** Asks for one part of the range after the other, and for smaller parts after a refusal. The last step is at the end. */
  async series(query: string, range: Range, step: number, seriesCount: number): Promise<readonly Series[]> {
    const parts: (readonly Series[])[] = []
    let start = range.end - step * Math.floor((range.end - range.start) / step)
    while (start <= range.end) {
      const allowed = Math.max(STEPS_MIN, Math.floor(this.#samplesMax / seriesCount))
      const steps = Math.min(STEPS_MAX, allowed, (range.end - start) / step + 1)
      try {
        // For its cache, VictoriaMetrics moves the steps back to multiples of their length, which loses the newest samples.
        const parameters = { query, start, end: start + (steps - 1) * step, step, nocache: 1 }
        const part = seriesIn(await this.#get('query_range', parameters))
        if (part === null) throw this.#noPrometheus('CannotConnect', '')
        parts.push(part)
        start += steps * step
      } catch (error) {
        if (!(error instanceof QueryTooLarge) || steps <= STEPS_MIN) throw error
        this.#samplesMax = (steps * seriesCount) / 2
      }
    }
    return joinedSeries(parts.flat())
  }

  async #get(endpoint: string, parameters: Readonly<Record<string, string | number>>): Promise<unknown> {
    const url = new URL(this.#url)
    url.pathname = `${url.pathname.replace(PAGE, '').replace(/\/+$/, '')}/api/v1/${endpoint}`
    for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, String(value))
    const { status, body } = await this.#retried(url)
    const { status: outcome, data, error } = body
    if (outcome !== 'success') throw this.#refusal(status, typeof error === 'string' ? error : null)
    for (const warning of warningsIn(body)) this.warnings.add(this.#quoted(warning))
    return data
  }

  async #retried(url: URL): Promise<Answer> {
    for (let retries = 0; ; retries++) {
      const startMs = performance.now()
      const answer = await this.#answerOf(url)
      const { status, body, retryAfter } = answer
      const message = typeof body['error'] === 'string' ? `: ${this.#quoted(body['error'])}` : ''
      // Prometheus also answers 503 to a query that takes too long, which needs smaller parts.
      if (!RETRIED_STATUSES.includes(status) || (status !== 429 && TOO_LARGE.test(message))) return answer
      const waitMs = askedWaitMs(retryAfter) ?? FIRST_WAIT_MS * 2 ** retries
      this.#waitedMs += performance.now() - startMs + waitMs
      if (retries === RETRIES_MAX || this.#waitedMs > WAIT_MS_MAX)
        throw this.#error('CannotConnect', `Prometheus is not available (HTTP ${status})${message}`, 'Try again later.')
      await sleep(waitMs, undefined, { signal: this.#signal }).catch(() => this.#signal.throwIfAborted())
    }
  }

  async #answerOf(url: URL): Promise<Answer> {
    const timeout = AbortSignal.timeout(TIMEOUT_MS)
    try {
      const signal = AbortSignal.any([this.#signal, timeout])
      // A redirect could take the login to another host.
      const { status, headers, body } = await fetch(url, { headers: this.#headers, redirect: 'manual', signal })
      const chunks: Uint8Array[] = []
      let sizeBytes = 0
      for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
        chunks.push(chunk)
        sizeBytes += chunk.length
        if (sizeBytes > ANSWER_BYTES_MAX) throw this.#error('CannotConnect', 'the answer is too large', SHORTER)
      }
      return {
        status,
        body: jsonRecordIn(Buffer.concat(chunks).toString()) ?? {},
        retryAfter: headers.get('retry-after'),
      }
    } catch (error) {
      this.#signal.throwIfAborted()
      if (error instanceof ZktuneError || !(error instanceof Error)) throw error
      if (timeout.aborted) throw this.#error('Timeout', `no answer within ${TIMEOUT_MS / 1_000} s`, SHORTER)
      const cause: NodeJS.ErrnoException = error.cause instanceof Error ? error.cause : error
      const why = this.#quoted(cause.message || (cause.code ?? error.message))
      const mend = /certificate/i.test(why)
        ? 'Check the host name, and specify the file of your CA in NODE_EXTRA_CA_CERTS.'
        : 'Check the URL. For a ZooKeeper server, write host:port without http://.'
      throw this.#error('CannotConnect', `Prometheus does not answer: ${why}`, mend)
    }
  }

  #refusal(status: number, message: string | null): ZktuneError {
    if (status === 401 || status === 403) {
      const what = `Prometheus ${'authorization' in this.#headers ? 'refuses the' : 'requires a'} login (HTTP ${status})`
      return this.#error(
        'CannotConnect',
        what,
        `Set ${TOKEN}, or set ${LOGIN} to user:password. ${TENANT} names a tenant.`,
      )
    }
    if (status >= 300 && status < 400)
      return this.#error('CannotConnect', `the server redirects (HTTP ${status})`, 'Use the final URL of Prometheus.')
    if (message === null && status >= 500)
      return this.#error('CannotConnect', `Prometheus is not available (HTTP ${status})`, 'Try again later.')
    if (message === null) return this.#noPrometheus('CannotConnect', ` (HTTP ${status})`)
    const Refusal = TOO_LARGE.test(message) ? QueryTooLarge : ZktuneError
    const what = `Prometheus refuses a query: ${this.#quoted(message)}`
    return new Refusal('CannotConnect', { where: this.#where, what, mend: SHORTER })
  }

  #noPrometheus(code: ErrorCode, detail: string): ZktuneError {
    const piped = `${commandLine('curl -s', [this.#where])} | zktune … --from -`
    const mend = `Specify Prometheus, with its path prefix. For one ZooKeeper server, use host:port of the client port, or: ${piped}`
    return this.#error(code, `this URL has no query API of Prometheus${detail}`, mend)
  }

  /** A proxy can repeat the request in its message. */
  #quoted(text: string): string {
    const hidden = this.#secrets.reduce((rest, secret) => rest.replaceAll(secret, HIDDEN), text)
    return shortLine(hidden)
  }

  #error(code: ErrorCode, what: string, mend: string): ZktuneError {
    return new ZktuneError(code, { where: this.#where, what, mend })
  }
}

/** Each value as typed and as sent. Hiding a short value such as `1` would damage the numbers in a message. */
function secretParameters({ searchParams }: URL): readonly string[] {
  return [...searchParams]
    .filter(([name, value]) => looksSecret(name) || (value.length >= SECRET_LENGTH_MIN && !PAGE_PARAMETER.test(name)))
    .flatMap(([, value]) => [value, new URLSearchParams({ '': value }).toString().slice('='.length)])
}

/** @param retryAfter seconds or a date. @returns null for any other text */
function askedWaitMs(retryAfter: string | null): number | null {
  if (retryAfter === null) return null
  const ms = /^[\d.]+$/.test(retryAfter) ? 1_000 * Number(retryAfter) : Date.parse(retryAfter) - Date.now()
  return ms >= 0 ? ms : null
}
