import { ZktuneError } from '../../base/kernel/errors.ts'
import type { Clock } from '../../base/kernel/ports.ts'
import { WireError } from '../wire/wire-error.ts'
import type { ClientState } from './client-session.ts'
import { ZooKeeperError } from './zookeeper-error.ts'

interface ConnectWaiter {
  readonly lastFailure: () => string | null
  readonly resolve: () => void
  readonly reject: (error: Error) => void
}

/** Promises that wait until the session is connected or has ended. */
export class StateWaiters {
  readonly #clock: Clock
  #state: ClientState
  #connectWaiters: ConnectWaiter[] = []
  #overWaiters: (() => void)[] = []

  constructor(clock: Clock, state: ClientState) {
    this.#clock = clock
    this.#state = state
  }

  onState(state: ClientState): void {
    this.#state = state
    if (isOver(state)) for (const resolve of this.#overWaiters.splice(0)) resolve()
    if (state !== 'connecting') for (const waiter of [...this.#connectWaiters]) answer(waiter, state)
  }

  /**
   * @param signal null when the caller cannot cancel
   * @param facts called after a failure: the connect string, and how the latest attempt failed
   */
  connected(
    timeoutMs: number,
    signal: AbortSignal | null,
    facts: () => { readonly where: string; readonly lastFailure: string | null },
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      const settle = (answerWaiter: () => void): void => {
        this.#connectWaiters = this.#connectWaiters.filter((other) => other !== waiter)
        timer.cancel()
        signal?.removeEventListener('abort', onAbort)
        answerWaiter()
      }
      const waiter: ConnectWaiter = {
        lastFailure: () => facts().lastFailure,
        resolve: () => settle(resolve),
        reject: (error) => settle(() => reject(error)),
      }
      const onAbort = (): void => waiter.reject(signal?.reason as Error)
      const timer = this.#clock.setTimer(timeoutMs, () => waiter.reject(cannotConnect(timeoutMs, facts())))
      this.#connectWaiters.push(waiter)
      signal?.addEventListener('abort', onAbort, { once: true })
      if (signal?.aborted === true) onAbort()
      else if (this.#state !== 'connecting') answer(waiter, this.#state)
    })
  }

  /** Never rejects. */
  over(): Promise<void> {
    if (isOver(this.#state)) return Promise.resolve()
    return new Promise((resolve) => this.#overWaiters.push(resolve))
  }
}

function answer(waiter: ConnectWaiter, state: ClientState): void {
  if (state === 'connected' || state === 'connectedReadOnly') {
    waiter.resolve()
    return
  }
  const isRejected = state === 'authFailed'
  const reason = (isRejected ? waiter.lastFailure() : null) ?? `the client is ${state}`
  const code = isRejected ? WireError.authFailed : WireError.sessionExpired
  waiter.reject(new ZooKeeperError(code, 'createSession', null, reason))
}

function isOver(state: ClientState): boolean {
  return state === 'closed' || state === 'expired' || state === 'authFailed'
}

function cannotConnect(
  timeoutMs: number,
  facts: { readonly where: string; readonly lastFailure: string | null },
): ZktuneError {
  const last = facts.lastFailure === null ? '' : ` (last error: ${facts.lastFailure})`
  return new ZktuneError('CannotConnect', {
    where: facts.where,
    what: `no server accepted the session within ${timeoutMs} ms${last}`,
    mend: 'Check host and port, and that the servers are running.',
  })
}
