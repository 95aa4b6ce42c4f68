/** Flags that several commands take, besides those of a plan. */
import { commandLineOnly, flag, type Flag, heading, reworded } from '../../../base/text/flag.ts'
import { ENGINE_FLAG, LOCAL_ENGINE_FLAG, SERVERS_FLAG, SET_FLAG } from '../../../plan/profiles/run-flags.ts'

/** Commands with flags for output formats also get `--format`. */
export const JSON_FLAG = commandLineOnly(flag('--json', 'print one JSON document'))

export const MARKDOWN_FLAG = flag('--markdown', 'print Markdown, for a pull request')

export const HTML_FLAG = flag('--html', 'print a page with charts that works offline')

export const CSV_FLAG = flag('--csv', 'print CSV, one line per phase and operation, or per point of a sweep')

export const PROFILE_FLAG = flag('--profile <name>', 'profile, by name or path; repeatable', 'repeatable')

const CONFIG_FLAG = flag(
  '--config <file>',
  'zoo.cfg to use (also accepted as an argument); its data folders are not touched',
)

const PRINT_CONFIG_FLAG = commandLineOnly(flag('--print-config', 'print all settings and their sources, then exit'))

export const CONFIGURATION_FLAGS = [
  heading('Configuration:'),
  PROFILE_FLAG,
  CONFIG_FLAG,
  SERVERS_FLAG,
  SET_FLAG,
  ENGINE_FLAG,
  PRINT_CONFIG_FLAG,
]

/** For commands that cannot use running servers. */
export const LOCAL_CONFIGURATION_FLAGS = reworded(CONFIGURATION_FLAGS, { '--engine <name>': LOCAL_ENGINE_FLAG.about })

export const HOSTS_FLAGS = [
  heading('Several machines:'),
  flag('--hosts <file>', 'run servers and load on the machines in this file, reached by SSH or another command'),
]

export const FRESH_JVM_FLAG = flag('--fresh-jvm', 'start new JVMs for each trial, instead of new servers in warm JVMs')

export const RESULTS_FLAGS = [
  flag('--results <folder>', 'folder for saved runs (default: zktune/runs in $XDG_STATE_HOME or ~/.local/state)'),
  flag('--no-results', 'do not save the run'),
]

/** @param extensions such as `.json, .md` */
export function exportFlag(extensions: string): Flag<'--export <file>', 'repeatable'> {
  const about = `also write the result to a file, format by extension: ${extensions}; repeatable`
  return flag('--export <file>', about, 'repeatable')
}

/** @param purpose why the command needs the release */
export function releaseFlag(
  purpose: string,
  fallback = 'as in the image, else 3.8',
  oldest: '3.4' | '3.5' = '3.5',
): Flag<'--zookeeper-version <release>', 'optional'> {
  return flag('--zookeeper-version <release>', `${purpose}, ${oldest} to 3.10 (default: ${fallback})`)
}
