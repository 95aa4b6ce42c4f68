/** An archive of the classes that a server loads (AppCDS). Tests start thousands of JVMs, and most of a start is loading. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { askServer } from '../../src/harness/ensemble/four-letter-word.ts'
import { freePorts } from './free-ports.ts'
import type { LiveApache } from './live-apache.ts'
import { cacheFolder } from './releases.ts'

/** @returns the file for `-XX:SharedArchiveFile`. The first call makes it in the cache of the tests. */
export async function sharedClassesOf(apache: LiveApache, javaVersion: string): Promise<string> {
  // Java ignores an archive after a change of its own version, or of one of these files.
  const versions = apache.classPath
    .split(delimiter)
    .map((path) => [path, statSync(path, { throwIfNoEntry: false })?.mtimeMs])
  const hash = createHash('sha256').update([javaVersion, ...versions].join())
  const file = join(cacheFolder(), `classes-${hash.digest('hex').slice(0, 12)}.jsa`)
  if (existsSync(file)) return file
  const folder = mkdtempSync(`${file}-`)
  try {
    const files = [
      `-XX:SharedClassListFile=${await listClasses(apache, folder)}`,
      `-XX:SharedArchiveFile=${folder}/made`,
    ]
    await promisify(execFile)(apache.java, ['-Xshare:dump', '-Xmx256m', ...files, '-cp', apache.classPath])
    renameSync(join(folder, 'made'), file)
    return file
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Runs the only member of an ensemble until it leads. @returns the file with its classes */
async function listClasses(apache: LiveApache, folder: string): Promise<string> {
  const [port = 0, quorum, election, admin] = await freePorts(4)
  const lines = [
    `tickTime=2000\ninitLimit=10\nsyncLimit=5\nstandaloneEnabled=false\ndataDir=${folder}`,
    `admin.serverAddress=127.0.0.1\nadmin.serverPort=${admin}`,
    `server.1=127.0.0.1:${quorum}:${election};127.0.0.1:${port}`,
  ]
  writeFileSync(join(folder, 'zoo.cfg'), lines.join('\n'))
  writeFileSync(join(folder, 'myid'), '1')
  const list = join(folder, 'classes')
  const server = apache.spawn(join(folder, 'zoo.cfg'), folder, {}, null, [`-XX:DumpLoadedClassList=${list}`])
  const closed = once(server, 'close')
  for (const stream of [server.stdout, server.stderr]) stream.resume()
  const endMs = Date.now() + 60_000
  const leads = async (): Promise<boolean> =>
    (await askServer({ host: '127.0.0.1', port }, 'srvr', 2_000)).includes('leader')
  while (server.exitCode === null && Date.now() < endMs && !(await leads().catch(() => false))) await sleep(200)
  server.kill('SIGKILL')
  await closed
  const text = readFileSync(list, 'utf8')
  writeFileSync(list, text.slice(0, text.lastIndexOf('\n') + 1))
  return list
}
