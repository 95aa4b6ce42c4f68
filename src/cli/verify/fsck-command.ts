import { readOneServer } from '../../files/server-files.ts'
import { releaseOf } from '../../library/plan/release-flag.ts'
import { checkData } from '../../tools/fsck/fsck.ts'
import { fsckDocument, fsckVerdicts } from '../../report/fsck/fsck-document.ts'
import type { FsckDocument } from '../shell/documents.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import type { FsckFlags } from '../../library/call/options.ts'
import { printResult } from '../shell/print-result.ts'
import type { Shell } from '../shell/shell.ts'

/** Checks the data files of one or more servers, and changes nothing. */
export async function fsck(path: string, flags: FsckFlags, shell: Shell): Promise<ExitCode> {
  const { progress } = shell
  const servers = await checkData({
    path,
    dataLogDir: flags.dataLogDir ?? null,
    release: flags.zookeeperVersion === undefined ? null : releaseOf(flags.zookeeperVersion),
    server: flags.config === undefined ? null : readOneServer(flags.config),
    onFile: (file) => {
      if (progress.isInteractive) progress.show({ phase: `reading ${file}`, totalMs: null, opsPerSecond: null })
    },
  })
  progress.end()
  const isDamaged = servers.some(({ verdict }) => verdict === 'damaged')
  const document: FsckDocument = {
    schemaVersion: 1,
    command: 'fsck',
    verdict: isDamaged ? 'damaged' : 'healthy',
    servers,
  }
  printResult(document, () => (flags.quiet === true ? fsckVerdicts(servers) : fsckDocument(servers)), flags, shell)
  return isDamaged ? EXIT.worse : EXIT.done
}
