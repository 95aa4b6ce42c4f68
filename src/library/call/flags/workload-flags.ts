import { flag, heading } from '../../../base/text/flag.ts'
import { TLS_FLAGS } from '../../../plan/profiles/run-flags.ts'
import { JSON_FLAG } from './shared-flags.ts'

/** The files of a derived workload. */
const TRACE_FLAGS = [
  flag('--output <file>', 'write the profile to this .ini file and print a summary'),
  flag('--trace <file>', 'also write each request, for bench --replay; compressed if the name ends with .gz'),
  flag('--keep-paths', 'keep the paths in the trace (default: replaced by made-up names)'),
]

export const DERIVE_FLAGS = [
  flag('--from <path>', 'dataDir or zoo.cfg of one server', 'required'),
  flag('--data-log-dir <folder>', 'folder of the transaction log, if it is separate (default: as in zoo.cfg)'),
  flag('--reads <percent>', 'share of reads among all requests, which a log does not show (default: 0%)'),
  heading('Output:'),
  ...TRACE_FLAGS,
  JSON_FLAG,
]

export const RECORD_FLAGS = [
  flag('--connect <hosts>', 'running ZooKeeper, host:port,host:port', 'required'),
  flag('--listen <address>', 'port or host:port for the clients (default: a free port on 127.0.0.1)'),
  flag('--duration <time>', 'end after this time, such as 10m (default: Ctrl-C)'),
  heading('TLS to the servers:'),
  ...TLS_FLAGS,
  heading('TLS for the clients:'),
  flag('--listen-cert <file>', 'also accept clients with TLS: key and certificate in one PEM or PKCS12 file'),
  flag('--listen-ca <file>', 'accept only clients with a certificate from these CAs'),
  flag('--listen-passphrase-file <file>', 'file with the password of --listen-cert in its first line'),
  heading('Output:'),
  ...TRACE_FLAGS,
  JSON_FLAG,
]
