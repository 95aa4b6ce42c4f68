import { commandLineOnly, flag, heading } from '../../../base/text/flag.ts'
import { ADMIN_PORT_FLAG, TLS_FLAGS, METRICS_PORT_FLAG } from '../../../plan/profiles/run-flags.ts'
import { exportFlag, HTML_FLAG, JSON_FLAG, MARKDOWN_FLAG } from './shared-flags.ts'

export const DOCTOR_FLAGS = [
  heading('Running servers:'),
  commandLineOnly(
    flag(
      '--from <input>',
      'also read these servers (host:port,host:port or k8s://NAMESPACE/NAME), or another input; repeatable',
      'repeatable',
    ),
  ),
  flag('--connect <hosts>', 'same as --from host:port; zktune.ini can set it'),
  ...TLS_FLAGS,
  ADMIN_PORT_FLAG,
  METRICS_PORT_FLAG,
  heading('Output:'),
  flag('--output <folder>', 'write your files with the changed settings, a diff and the report'),
  flag('--anonymize', 'replace addresses, host names and paths, for a public issue'),
  JSON_FLAG,
  MARKDOWN_FLAG,
  HTML_FLAG,
  exportFlag('.json, .md or .html'),
]
