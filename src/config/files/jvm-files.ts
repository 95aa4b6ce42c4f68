/** The shell files beside a zoo.cfg, from which the start script takes the options of the JVM. */
import { readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

import type { TextFile } from '../deployment/deployment.ts'
import { jvmOptionsOf, shellFor } from '../deployment/jvm-options.ts'
import type { JvmOptions } from '../deployment/jvm-options.ts'
import { decodedText } from '../formats/configuration-format.ts'
import { DEBIAN, ZK_SERVER } from '../formats/start-script.ts'

/** In the order in which zkEnv.sh reads them. */
const JVM_FILES = ['zookeeper-env.sh', 'java.env']
const DEBIAN_FILE = 'environment'

/** @returns null if the folder of the zoo.cfg has no such file */
export function jvmBeside(file: string): JvmOptions | null {
  const beside = (name: string): TextFile | null => shellFile(join(dirname(file), basename(name)))
  const upstream = JVM_FILES.flatMap((name) => beside(name) ?? [])
  const debian = beside(DEBIAN_FILE)
  // Only the package's own file names the main class, and its scripts read no other file.
  const isDebian = debian !== null && (upstream.length === 0 || /^ZOOMAIN=/m.test(debian.text))
  const [script, files] = isDebian ? [DEBIAN, [debian]] : [ZK_SERVER, upstream]
  const last = files.at(-1)
  if (last === undefined) return null
  const shell = shellFor(script, beside)
  for (const each of files) shell.read(each)
  return jvmOptionsOf(last.file, script, shell)
}

function shellFile(file: string): TextFile | null {
  try {
    return { file, text: decodedText(readFileSync(file, 'latin1')) }
  } catch {
    return null
  }
}
