/** The parts from which Compose merges one service: override files, the service itself, and what each of them extends. */
import { YamlNode } from './yaml-node.ts'

const EXTENDS_MAX = 8

export interface ComposeLayer {
  readonly service: YamlNode
  /** As the file that is read would name it; null: that file itself. */
  readonly file: string | null
  /** The start of its relative paths, with a slash at the end; empty: the folder of the project. */
  readonly folder: string
}

/** A further file of the project, such as `compose.override.yaml`. */
export interface ComposeOverride {
  readonly file: string
  readonly root: YamlNode
}

interface Sources {
  readonly read: (path: string) => string | null
  /** @returns null if the text has an unknown variable */
  readonly known: (written: string) => string | null
}

export class ComposeLayers {
  /** One chain for each file of the project, the last file first. A chain is a service, then what it extends. */
  readonly #chains: (readonly ComposeLayer[])[] = []
  /** Why a layer is missing, as a clause; null: none is. */
  gap: string | null = null

  /** @param tops the service in each file of the project, the last file first */
  constructor(tops: readonly (ComposeLayer & { readonly root: YamlNode })[], sources: Sources) {
    for (const top of tops) this.#chains.push(this.#chainOf(top, top.root, sources))
  }

  /** The strongest first. */
  get all(): readonly ComposeLayer[] {
    return this.#chains.flat()
  }

  /** The layers that have this field, the strongest first. The tags `!reset` and `!override` hide the weaker ones. */
  having(...path: readonly string[]): readonly (ComposeLayer & { readonly node: YamlNode })[] {
    const found = []
    for (const chain of this.#chains) {
      for (const [index, layer] of chain.entries()) {
        const tags = path.map((_, depth) => layer.service.at(...path.slice(0, depth + 1)).tag)
        const node = layer.service.at(...path)
        if (!node.isAbsent && !tags.includes('!reset')) found.push({ ...layer, node })
        if (!tags.includes('!reset') && !tags.includes('!override')) continue
        // A tag acts on the earlier files only from the service itself, not from what it extends.
        if (index === 0) return found
        break
      }
    }
    return found
  }

  /**
   * The effect of a `!reset` in a stronger layer on this layer's entry, such as one variable. Compose removes entries only from a
   * map, and it merges two maps of variables into a list.
   */
  resetOf({ service }: ComposeLayer, field: string, name: string): 'none' | 'removed' | 'unknown' {
    const at = this.#chains.findIndex((chain) => chain.some((layer) => layer.service === service))
    const chain = this.#chains[at] ?? []
    const own = chain.findIndex((layer) => layer.service === service)
    const stronger = [...this.#chains.slice(0, at).flatMap((each) => each.slice(0, 1)), ...chain.slice(0, own)]
    const tagged = stronger.findLast((layer) => layer.service.at(field, name).tag === '!reset')
    if (tagged === undefined) return 'none'
    const weaker = this.all.slice(this.all.indexOf(tagged) + 1).map((layer) => layer.service.at(field))
    const [only, ...others] = weaker.filter((node) => !node.isAbsent)
    return only?.isMap === true && others.length === 0 ? 'removed' : 'unknown'
  }

  /**
   * True if this layer returns to a value that a service between them has replaced. Compose can take such an entry for a
   * duplicate, and keep the replacement.
   *
   * @param valueIn the value of the entry in a service; undefined: it has none
   */
  restores({ service }: ComposeLayer, valueIn: (service: YamlNode) => string | undefined): boolean {
    const chain = this.#chains.find((each) => each.some((layer) => layer.service === service)) ?? []
    const own = chain.findIndex((layer) => layer.service === service)
    const [value, ...weaker] = chain.slice(own).flatMap((layer) => valueIn(layer.service) ?? [])
    const replaced = weaker.findIndex((other) => other !== value)
    return value !== undefined && replaced >= 0 && weaker.includes(value, replaced)
  }

  #chainOf(top: ComposeLayer, topRoot: YamlNode, { read, known }: Sources): readonly ComposeLayer[] {
    const chain = [top]
    let root = topRoot
    for (let layer = top; !layer.service.at('extends').isNull; chain.push(layer)) {
      const given = layer.service.at('extends')
      const name = known(given.text ?? given.at('service').text ?? '')
      const written = given.at('file').text
      let { file, folder } = layer
      if (written !== null) {
        file = pathIn(folder, known(written) ?? written)
        folder = file.replace(/[^/]*$/, '')
        const documents = YamlNode.documents(read(file) ?? '')
        const [other] = 'what' in documents ? [] : documents
        if (other === undefined) return this.#broken(chain, `${file}, which the service extends, is not here`)
        root = other
      }
      layer = { service: root.at('services', name ?? ''), file, folder }
      if (!layer.service.isMap) return this.#broken(chain, 'the service that it extends is not here')
      if (chain.length > EXTENDS_MAX) return this.#broken(chain, `it extends more than ${EXTENDS_MAX} services`)
    }
    return chain
  }

  #broken(chain: readonly ComposeLayer[], why: string): readonly ComposeLayer[] {
    this.gap ??= why
    return chain
  }
}

/** A path of a layer, as the project sees it. */
export function pathIn(folder: string, path: string): string {
  return /^([/~]|[A-Za-z]:)/.test(path) || /^(\.\/)*$/.test(folder) ? path : `${folder}${path.replace(/^\.\//, '')}`
}
