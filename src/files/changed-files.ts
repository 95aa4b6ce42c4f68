/** The user's own files with changed settings. Nothing is written to disk. */
import { ZktuneError } from '../base/kernel/errors.ts'
import type { Deployment } from '../config/deployment/deployment.ts'
import { nextEdit } from '../config/deployment/edits.ts'
import type { Change } from '../config/deployment/edits.ts'
import { editedBytes } from './edited-bytes.ts'
import { STDIN, whatIsAt } from './profile-files.ts'
import { everyServer, readDeployment, runningConfigurationsAt } from './server-files.ts'
import { besidePath, identityOf, UserFiles } from './user-files.ts'
import { ownView } from '../config/deployment/server-view.ts'

/** The texts are bytes, as latin1, and can hold secrets. */
interface ChangedFile {
  readonly file: string
  /** Null: a new file. */
  readonly before: string | null
  readonly after: string
  /** The changes that it has got. */
  readonly changes: readonly Change[]
}

interface ChangedDeployment {
  readonly files: readonly ChangedFile[]
  /** Read back from the changed files. */
  readonly deployment: Deployment
  /** The changes that no file has got. `why` is a clause. */
  readonly refused: readonly { readonly change: Change; readonly why: string }[]
}

/** The initial and the maximum heap take one edit each, and so do a limit and the values that follow it. */
const EDITS_MAX = 6
const NOT_EFFECTIVE = 'the changed file does not give the server this value'

/** Applies each change to all servers, or to none. Every edit is read back, and counts only if the server gets the value. */
export function withChanges(deployment: Deployment, changes: readonly Change[]): ChangedDeployment {
  const name = deployment.name
  const texts = deployment.texts?.reveal()
  const original = new UserFiles(texts)
  const refused: ChangedDeployment['refused'][number][] = []
  const edited = new Map<string, string>()
  const steps: { readonly change: Change; readonly before: UserFiles; readonly after: UserFiles }[] = []
  let current = new UserFiles(texts)
  for (const change of changes) {
    const trial = new UserFiles(current.texts)
    const why = apply(name, change, trial, edited)
    if (why !== null) {
      refused.push({ change, why })
      continue
    }
    steps.push({ change, before: current, after: trial })
    current = trial
  }
  const files = [...edited].flatMap(([identity, file]) => {
    const before = original.bytes(file)?.text ?? null
    const after = current.texts.get(identity)
    if (after === undefined || after === before) return []
    const own = steps.filter((step) => step.before.texts.get(identity) !== step.after.texts.get(identity))
    return [{ file, before, after, changes: own.map(({ change }) => change) }]
  })
  return { files, refused, deployment: readDeployment(name, current) }
}

/** @param edited gets the names of the files; @returns the reason if it cannot be done */
function apply(path: string, change: Change, files: UserFiles, edited: Map<string, string>): string | null {
  const own = (file: string): string => (file === 'stdin' && path === STDIN ? STDIN : file)
  const access = {
    bytesOf: (file: string) => files.bytes(own(file))?.text ?? null,
    textOf: (file: string) => files.decoded(own(file))?.text ?? null,
    beside: besidePath,
  }
  try {
    // An edit reads back only its own part of a folder, or the time would grow with the square of the servers.
    for (const part of whatIsAt(path) === 'folder' ? runningConfigurationsAt(path) : [path]) {
      let servers = everyServer(part, files)
      for (const index of servers.keys())
        for (let count = 0; ; count++) {
          const server = servers[index]
          if (server === undefined || count === EDITS_MAX) return NOT_EFFECTIVE
          const edit = nextEdit(ownView(server), change, access)
          if (edit === null) break
          if (edit.kind === 'impossible') return edit.why
          const file = own(edit.file)
          const bytes = edit.kind === 'bytes' ? edit.text : editedBytes(files.bytes(file)?.text ?? '', edit)
          if (bytes === null) return `the changed text in ${edit.file} has bytes that are not valid UTF-8`
          files.texts.set(identityOf(file), bytes)
          edited.set(identityOf(file), file)
          servers = everyServer(part, files)
        }
    }
    return null
  } catch (error) {
    if (error instanceof ZktuneError) return NOT_EFFECTIVE
    throw error
  }
}
