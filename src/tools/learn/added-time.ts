import { connect } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { tlsConnectOptions } from '../../base/io/tls-context.ts'
import type { TlsClientOptions } from '../../base/kernel/ports.ts'
import { median } from '../../base/stats/quantile.ts'
import type { Address } from './forwarding-proxy.ts'

const QUESTIONS = 21
const ANSWER_TIMEOUT_MS = 2_000

/**
 * Asks a server alternately directly and through the proxy. Any answer counts, also that the word is not allowed.
 *
 * @param tls of the server; the proxy is asked without TLS
 * @returns the time that the proxy adds, in milliseconds; null without an answer
 */
export async function addedTime(proxy: Address, server: Address, tls: TlsClientOptions | null): Promise<number | null> {
  const differences: number[] = []
  for (let question = 0; question < QUESTIONS; question++) {
    const [direct, proxied] = [await answerMs(server, tls), await answerMs(proxy, null)]
    if (direct === null || proxied === null) return null
    differences.push(proxied - direct)
  }
  return Math.max(0, median(differences))
}

/** @returns null without an answer */
function answerMs(to: Address, tls: TlsClientOptions | null): Promise<number | null> {
  return new Promise((resolve) => {
    const startMs = performance.now()
    const socket = tls === null ? connect(to) : connectTls({ ...to, ...tlsConnectOptions(tls, to.host) })
    socket.once(tls === null ? 'connect' : 'secureConnect', () => socket.write('ruok'))
    socket.setTimeout(ANSWER_TIMEOUT_MS, () => socket.destroy())
    socket.once('data', () => {
      resolve(performance.now() - startMs)
      socket.destroy()
    })
    socket.on('error', () => undefined) // 'close' follows
    socket.once('close', () => resolve(null))
  })
}
