import type { Znode } from './znode.ts'

type UndoStep =
  | { readonly kind: 'linked'; readonly node: Znode }
  | { readonly kind: 'unlinked'; readonly node: Znode }
  | { readonly kind: 'changed'; readonly node: Znode; readonly before: Znode }

/** The changes of a multi, so that they can be undone in reverse order. */
export class UndoLog {
  readonly #steps: UndoStep[] = []

  linked(node: Znode): void {
    this.#steps.push({ kind: 'linked', node })
  }

  unlinked(node: Znode): void {
    this.#steps.push({ kind: 'unlinked', node })
  }

  /** Call it before `node` changes. */
  changed(node: Znode): void {
    this.#steps.push({ kind: 'changed', node, before: node.copy() })
  }

  pop(): UndoStep | null {
    return this.#steps.pop() ?? null
  }
}
