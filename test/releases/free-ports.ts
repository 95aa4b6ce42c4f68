import { randomInt } from 'node:crypto'
import { lstatSync, mkdirSync, readlinkSync, rmSync, symlinkSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** Below the ports that ensembles choose from, and above those of kazoo's test suite. */
const LOWEST_PORT = 11_500
const HIGHEST_PORT = 14_999
/** Longer than any test. A port is then free for the next one. */
const TAKEN_MS = 15 * 60_000
/** A file with many starts would use up the range, so a process gives back its oldest ports beyond this number. */
const HELD_MAX = 800
const ATTEMPTS_MAX = 100_000
/** A link from each port that a test has taken to the pid of that test, because test suites run side by side. */
const TAKEN = join(tmpdir(), 'ports-of-zktune-tests')

const held: number[] = []

/** Returns different free ports of 127.0.0.1 that no other test gets. */
export async function freePorts(count: number): Promise<readonly number[]> {
  mkdirSync(TAKEN, { recursive: true })
  const ports: number[] = []
  for (let attempt = 0; ports.length < count; attempt++) {
    if (attempt === ATTEMPTS_MAX) throw new Error(`running tests have taken all ports, see ${TAKEN}`)
    const port = randomInt(LOWEST_PORT, HIGHEST_PORT + 1)
    if (take(port) && (await isFree(port))) ports.push(port)
  }
  held.push(...ports)
  for (const port of held.splice(0, Math.max(0, held.length - HELD_MAX)))
    rmSync(join(TAKEN, String(port)), { force: true })
  return ports
}

/** @returns false if another test has the port */
function take(port: number): boolean {
  const path = join(TAKEN, String(port))
  try {
    const link = lstatSync(path, { throwIfNoEntry: false })
    if (link !== undefined && (Date.now() - link.mtimeMs > TAKEN_MS || !isRunning(Number(readlinkSync(path)))))
      rmSync(path)
    symlinkSync(String(process.pid), path)
    return true
  } catch {
    return false
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer()
    server.once('error', () => resolve(false))
    server.listen({ host: '127.0.0.1', port, exclusive: true }, () => server.close(() => resolve(true)))
  })
}
