import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ProbeKind } from '../../../engine/process/server-probe.ts'
import { SERVER_PROBE_JAR } from './server-probe-jar.ts'
import { askJvm, jvmFailed, type AttachedJvm } from './jvm-attach.ts'

const JAR = 'server-probe.jar'
const ANSWER = 'server-probe.txt'

/**
 * See `ServerProcess.probe`.
 * @param folder the working directory of the JVM
 */
export function probeJvm(jvm: AttachedJvm, folder: string, kind: ProbeKind): Promise<number> {
  if (kind === 'live-heap') return liveHeapBytes(jvm)
  writeFileSync(join(folder, JAR), Buffer.from(SERVER_PROBE_JAR, 'base64'))
  return kind === 'snapshot' ? snapshotMs(jvm, folder) : askJvm(jvm, 'load', 'instrument', 'false', JAR).then(() => 0)
}

/** The sum of all reachable objects. Unlike the heap in use, it does not depend on how far a collector compacts. */
async function liveHeapBytes(jvm: AttachedJvm): Promise<number> {
  const total = /^Total\s+\d+\s+(\d+)/m.exec(await askJvm(jvm, 'inspectheap', '-live'))?.[1]
  if (total === undefined) throw jvmFailed(jvm, 'its JVM did not count the objects in its heap')
  return Number(total)
}

async function snapshotMs(jvm: AttachedJvm, folder: string): Promise<number> {
  const answer = join(folder, ANSWER)
  writeFileSync(answer, '')
  // The paths are relative, because one with `=` would break the argument.
  await askJvm(jvm, 'load', 'instrument', 'false', `${JAR}=${ANSWER}`)
  const durationMs = Number.parseFloat(readFileSync(answer, 'utf8'))
  rmSync(answer)
  if (Number.isNaN(durationMs)) throw jvmFailed(jvm, 'it did not write a snapshot')
  return durationMs
}
