/** Finds containers in Compose files, and in other YAML that describes containers in the same way. */
import { bytesOf } from '../../base/kernel/quantity.ts'
import { secretIndex } from '../../base/kernel/secret.ts'
import { ComposeLayers, pathIn, type ComposeLayer, type ComposeOverride } from './compose-layers.ts'
import { composePlatform } from './compose-platform.ts'
import { interpolated } from './compose-variables.ts'
import type { Interpolated } from './compose-variables.ts'
import { lastEntries } from './container.ts'
import type { MissingVariable, Place, ValueSlot, Variable, VariableSlot, WrittenLimit } from './container.ts'
import { below } from './described-container.ts'
import type { DescribedContainer, FilesBeside, MountedFile } from './described-container.ts'
import { entriesIn, environmentIn } from './env-file.ts'
import { composeHealthCheck, type HealthCheck } from './health-check.ts'
import { KNOWN } from '../catalogue/knowledge.ts'
import { writtenLimits } from './yaml-limits.ts'
import type { YamlNode } from './yaml-node.ts'
import { cpuPlacement } from './cpu-placement.ts'

const IGNORED_RESET = 'Compose can ignore !reset for a variable in a list, or in variables that it has merged'
const IGNORED_RETURN = 'Compose can ignore a value that returns to that of an earlier service in a chain of extends'
const PORT_RANGE_MAX = 256
const MEMORY_ROLES = {
  mem_limit: 'limit',
  'deploy.resources.limits.memory': 'limit',
  mem_reservation: 'at most',
  'deploy.resources.reservations.memory': 'at most',
  memswap_limit: 'at least',
} as const
const CPU_ROLES = { cpus: 'limit', 'deploy.resources.limits.cpus': 'limit' } as const
const FILE_ROLES = {
  'ulimits.nofile': 'limit',
  'ulimits.nofile.soft': 'limit',
  'ulimits.nofile.hard': 'at least',
} as const

/** @param overrides in the order in which Compose applies them */
export function composeContainers(
  root: YamlNode,
  files: FilesBeside,
  overrides: readonly ComposeOverride[] = [],
): readonly DescribedContainer[] {
  return [...new ComposeReader(root, files, overrides).containersIn(root, null)]
}

type Entry = Variable | MissingVariable

class ComposeReader {
  readonly #root: YamlNode
  readonly #files: FilesBeside
  /** Compose reads them from the `.env` file next to the Compose file. */
  readonly #values: ReadonlyMap<string, string>
  /** Variables of that file that refer to the shell. */
  readonly #unknown: ReadonlySet<string>
  readonly #overrides: readonly ComposeOverride[]
  readonly #hostNames: readonly string[] | null

  constructor(root: YamlNode, files: FilesBeside, overrides: readonly ComposeOverride[]) {
    this.#overrides = overrides
    this.#root = root
    this.#files = files
    this.#hostNames = overrides.length === 0 ? hostNamesIn(root) : null
    const { variables, missing } = environmentIn(files.read('.env') ?? '', null)
    this.#unknown = new Set(missing.flatMap(({ name }) => name ?? []))
    this.#values = new Map(variables.map(({ name, value }) => [name, value]))
  }

  *containersIn(
    node: YamlNode,
    field: { readonly name: string; readonly key: YamlNode } | null,
  ): Iterable<DescribedContainer> {
    for (const item of node.items) yield* this.containersIn(item, null)
    if (!node.isMap) return
    const layers = this.#layersOf(node, field?.name ?? null)
    const has = (name: string): boolean => layers.having(name).length > 0
    if (
      layers.having('image').some((layer) => layer.node.text !== null) ||
      ['environment', 'env', 'env_file'].some(has)
    ) {
      yield this.#container(node, layers, field)
      return
    }
    for (const each of node.fields) {
      // Extension fields are only templates.
      if (!each.name.startsWith('x-')) yield* this.containersIn(each.value, each)
    }
  }

