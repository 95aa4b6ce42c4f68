/** `java.env` against bash with Apache's start scripts, and JVM options against Java. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Prng } from '../../../src/base/kernel/prng.ts'
import { bytesOf } from '../../../src/base/kernel/quantity.ts'
import { Secret } from '../../../src/base/kernel/secret.ts'
import { javasAccepting } from '../../../src/config/catalogue/java-options.ts'
import { optionName, readJvmOptions } from '../../../src/config/deployment/jvm-options.ts'
import { jvmBeside } from '../../../src/files/jvm-files.ts'
import { UserFiles } from '../../../src/files/user-files.ts'
import { ALL_KNOWN } from '../../../src/config/catalogue/knowledge.ts'
import { stopsServer } from '../../../src/advice/lint/harm.ts'
import { lint } from '../../../src/advice/lint/lint.ts'
import { outputsIn, several, UNKNOWN, type Format } from './agreement.ts'

const OPTIONS = [
  '-Xmx2g',
  '-Xmx512m',
  '-Xms256m',
  '-Djute.maxbuffer=8388608',
  '-Djute.maxbuffer=4194304',
  '-XX:+UseG1GC',
]
const NAMES = [...new Set(OPTIONS.map(optionName))]
const VARIABLES = ['JVMFLAGS', 'SERVER_JVMFLAGS', 'SERVER_JVMFLAGS', 'EXTRA', 'JAVA_OPTS', 'CLIENT_JVMFLAGS']

function shellLine(prng: Prng): string {
  const name = prng.pick(VARIABLES)
  const references = [`$${name}`, `\${${name}}`, '$EXTRA', '${EXTRA:--Xmx3g}', '-Xmx${HEAP}m', '-Xmx${HEAP:-700}m']
  const words = several(prng, 1, 3, () => prng.pick(prng.chance(0.3) ? references : OPTIONS))
  const quote = prng.pick(['"', '"', '"', "'", ''])
  const value = quote + words.join(prng.chance(0.15) ? ' \\\n  ' : ' ') + quote
  const line = `${prng.pick(['', 'export ', 'export '])}${name}${prng.chance(0.1) ? prng.pick(['+=', ' = ']) : '='}${value}`
  if (prng.chance(0.7)) return line + prng.pick(['', '', ' # note', ';'])
  return prng.pick([
    `# ${line.replaceAll('\n', '')}`,
    `if [ -z "$${name}" ]; then\n  ${line}\nfi`,
    `[ -f /nowhere ] && ${line}`,
    `set_flags() {\n  ${line}\n}`,
    `unset ${name}`,
    'HEAP=3072',
    `export HEAP=1536 ${name}="-Xmx\${HEAP:-700}m"`,
    'HEAP=$((2 * 1024))',
    `export ZK_SERVER_HEAP=${prng.pick(['2048', '"$HEAP"', ''])}`,
    '#!/usr/bin/env bash',
  ])
}

export const JAVA_ENV_FILES: Format = {
  name: 'java.env',
  generate(prng) {
    const script = (): string => {
      const text = `${several(prng, 1, 4, () => shellLine(prng)).join('\n')}\n`
      return (prng.chance(0.05) ? '\ufeff' : '') + (prng.chance(0.15) ? text.replaceAll('\n', '\r\n') : text)
    }
    const first = prng.chance(0.3) ? { 'zookeeper-env.sh': script() } : {}
    return { 'zoo.cfg': 'dataDir=data\nclientPort=2181\n', ...first, 'java.env': script() }
  },
  real(folders) {
    const script = join(execFileSync('test/releases/source', { encoding: 'utf8' }).trim(), 'bin/zkServer.sh')
    // This Java prints its command line.
    const home = join(dirname(folders[0] ?? ''), 'java')
    mkdirSync(join(home, 'bin'), { recursive: true })
    writeFileSync(join(home, 'bin/java'), '#!/bin/sh\nprintf "%s\\n" "$@"\n', { mode: 0o755 })
    const command = `ZOO_LOG_DIR="$PWD" bash '${script}' --config "$PWD" start-foreground`
    return outputsIn(folders, command, { PATH: process.env['PATH'], JAVA_HOME: home }).map((output) => {
      const words = output?.split('\n') ?? []
      if (!words.some((word) => word.endsWith('QuorumPeerMain'))) return null
      const last = (name: string): string | undefined => words.findLast((word) => optionName(word) === name)
      const heapBytes = bytesOf(last('-Xmx')?.slice('-Xmx'.length) ?? '', 'java')
      return { ...Object.fromEntries(NAMES.map((name) => [name, last(name)])), heapBytes }
    })
  },
  own(folder) {
    const jvm = jvmBeside(join(folder, 'zoo.cfg'), new UserFiles())
    const factOf = (name: string): unknown => {
      const isOf = ({ text }: { text: { reveal(): string } }): boolean => optionName(text.reveal()) === name
      const known = jvm?.effective.find(isOf)
      // As lint does, it takes a property for certain although other options are unknown.
      if (known !== undefined && name.startsWith('-D')) return known.text.reveal()
      if (jvm?.others !== null || (known === undefined && jvm.unknown.some(isOf))) return UNKNOWN
      return known?.text.reveal()
    }
    const heapBytes = jvm?.heap.kind === 'known' ? jvm.heap.bytes : UNKNOWN
    return { ...Object.fromEntries(NAMES.map((name) => [name, factOf(name)])), heapBytes }
  },
}

const ZOO_CFG = new Secret('dataDir=/srv/zookeeper\nclientPort=2181\n')
const HEAPS = [
  '-Xmx64m',
  '-Xmx128M',
  '-Xmx1g',
  '-Xmx262144k',
  '-Xmx134217728',
  '-XX:MaxHeapSize=96m',
  '-Xms32m',
  '-Xms128m',
]
const COLLECTORS = ['-XX:+UseG1GC', '-XX:+UseSerialGC', '-XX:+UseParallelGC', '-XX:-UseG1GC', '-XX:+UseConcMarkSweepGC']
const MISTAKES = [
  '-Xmx1gb',
  '-Xmx1.5g',
  '-xmx1g',
  '-Xmx=1g',
  '-Xmx512',
  '\u2013Xmx1g',
  'Xmx1g',
  '--Xmx1g',
  '-XX:UseG1GC',
  '-xx:+UseG1GC',
  '-XX:+MaxGCPauseMillis=20',
  '-Xmx1Gi',
  'None',
  '#',
  '-',
  '-XX:OnError=kill -9',
]
const OTHERS = [
  '-XX:MaxGCPauseMillis=20 -Djute.maxbuffer=8388608 -server -XX:+PrintGCDetails -verbose:gc -XX:+ExitOnOutOfMemoryError',
  '-XX:+PrintGCDateStamps -XX:+PrintGCTimeStamps -XX:+UseGCLogFileRotation -XX:+PrintTenuringDistribution -XX:+PrintHeapAtGC',
  '-XX:+PrintGCApplicationStoppedTime -XX:+PrintGCApplicationConcurrentTime -XX:NumberOfGCLogFiles=5 -XX:GCLogFileSize=10M -d64',
  '-XX:+UseCMSInitiatingOccupancyOnly -XX:+CMSParallelRemarkEnabled -XX:+CMSClassUnloadingEnabled -XX:+CMSScavengeBeforeRemark',
  '-XX:CMSInitiatingOccupancyFraction=70 -XX:MaxPermSize=128m -XX:PermSize=64m -XX:+AggressiveOpts -XX:-UseBiasedLocking',
  '-Xlog:gc:file=gc.log --add-opens=java.base/java.lang=ALL-UNNAMED -XX:+ZGenerational -XX:-UseParNewGC -XX:-UseParallelOldGC',
].flatMap((line) => line.split(' '))

/** @param program the `java` of this release */
export function jvmOptions(release: number, program: string): Format {
  return {
    name: `options of Java ${release}`,
    generate(prng) {
      const words = [prng.pick(HEAPS), ...several(prng, 0, 2, () => prng.pick([...HEAPS, ...COLLECTORS]))]
      if (prng.chance(0.5)) words.push(prng.pick(OTHERS))
      if (prng.chance(0.2)) words.push(prng.pick(MISTAKES))
      const options = prng.shuffle(words).join(' ')
      const end = prng.chance(0.08) ? '\r\n' : '\n'
      return { options: options + end, 'java.env': `JVMFLAGS="${options}"${end}` }
    },
    real(folders) {
      // As zkServer.sh starts it.
      const command = `read -r options <options; '${program}' -Xmx1000m $options -XX:+PrintFlagsFinal -version`
      return outputsIn(folders, command, { PATH: process.env['PATH'] }).map((output) => {
        if (output === null) return { starts: false }
        return {
          starts: true,
          heapBytes: Number(/ MaxHeapSize +:?= (\d+)/.exec(output)?.[1]),
          collector: / Use(G1|Serial|Parallel|ConcMarkSweep)GC +:?= true/.exec(output)?.[1],
        }
      })
    },
    own(_, files) {
      const jvm = readJvmOptions('java.env', files['java.env'] ?? '')
      const { faults, options, heap, collector } = jvm
      const isRefused = lint([{ file: 'zoo.cfg', knowledge: ALL_KNOWN, text: ZOO_CFG, jvm }]).some(stopsServer)
      const lacksOption = options.some(({ shown }) => javasAccepting(shown)?.includes(release) === false)
      if (isRefused || (lacksOption && faults.length === 0)) return { starts: false }
      // Lint warns, and does not say whether Java starts.
      if (faults.length > 0) return { starts: UNKNOWN, heapBytes: UNKNOWN, collector: UNKNOWN }
      // Without its default collector, Java may have none.
      const isDefaultOff = collector.kind === 'default' && options.some(({ shown }) => shown.startsWith('-XX:-Use'))
      return {
        starts: isDefaultOff ? UNKNOWN : true,
        heapBytes: heap.kind === 'known' && !isDefaultOff ? heap.bytes : UNKNOWN,
        collector: collector.kind === 'known' ? collector.name : UNKNOWN,
      }
    },
  }
}

/** The `java` of a release of OpenJDK, from conda-forge. */
export function javaOf(release: number): string {
  return join(execFileSync('test/releases/conda', [`openjdk=${release}`], { encoding: 'utf8' }).trim(), 'bin/java')
}
