/** Compose projects with `extends`, an override file, tags and files of variables, against `docker-compose config`. */
import { execFileSync } from 'node:child_process'
import { isAbsolute, join, relative } from 'node:path'
import type { Prng } from '../../../src/base/kernel/prng.ts'
import { composeContainers } from '../../../src/config/formats/compose.ts'
import { YamlNode } from '../../../src/config/formats/yaml-node.ts'
import { outputsIn, several, UNKNOWN, variableFacts, type Facts, type Format } from './agreement.ts'

const NAMES = ['ZOO_TICK_TIME', 'ZOO_INIT_LIMIT', 'JVMFLAGS', 'HEAP']
const VALUES = [
  '2000',
  '5',
  '-Xmx1g -Xms1g',
  'true',
  'a#b',
  '${HEAP}',
  '-Xmx${HEAP:-2g}',
  '$TICK',
  '${TICK-3000}',
  '$$HOME',
  '${HEAP:+set}',
]

function envFile(prng: Prng, names = NAMES): string {
  const line = (): string => {
    if (prng.chance(0.1)) return prng.pick(['', '# note', prng.pick(names)])
    const quote = prng.pick(['', '', '"', "'"])
    const value = prng.chance(0.1) ? prng.pick(['', 'C:\\zk\\data', '\\$HEAP', 'a\\"b']) : prng.pick(VALUES)
    const start = prng.pick(['', '', '', 'export ', '  ']) + prng.pick(names) + prng.pick(['=', '=', '=', ' = ', ': '])
    return start + quote + value + quote + prng.pick(['', '', '', ' # note', ' '])
  }
  return `${several(prng, 1, 3, line).join('\n')}\n`.replaceAll('\n', prng.chance(0.1) ? '\r\n' : '\n')
}

function environment(prng: Prng, hasTags: boolean): readonly string[] {
  const names = prng.shuffle([...NAMES]).slice(0, prng.between(1, 2))
  const isList = prng.chance(0.4)
  const entries = names.map((name) => {
    if (prng.chance(0.08)) return isList ? `- ${name}` : `${name}:`
    if (isList) return `- ${name}=${prng.pick(VALUES)}`
    const quote = prng.pick(['', '"', "'"])
    return hasTags && prng.chance(0.1) ? `${name}: !reset null` : `${name}: ${quote}${prng.pick(VALUES)}${quote}`
  })
  return [`environment:${hasTags && prng.chance(0.15) ? ' !override' : ''}`, ...entries.map((entry) => `  ${entry}`)]
}

/** @param hasTags for a layer above another one */
function service(prng: Prng, name: string, head: readonly string[], hasTags: boolean): string {
  const list = (field: string, all: readonly string[]): string => {
    if (hasTags && prng.chance(0.1)) return `${field}: !reset []`
    const entries = prng.shuffle([...all]).slice(0, prng.between(1, 2))
    return `${field}:${hasTags && prng.chance(0.15) ? ' !override' : ''} [${entries.join(', ')}]`
  }
  const data = prng.pick([
    './data:/data',
    'zk-data:/data',
    '/data',
    './other:/data:rw',
    '{ type: bind, source: ./long, target: /data }',
  ])
  const parts = [
    environment(prng, hasTags),
    [
      prng.chance(0.3)
        ? 'env_file: a.env'
        : list('env_file', ['a.env', './b.env', '{ path: none.env, required: false }']),
    ],
    [list('volumes', [data, './log:/datalog'])],
    [list('ports', ['"2181:2181"', '"127.0.0.1:8080:8080"', '"2888"', '"${PORT:-7000}:7000"'])],
    [`mem_limit: ${prng.pick(['1g', '512m', '2GB', '1073741824', '${HEAP_LIMIT:-3g}'])}`],
    [`ulimits: { nofile: ${prng.pick(['65536', '{ soft: 1024, hard: 20000 }'])} }`],
  ]
  const lines = [...head, 'restart: always', ...parts.filter((_, index) => prng.chance(index < 2 ? 0.6 : 0.3)).flat()]
  return `  ${name}:\n${lines.map((line) => `    ${line}\n`).join('')}`
}

