import { withFlags } from '../shell/declared-option.ts'
import { DERIVE_FLAGS, RECORD_FLAGS } from '../../library/call/flags/workload-flags.ts'
import type { RecordFlags, WorkloadFlags } from '../../library/call/options.ts'
import type { ProgramContext } from './program-context.ts'

export function addWorkloadCommand({ program, shell, onDone }: ProgramContext): void {
  const workload = program
    .command('workload')
    .summary('Derive a workload profile from the data files of a server.')
    .description(
      'Derive a workload profile from the transaction log and the snapshots of a server, built-in or Apache. The profile ' +
        'contains numbers only, no paths or values of yours. Changes nothing; the server may run.',
    )
  withFlags(workload, DERIVE_FLAGS).action(async (flags: WorkloadFlags) => {
    const command = await import('../workload/workload-command.ts')
    onDone(await command.workload(flags, shell))
  })

  const record = program
    .command('record')
    .summary('Derive a workload profile from the requests of clients.')
    .description(
      'Forward clients to running servers and derive a workload from their requests, reads included. Clients connect to ' +
        'the printed address instead of a server. The profile contains numbers only, no paths or values of yours.',
    )
  withFlags(record, RECORD_FLAGS).action(async (flags: RecordFlags) => {
    const command = await import('../workload/record-command.ts')
    onDone(await command.record(flags, shell))
  })
}
