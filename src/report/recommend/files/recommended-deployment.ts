import type { Secret } from '../../../base/kernel/secret.ts'
import type { Deployment } from '../../../config/deployment/deployment.ts'

/** The user's own files with the recommended changes. The content of a file is its bytes, as latin1. */
export interface RecommendedDeployment {
  readonly before: Deployment
  /** Read back from the changed files. */
  readonly after: Deployment
  /** All files of the deployment, changed or not. The first one is the file of `--config`. */
  readonly files: readonly { readonly source: string; readonly name: string; readonly content: Secret }[]
  /** The folder in which `patch` runs. */
  readonly patchFolder: string
  readonly patched: readonly PatchedFile[]
  /** Lines for a java.env, if zktune has seen no options of the JVM; else empty. */
  readonly addedOptions: Secret
  /** The listed changes that no file of the user has got. */
  readonly byHand: readonly ManualChange[]
}

export interface ManualChange {
  readonly key: string
  /** Null: a line is removed. */
  readonly to: string | null
  /** A clause. */
  readonly why: string
  /** Sentences for a folder that has the java.env with the added options. */
  readonly advice?: string
}

export interface PatchedFile {
  readonly source: string
  /** Relative to the folder in which `patch` runs. */
  readonly path: string
  readonly before: Secret
  readonly after: Secret
}