  #layersOf(service: YamlNode, name: string | null): ComposeLayers {
    const isService = name !== null && this.#root.at('services', name) === service
    const overriding = (isService ? this.#overrides : []).flatMap(({ file, root }) => {
      const other = root.at('services', name ?? '')
      return other.isMap ? { service: other, root, file, folder: '' } : []
    })
    const sources = { read: this.#files.read, known: (written: string) => this.#known(written) }
    return new ComposeLayers([...overriding.reverse(), { service, root: this.#root, file: null, folder: '' }], sources)
  }

  #container(
    own: YamlNode,
    layers: ComposeLayers,
    field: { readonly name: string; readonly key: YamlNode } | null,
  ): DescribedContainer {
    const first = (name: string): YamlNode | undefined => layers.having(name)[0]?.node
    const { place } = field?.key ?? own
    const isMerged = layers.all.length > 1
    // A stronger layer would hide a variable that is added here.
    const isOverridden = layers.all[0]?.service !== own
    const limit = (...paths: readonly string[]): string | null => this.#textAt(layers, paths)
    const replicas = limit('deploy.replicas', 'scale') ?? '1'
    const image = first('image')?.text ?? null
    return {
      platform: 'compose',
      knowledge: { platform: composePlatform(this.#root, own), owner: KNOWN },
      isBuilt: first('build') !== undefined,
      name: field?.name ?? own.at('name').text,
      image: image === null ? null : this.#interpolated(image).text,
      place,
      ...lastEntries(this.#entriesOf(layers, place)),
      entrypoint: programOf(first('entrypoint')),
      command: programOf(first('command')),
      addition: isOverridden && layers.having('environment').at(-1)?.service !== own ? null : additionOf(own),
      memoryBytes: bytesOf(limit('mem_limit', 'deploy.resources.limits.memory', 'memory') ?? '', 'docker'),
      cores:
        Number(limit('cpus', 'deploy.resources.limits.cpus')) || coresOfQuota(limit('cpu_quota'), limit('cpu_period')),
      cpuPlacement: cpuPlacement([limit('cpuset') ?? ''], Number(limit('cpu_period')) / 1_000),
      openFiles: this.#openFilesOf(layers),
      limits: {
        memory: isMerged ? [] : writtenLimits(own, MEMORY_ROLES, (text) => bytesOf(text, 'docker')),
        openFiles: isMerged ? [] : writtenLimits(own, FILE_ROLES, (text) => Number(text) || null),
        cores: isMerged ? [] : writtenCores(own, limit('cpu_period')),
      },
      volumes: this.#volumesOf(layers, place),
      ports: this.#portsOf(layers, place),
      healthChecks: this.#healthChecks(layers, place, [field?.name, limit('hostname'), limit('container_name')]),
      hasHostNetwork: limit('network_mode') === 'host',
      ...(this.#hostNames !== null && { hostNames: this.#hostNames }),
      ...(first('profiles') !== undefined && { isOptional: true }),
      replicaCount: /^\d+$/.test(replicas) ? Number(replicas) : null,
      mountedAt: (path) => this.#mountedAt(path, layers, place),
    }
  }

  /** Compose merges the layers first. So a line of `environment` in any layer overrides every `env_file`. */
  #entriesOf(layers: ComposeLayers, place: Place): readonly Entry[] {
    const field = layers.having('environment').length > 0 ? 'environment' : 'env'
    const values = new Map(
      layers.having(field).map(({ service, node }) => {
        const entries = [...this.#fromEnvironment(node)]
        // Compose takes a variable that the shell does not set for empty.
        return [service, new Map(entries.map((entry) => [entry.name, 'value' in entry ? entry.value : '']))]
      }),
    )
    const written = layers
      .having(field)
      .toReversed()
      .flatMap((layer) =>
        [...this.#fromEnvironment(layer.node)]
          // Below `!override`, Compose takes tags for ordinary values.
          .filter(({ name }) => layer.node.tag === '!override' || layer.node.at(name ?? '').tag !== '!reset')
          .flatMap((entry) => {
            const reset = layers.resetOf(layer, field, entry.name ?? '')
            if (reset === 'removed') return []
            if (reset === 'unknown') return doubted(entry, IGNORED_RESET)
            const isRestored = layers.restores(layer, (service) => values.get(service)?.get(entry.name))
            return isRestored ? doubted(entry, IGNORED_RETURN) : entry
          })
          .map((entry) => inFileOf(layer, entry, place)),
      )
    const known = new Map(lastEntries(written).variables.map(({ name, value }) => [name, value]))
    const unknown = lastEntries(written).missing.flatMap(({ name }) => name ?? [])
    const gap = layers.gap === null ? [] : [{ name: null, why: layers.gap, place }]
    // The missing layer may have a line for any variable of the files.
    const fromFiles = this.#fromFiles(layers, { known, unknown }, place).map((entry) =>
      layers.gap === null ? entry : doubted(entry, layers.gap),
    )
    return [...gap, ...fromFiles, ...written]
  }

  /** @param ofService the variables of `environment`, to which the files can refer */
  #fromFiles(
    layers: ComposeLayers,
    ofService: { known: ReadonlyMap<string, string>; unknown: readonly string[] },
    servicePlace: Place,
  ): readonly Entry[] {
    const files = layers
      .having('env_file')
      .toReversed()
      .flatMap((layer) =>
        (layer.node.isList ? layer.node.items : [layer.node]).flatMap((entry) => {
          const written = entry.text ?? entry.at('path').text ?? ''
          const place = layer.file === null ? entry.place : servicePlace
          return written === '' ? [] : { entry, place, path: pathIn(layer.folder, this.#interpolated(written).text) }
        }),
      )
    // Compose reads a file that several layers name only once, at its first place.
    const distinct =
      layers.all.length === 1
        ? files
        : [...new Map(files.map((file) => [file.path.replace(/^\.\//, ''), file])).values()]
    let entries: readonly Entry[] = []
    for (const { entry, place, path } of distinct) {
      const text = this.#files.read(path)
      const why = `${path} is not here`
      if (text !== null) {
        const given = new Map([...ofService.known, ...this.#values])
        const options = {
          file: path,
          given,
          unknown: [...ofService.unknown, ...this.#unknown],
          earlier: entries,
          isRaw: entry.at('format').text === 'raw',
        }
        entries = [...entries, ...entriesIn(text, options).map((each) => ({ ...each, place }))]
      } else if (entry.at('required').text !== 'false') {
        entries = [...entries.map((each) => doubted(each, why)), { name: null, why, place }]
      }
    }
    return entries
  }

  /** From a map, a list of `NAME=value`, or a list of names and values. */
  *#fromEnvironment(node: YamlNode): Iterable<Entry> {
    for (const { name, key, value } of node.fields)
      yield this.#variable(name, value.isNull ? null : value.text, key.place, value.slot())
    for (const item of node.items) {
      const [, name = item.text ?? '', value = null] = /^([^=]+)=([\s\S]*)$/.exec(item.text ?? '') ?? []
      const field = item.at('value')
      if (item.isMap) yield this.#variable(item.at('name').text ?? '', field.text, item.place, field.slot())
      else yield this.#variable(name, value, item.place, item.slot(`${name}=`))
    }
  }

  /** @param written null: Compose takes the value from `.env` or from the shell */
  #variable(name: string, written: string | null, place: Place, slot: ValueSlot | undefined): Entry {
    const { text, missing: names } = written === null ? this.#interpolated(`\${${name}}`) : this.#interpolated(written)
    const usesDefault = [...(written ?? '').matchAll(/(?<!\$)\$\{(\w+)/g)].some(
      ([, each = '']) => !this.#values.has(each),
    )
    const assumption = `the shell that starts Compose leaves ${name} at its default`
    if (names.length === 0)
      return { name, value: text, place, ...(usesDefault && { assumption }), ...(slot === undefined ? {} : { slot }) }
    // The name after a `$` can be a part of a password.
    const shown = secretIndex(`${name}=${written}`) === null ? names : [name]
    const why = `the value of ${[...new Set(shown)].join(', ')} comes from the shell that starts Compose`
    return { name, why, place, ...(written === null ? {} : { written }) }
  }

  /** The first scalar at one of the paths, such as `deploy.replicas`; empty if it has an unknown variable. */
  #textAt(layers: ComposeLayers, paths: readonly string[]): string | null {
    const [text] = paths.flatMap((path) => layers.having(...path.split('.'))[0]?.node.text ?? [])
    return text === undefined ? null : (this.#known(text) ?? '')
  }

  #healthChecks(
    layers: ComposeLayers,
    servicePlace: Place,
    ownNames: readonly (string | null | undefined)[],
  ): readonly HealthCheck[] {
    const [layer] = layers.having('healthcheck', 'test')
    if (layer === undefined || this.#textAt(layers, ['healthcheck.disable']) === 'true') return []
    const test = this.#known(programOf(layer.node) ?? '') ?? ''
    const names = ownNames.flatMap((name) => name ?? [])
    return composeHealthCheck(test, layer.file === null ? layer.node.place : servicePlace, names)
  }

  /** -1 is no limit. */
  #openFilesOf(layers: ComposeLayers): number | null {
    const isSingle = layers.having('ulimits', 'nofile')[0]?.node.isMap === false
    const count = Number(this.#textAt(layers, [isSingle ? 'ulimits.nofile' : 'ulimits.nofile.hard']))
    return count > 0 ? count : null
  }

  #volumesOf(layers: ComposeLayers, servicePlace: Place): DescribedContainer['volumes'] {
    const inMemory = itemsOf(layers, 'tmpfs', servicePlace).flatMap(({ entry: { text }, place }) =>
      text === null ? [] : [{ path: this.#withPlaceholders(text).replace(/:.*/s, ''), isPersistent: false, place }],
    )
    const mounted = this.#mountsOf(layers, servicePlace).map(
      ({ entry, source, target, isRestored, isMixed, place }) => {
        if (isRestored)
          return { path: target, isPersistent: source !== null, ...(isMixed && { doubt: IGNORED_RETURN }), place }
        const isKnown = this.#known(entry.text ?? entry.at('source').text ?? '') !== null && entry.at('volume').isAbsent
        return { path: target, isPersistent: source !== null, ...(source !== null && isKnown && { source }), place }
      },
    )
    // The volumes of another container, or of a missing layer, can be anywhere.
    const shared = itemsOf(layers, 'volumes_from', servicePlace).map(({ place }) => place)
    const anywhere = layers.gap === null ? shared : [...shared, servicePlace]
    return [...mounted, ...inMemory, ...anywhere.map((place) => ({ path: '/', isPersistent: true, place }))]
  }

  /** A layer replaces the mount that a weaker one has at the same target. */
  #mountsOf(layers: ComposeLayers, servicePlace: Place): readonly Mount[] {
    const all = itemsOf(layers, 'volumes', servicePlace).map(({ entry, layer, place }) => {
      const { source, target } = this.#volume(entry)
      return {
        entry,
        layer,
        place,
        target,
        source: source?.startsWith('.') === true ? pathIn(layer.folder, source) : source,
      }
    })
    return all.flatMap((mount) => {
      const rivals = all.filter(({ target }) => target === mount.target)
      if (rivals[0]?.layer.service !== mount.layer.service) return []
      const sources = new Map(rivals.map(({ layer, source }) => [layer.service, source ?? '']))
      const isRestored = layers.restores(mount.layer, (service) => sources.get(service))
      return { ...mount, isRestored, isMixed: new Set(rivals.map(({ source }) => source === null)).size > 1 }
    })
  }

  /** `[ADDRESS:][HOST:]CONTAINER[/PROTOCOL]`, where a port may be a range, or a map. */
  #portsOf(layers: ComposeLayers, servicePlace: Place): DescribedContainer['ports'] {
    const ports = itemsOf(layers, 'ports', servicePlace).map(({ entry, place }) => {
      const written = entry.text ?? `${entry.at('published').text ?? ''}:${entry.at('target').text ?? ''}`
      const [inside = '', outside = '', ...address] = (this.#known(written) ?? '')
        .replace(/\/\w+$/, '')
        .split(':')
        .reverse()
      const [first = 0, last = first] = inside.split('-').map(Number)
      const host = Number.parseInt(outside, 10) || null
      const hostAddress = entry.at('host_ip').text ?? address.reverse().join(':')
      if (!(first > 0 && last >= first && last - first < PORT_RANGE_MAX)) return null
      return Array.from({ length: last - first + 1 }, (_, index) => ({
        containerPort: first + index,
        hostPort: host === null ? null : host + index,
        ...(hostAddress !== '' && { hostAddress }),
        place,
      }))
    })
    if (ports.includes(null) || layers.gap !== null) return null
    const all = ports.flatMap((each) => each ?? [])
    // Compose drops a port that a layer repeats.
    const keyOf = (port: (typeof all)[number]): string => `${port.hostAddress} ${port.hostPort} ${port.containerPort}`
    return [...new Map(all.map((port) => [keyOf(port), port])).values()]
  }

  /** @returns null if the text has an unknown variable */
  #known(written: string): string | null {
    const { text, missing } = this.#interpolated(written)
    return missing.length === 0 ? text : null
  }

  #mountedAt(path: string, layers: ComposeLayers, servicePlace: Place): MountedFile | null {
    for (const { entry, place } of itemsOf(layers, 'configs', servicePlace)) {
      const source = entry.text ?? entry.at('source').text ?? ''
      if ((entry.at('target').text ?? `/${source}`) === path) return this.#config(source, place)
    }
    // The deepest mount hides the others.
    const mounts = this.#mountsOf(layers, servicePlace).toSorted(
      (one, other) => other.target.length - one.target.length,
    )
    for (const { source, target, isRestored, place } of mounts) {
      const inside = target === path ? '' : below(target, path)
      if (isRestored && inside !== null) return { kind: 'missing', why: IGNORED_RETURN, place }
      const found = source === null || inside === null ? null : this.#sourceOf(source, inside, place)
      if (found !== null) return found
    }
    return null
  }

  /** `SOURCE:TARGET:ro`, or a map. A source may be a Windows path such as `C:\zk`. */
  #volume(entry: YamlNode): { readonly source: string | null; readonly target: string } {
    const short = this.#withPlaceholders(entry.text ?? '')
    const [, source = null, target = short] = /^((?:[A-Za-z]:)?[^:]+):([^:]+)(?::[\w,]+)?$/.exec(short) ?? []
    if (entry.text !== null) return { source, target: target.replace(/\/$/, '') }
    const field = (name: string): string => this.#withPlaceholders(entry.at(name).text ?? '')
    return {
      source: field('type') === 'tmpfs' ? null : field('source') || null,
      target: field('target').replace(/\/$/, ''),
    }
  }

  /** A source from an unknown variable is still a source. */
  #withPlaceholders(written: string): string {
    return this.#known(written) ?? written.replaceAll(/\$\{[^{}]*\}/g, (name) => `./${name.replaceAll(':', '')}`)
  }

  /** @param inside the path below the source; empty: the source itself */
  #sourceOf(source: string, inside: string, place: Place): MountedFile | null {
    if (!/^[./~]|[\\/]/.test(source)) return { kind: 'missing', why: `the volume ${source} holds it`, place }
    const path = inside === '' ? source : `${source.replace(/\/$/, '')}/${inside}`
    if (this.#files.read(path) !== null) return { kind: 'file', path, place }
    // The start script writes the file into a folder that does not have one.
    if (inside !== '' && this.#files.isFolder(source)) return null
    return { kind: 'missing', why: `${path} is not here`, place }
  }

  #config(name: string, place: Place): MountedFile {
    const config = this.#root.at('configs', name)
    const content = config.at('content')
    if (content.text !== null) {
      const text = this.#interpolated(content.text).text
      return {
        kind: 'text',
        text: { name, text, placeOfLine: (index) => content.placeOfLine(index), others: new Map() },
      }
    }
    const file = config.at('file').text
    if (file !== null && this.#files.read(file) !== null) return { kind: 'file', path: file, place }
    return {
      kind: 'missing',
      why: file === null ? `the config ${name} is not in this file` : `${file} is not here`,
      place,
    }
  }

  #interpolated(text: string): Interpolated {
    return interpolated(text, this.#values, this.#unknown)
  }
}

interface Item {
  readonly entry: YamlNode
  readonly layer: ComposeLayer
  /** In the file that is read. */
  readonly place: Place
}

interface Mount extends Item {
  readonly source: string | null
  readonly target: string
  /** True if Compose may use the mount of a weaker layer instead. */
  readonly isRestored: boolean
  /** True if the layers have both anonymous and other volumes at the target. */
  readonly isMixed: boolean
}

/** The entries of a list in all layers, the strongest layer first. A single value counts as a list. */
function itemsOf(layers: ComposeLayers, field: string, servicePlace: Place): readonly Item[] {
  return layers.having(field).flatMap((layer) => {
    const entries = layer.node.isList || layer.node.isNull ? layer.node.items : [layer.node]
    return entries.map((entry) => ({ entry, layer, place: layer.file === null ? entry.place : servicePlace }))
  })
}

/** Findings point at the service if the entry stands in another file, and zktune changes no such file. */
function inFileOf({ file }: ComposeLayer, entry: Entry, servicePlace: Place): Entry {
  if (file === null) return entry
  return 'value' in entry
    ? { name: entry.name, value: entry.value, place: servicePlace }
    : { ...entry, place: servicePlace }
}

function doubted(entry: Entry, why: string): Entry {
  return 'value' in entry ? { name: entry.name, why, place: entry.place } : entry
}

/** @returns null if names can also come from elsewhere */
function hostNamesIn(root: YamlNode): readonly string[] | null {
  const services = root.at('services').fields
  const has = (node: YamlNode, ...fields: string[]): boolean => fields.some((field) => !node.at(field).isAbsent)
  const isOpen =
    has(root, 'include') ||
    root.at('networks').fields.some(({ value }) => has(value, 'external', 'name', 'driver_opts', 'attachable')) ||
    services.some(({ value }) =>
      has(value, 'extends', 'extra_hosts', 'links', 'external_links', 'network_mode', 'dns', 'dns_search'),
    )
  const names = services.flatMap(({ name, value }) => {
    const aliases = value.at('networks').fields.flatMap((network) => network.value.at('aliases').items)
    return [name, ...[value.at('container_name'), value.at('hostname'), ...aliases].flatMap(({ text }) => text ?? [])]
  })
  const isKnown = !isOpen && names.length > 0 && !names.some((name) => /[${]/.test(name))
  return isKnown ? names.map((name) => name.toLowerCase().replace(/\..*/, '')) : null
}

function additionOf(service: YamlNode): VariableSlot | null {
  const environment = service.at(service.at('env').isAbsent ? 'environment' : 'env')
  if (environment.isAbsent)
    return service.addition(service.isFlow ? '"environment": {"NAME": "VALUE"}' : 'environment:\nNAME: "VALUE"')
  if (environment.isMap) return environment.addition(environment.isFlow ? '"NAME": "VALUE"' : 'NAME: "VALUE"')
  if (environment.items.some((item) => item.isMap)) return environment.addition('"name": "NAME"\n"value": "VALUE"')
  return environment.addition(environment.isFlow ? '"NAME=VALUE"' : 'NAME=VALUE')
}

/** The words of a program; null if the node is absent or null, which means the image's own. */
function programOf(node: YamlNode | undefined): string | null {
  if (node === undefined || node.isNull) return null
  return (node.text === null ? node.items.map((item) => item.text ?? '') : wordsIn(node.text)).join(' ')
}

/** Compose splits a command that is one string at blanks, and removes one level of quotes and backslashes. */
function wordsIn(command: string): readonly string[] {
  const words = command.replaceAll('\\\n', '').match(/(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|\S)+/gs) ?? []
  return words.map((word) =>
    word.replaceAll(/'[^']*'|"(?:\\.|[^"\\])*"|\\./gs, (part) => {
      if (part.startsWith('\\')) return part.slice(1)
      return part.startsWith("'") ? part.slice(1, -1) : part.slice(1, -1).replaceAll(/\\(.)/gs, '$1')
    }),
  )
}

/** `cpus` takes precedence over a quota. */
function writtenCores(service: YamlNode, period: string | null): readonly WrittenLimit[] {
  const cpus = writtenLimits(service, CPU_ROLES, (text) => Number(text) || null)
  if (cpus.length > 0) return cpus
  const quota = { perCore: 1 / (coresOfQuota('1', period) ?? 1), suffix: '' }
  return writtenLimits(service, { cpu_quota: 'limit' }, (text) => coresOfQuota(text, period)).map((limit) => ({
    ...limit,
    quota,
  }))
}

/** Both are in microseconds. Docker takes a period of 100 ms by default, and a quota of -1 as no limit. */
function coresOfQuota(quota: string | null, period: string | null): number | null {
  const cores = Number(quota) / Number(period ?? 100_000)
  return cores > 0 && Number.isFinite(cores) ? cores : null
}