interface Printed {
  environment?: Record<string, string | null>
  mem_limit?: string
  ulimits?: { nofile: number | { hard: number } }
  volumes?: { source?: string; target: string }[]
  ports?: { published?: string; target: number }[]
}

function printedFacts(
  folder: string,
  { environment = {}, mem_limit, ulimits, volumes = [], ports = [] }: Printed,
): Facts {
  const sourceOf = (source = ''): string => (isAbsolute(source) ? relative(folder, source) : source)
  return {
    // The output is a Compose file again.
    ...Object.fromEntries(NAMES.map((name) => [name, environment[name]?.replaceAll('$$', '$')])),
    memoryBytes: mem_limit === undefined ? undefined : Number(mem_limit),
    openFiles: typeof ulimits?.nofile === 'object' ? ulimits.nofile.hard : ulimits?.nofile,
    volumes: volumes.map(({ source, target }) => `${sourceOf(source)}:${target}`).sort(),
    ports: ports.map(({ published = '', target }) => `${published}:${target}`).sort(),
  }
}

export const COMPOSE_PROJECTS: Format = {
  name: 'Compose projects',
  generate(prng) {
    const base = prng.pick([
      [],
      ['extends: base'],
      ['extends: { service: base }'],
      ['extends: { file: common/base.yaml, service: shared }'],
    ])
    const shared = prng.chance(0.3) ? ['extends: { file: common/base.yaml, service: shared }'] : []
    const services =
      service(prng, 'base', ['image: busybox', ...shared], shared.length > 0) +
      service(prng, 'zk', ['image: zookeeper:3.9', ...base], base.length > 0)
    return {
      'compose.yaml': `services:\n${services}volumes:\n  zk-data:\n`,
      'common/base.yaml': `services:\n${service(prng, 'shared', ['image: zookeeper:3.8'], false)}`,
      ...Object.fromEntries(['a.env', 'b.env', 'common/a.env', 'common/b.env'].map((name) => [name, envFile(prng)])),
      ...(prng.chance(0.7) ? { '.env': `HEAP=4g\n${envFile(prng, ['TICK', 'ZOO_TICK_TIME'])}` } : {}),
      ...(prng.chance(0.4) ? { 'compose.override.yaml': `services:\n${service(prng, 'zk', [], true)}` } : {}),
    }
  },
  real(folders) {
    const program = join(
      execFileSync('test/releases/conda', ['docker-compose'], { encoding: 'utf8' }).trim(),
      'bin/docker-compose',
    )
    // Without its garbage collector and further threads, it needs less time.
    const outputs = outputsIn(folders, `GOGC=off GOMAXPROCS=1 '${program}' config --format json`, {})
    return outputs.map((output, index) =>
      output === null
        ? null
        : printedFacts(folders[index] ?? '', (JSON.parse(output) as { services: { zk: Printed } }).services.zk),
    )
  },
  own(_, files) {
    const rootOf = (name: string): YamlNode[] => {
      const documents = YamlNode.documents(files[name] ?? '')
      return 'what' in documents ? [] : [...documents]
    }
    const beside = { read: (path: string) => files[join(path)] ?? null, isFolder: () => false, manifests: () => [] }
    const overrides = rootOf('compose.override.yaml').map((root) => ({ file: 'compose.override.yaml', root }))
    const zk = rootOf('compose.yaml')
      .flatMap((root) => composeContainers(root, beside, overrides))
      .find(({ name }) => name === 'zk')
    if (zk === undefined) return {}
    return {
      ...variableFacts(zk, NAMES),
      memoryBytes: zk.memoryBytes ?? undefined,
      openFiles: zk.openFiles ?? undefined,
      volumes: zk.volumes.some(
        ({ source, isPersistent, doubt }) => doubt !== undefined || (isPersistent && source === undefined),
      )
        ? UNKNOWN
        : zk.volumes.map(({ source, path }) => `${source === undefined ? '' : join(source)}:${path}`).sort(),
      ports: zk.ports?.map(({ hostPort, containerPort }) => `${hostPort ?? ''}:${containerPort}`).sort() ?? UNKNOWN,
    }
  },
}
