import { commandLineOnly, flag, heading } from '../../../base/text/flag.ts'
import { KEEP_FLAG } from '../../../plan/profiles/run-flags.ts'
import { CSV_FLAG, exportFlag, HTML_FLAG, JSON_FLAG, MARKDOWN_FLAG, RESULTS_FLAGS } from './shared-flags.ts'

const RUNS_FOLDER_FLAG = flag(
  '--results <folder>',
  'folder of the runs (default: zktune/runs in $XDG_STATE_HOME or ~/.local/state)',
)

export const REPORT_FLAGS = [
  flag('--against <run>', 'earlier benchmark to compare with'),
  RUNS_FOLDER_FLAG,
  heading('Output:'),
  JSON_FLAG,
  CSV_FLAG,
  MARKDOWN_FLAG,
  HTML_FLAG,
  flag('--plain', 'tab-separated lines, one metric each, as printed by bench and compare'),
  flag('--quiet', 'print only headline results, warnings and thresholds'),
  exportFlag('.json, .csv, .md, .html'),
]

export const RERUN_FLAGS = [
  flag('--repeat <count>', 'runs, or pairs of a comparison (default: as in the saved run, but at least 3 runs)'),
  flag('--output <folder>', 'new folder for a recommendation (default: zktune-recommendation, with a number)'),
  KEEP_FLAG,
  heading('Output:'),
  JSON_FLAG,
  ...RESULTS_FLAGS,
]

export const HISTORY_FLAGS = [
  RUNS_FOLDER_FLAG,
  heading('Output:'),
  JSON_FLAG,
  flag('--plain', 'tab-separated lines, one run each'),
  flag('--html', 'print a page with the runs of each workload over time'),
]

export const CLEAN_FLAGS = [
  commandLineOnly(flag('-n, --dry-run', 'print what would be removed, and change nothing')),
  flag('--hosts <file>', 'also clean up the machines in this file'),
  heading('Output:'),
  JSON_FLAG,
]
