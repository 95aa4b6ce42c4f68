/** A container as a Compose file or a Kubernetes manifest describes it. */
import type { Place, Variable } from './container.ts'

export interface DescribedContainer {
  readonly platform: 'compose' | 'kubernetes'
  /** Name of the service or container, if any. */
  readonly name: string | null
  /** Null if not set. */
  readonly image: string | null
  /** Position of the container in the file. */
  readonly place: Place
  /** The last of several with one name is effective. */
  readonly variables: readonly Variable[]
  /** Variables without a value in the available files. */
  readonly missing: readonly MissingVariable[]
  /** Replaces the image's start script; null: the script runs. */
  readonly entrypoint: string | null
  /** Arguments for the start script; null: those of the image. */
  readonly command: string | null
  /** Memory limit; null if there is none. */
  readonly memoryBytes: number | null
  /** Finds the file that is mounted at an absolute path; null: the file of the image. */
  readonly mountedAt: (path: string) => MountedFile | null
}

export interface MissingVariable {
  /** Null: any variable may be affected. */
  readonly name: string | null
  /** A clause such as `the ConfigMap zk-env is not in this file`. */
  readonly why: string
  readonly place: Place
}

export type MountedFile =
  /** A path on this machine, as written. */
  | { readonly kind: 'file'; readonly path: string; readonly place: Place }
  /** A text inside of the manifest. */
  | { readonly kind: 'text'; readonly text: EmbeddedText }
  /** `why` is a clause such as `the volume zk-conf is not here`. */
  | { readonly kind: 'missing'; readonly why: string; readonly place: Place }

/** A configuration file that stands in another file. */
export interface EmbeddedText {
  readonly name: string
  readonly text: string
  /** Position of each line in the file around it, from 0. */
  readonly placeOfLine: (index: number) => Place
  /** The other texts of the same ConfigMap or Secret, by name. */
  readonly others: ReadonlyMap<string, string>
}

/** Access to the files next to the one that is read. */
export interface FilesBeside {
  /** @param path relative to that file, or absolute; @returns null if there is no such file */
  readonly read: (path: string) => string | null
  readonly isFolder: (path: string) => boolean
  /** Texts of the other YAML files in the folder. */
  readonly manifests: () => readonly string[]
}

export const NO_FILES: FilesBeside = { read: () => null, isFolder: () => false, manifests: () => [] }

/** The rest of `path` below `folder`; null if it is not in there. */
export function below(folder: string, path: string): string | null {
  const parent = folder.endsWith('/') ? folder : `${folder}/`
  return path.startsWith(parent) ? path.slice(parent.length) : null
}
