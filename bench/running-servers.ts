/** Servers of `zktune up`, for the load generator in C. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Readable } from 'node:stream'
import { MAIN } from './bench-run.ts'

/** The default workload of zktune. */
export const MIXED = { sessions: 16, get: 50, set: 50, valueBytes: 1_024, keys: 1_000, ratePerSecond: null }

/** @param work gets their connect string */
export async function withServers<T>(flags: readonly string[], work: (hosts: string) => Promise<T>): Promise<T> {
  const servers = spawn(process.execPath, [MAIN, 'up', '--json', ...flags], { stdio: ['ignore', 'pipe', 'inherit'] })
  const ended = once(servers, 'exit')
  try {
    return await work(await hostsIn(servers.stdout))
  } finally {
    servers.kill('SIGINT')
    await ended
  }
}

async function hostsIn(output: Readable): Promise<string> {
  let text = ''
  for await (const chunk of output.iterator({ destroyOnReturn: false })) {
    text += String(chunk)
    const hosts = /"(?:hosts|connect\w*)": ?"([^"]+)"/.exec(text)?.[1]
    if (hosts !== undefined) return hosts
  }
  throw new Error('zktune up has ended without servers')
}
