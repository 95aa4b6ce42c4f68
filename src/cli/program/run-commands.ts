import { withFlags } from '../shell/declared-option.ts'
import { CLEAN_FLAGS, HISTORY_FLAGS, REPORT_FLAGS, RERUN_FLAGS } from '../../library/call/flags/saved-run-flags.ts'
import type { CleanFlags, HistoryFlags, ReportFlags, RerunFlags } from '../../library/call/options.ts'
import type { ProgramContext } from './program-context.ts'

const RUN = 'latest (default), previous, a name from zktune history or a part of it, a folder, or a file from --json'

/** Commands for saved runs and for what crashed runs left behind. */
export function addRunCommands({ program, shell, onDone }: ProgramContext): void {
  const report = program
    .command('report')
    .description('Print a saved benchmark, comparison or recommendation.')
    .argument('[run...]', `${RUN}; several need --html`)
  withFlags(report, REPORT_FLAGS).action(async (runs: string[], flags: ReportFlags) => {
    const command = await import('../runs/report-command.ts')
    onDone(command.report(runs, flags, shell))
  })

  const rerun = program
    .command('rerun')
    .description('Repeat a saved run and check if results are reproduced.')
    .argument('[run]', RUN)
  withFlags(rerun, RERUN_FLAGS).action(async (run: string | undefined, flags: RerunFlags) => {
    const command = await import('../runs/rerun-command.ts')
    onDone(await command.rerun(run ?? 'latest', flags, shell))
  })

  const history = program.command('history').description('List the saved runs.')
  withFlags(history, HISTORY_FLAGS).action(async (flags: HistoryFlags) => {
    const command = await import('../runs/report-command.ts')
    onDone(command.history(flags, shell))
  })

  const clean = program
    .command('clean')
    .description('Remove folders and servers left behind by crashed runs.')
    .argument('[folder...]', 'folders to search besides the system temporary folder')
  withFlags(clean, CLEAN_FLAGS).action(async (folders: string[], flags: CleanFlags) => {
    const command = await import('../servers/clean-command.ts')
    onDone(await command.clean(folders, flags, shell))
  })
}
