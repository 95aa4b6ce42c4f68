import type { RecordFlags, WorkloadFlags } from '../shell/options.ts'
import type { ProgramContext } from './program-context.ts'
import { JSON_FLAG, tlsFlags } from './shared-flags.ts'

export function addWorkloadCommand({ program, shell, onDone }: ProgramContext): void {
  program
    .command('workload')
    .summary('Derive a workload profile from the data files of a server.')
    .description(
      'Derive a workload profile from the transaction log and the snapshots of a server, built-in or Apache. The profile ' +
        'contains numbers only, no paths or values of yours. Changes nothing; the server may run.',
    )
    .requiredOption('--from <path>', 'dataDir or zoo.cfg of one server')
    .option('--data-log-dir <folder>', 'folder of the transaction log, if it is separate (default: as in zoo.cfg)')
    .option('--reads <percent>', 'share of reads among all requests, which a log does not show (default: 0%)')
    .optionsGroup('Output:')
    .option('--output <file>', 'write the profile to this .ini file and print a summary')
    .option('--trace <file>', 'also write each request, for bench --replay; compressed if the name ends with .gz')
    .option('--keep-paths', 'keep the paths in the trace (default: replaced by made-up names)')
    .option(...JSON_FLAG)
    .action(async (flags: WorkloadFlags) => {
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
    .requiredOption('--connect <hosts>', 'running ZooKeeper, host:port,host:port')
    .option('--listen <address>', 'port or host:port for the clients (default: a free port on 127.0.0.1)')
    .option('--duration <time>', 'end after this time, such as 10m (default: Ctrl-C)')
  tlsFlags(record.optionsGroup('TLS to the servers:'))
    .optionsGroup('TLS for the clients:')
    .option('--listen-cert <file>', 'also accept clients with TLS: key and certificate in one PEM or PKCS12 file')
    .option('--listen-ca <file>', 'accept only clients with a certificate from these CAs')
    .option('--listen-passphrase-file <file>', 'file with the password of --listen-cert in its first line')
    .optionsGroup('Output:')
    .option('--output <file>', 'write the profile to this .ini file and print a summary')
    .option('--trace <file>', 'also write each request, for bench --replay; compressed if the name ends with .gz')
    .option('--keep-paths', 'keep the paths in the trace (default: replaced by made-up names)')
    .option(...JSON_FLAG)
    .action(async (flags: RecordFlags) => {
      const command = await import('../workload/record-command.ts')
      onDone(await command.record(flags, shell))
    })
}
