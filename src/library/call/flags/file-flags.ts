import { commandLineOnly, flag, heading } from '../../../base/text/flag.ts'
import { DIFF_ACCESS_FLAGS } from '../../../plan/profiles/run-flags.ts'
import { JSON_FLAG, releaseFlag } from './shared-flags.ts'

export const LINT_FLAGS = [
  releaseFlag('release for rules and known bugs', 'as in the image, or only the rules of 3.8', '3.4'),
  flag('--security', 'list the open security risks instead, worst first'),
  flag('--fail-on <severity>', 'lowest severity that gives exit code 1: error, warning (default), info or never'),
  flag(
    '--ignore <rule>',
    'do not report these rules, or all `hardening` advice; separated by commas, repeatable',
    'repeatable',
  ),
  commandLineOnly(flag('--fix', 'write a corrected copy beside each file and show the changes')),
  commandLineOnly(flag('--in-place', 'with --fix: change the file itself and keep a backup')),
  heading('Output:'),
  JSON_FLAG,
  flag('--sarif', 'print one SARIF 2.1.0 document'),
  flag('--plain', 'tab-separated lines: location, severity, rule, message'),
  flag('--quiet', 'print only the summary line'),
]

export const EXPLAIN_FLAGS = [
  flag('--all', 'for a file: include settings that have their default'),
  releaseFlag('for a file: release whose defaults apply', 'as in the image, else 3.8', '3.4'),
  heading('Output:'),
  JSON_FLAG,
  flag('--plain', 'tab-separated lines, one setting or property each'),
]

export const DIFF_FLAGS = [
  releaseFlag('release that runs today', 'as the image or the servers say, else 3.8', '3.4'),
  ...DIFF_ACCESS_FLAGS,
  heading('Output:'),
  flag('--output <folder>', 'write the rollout from a to b: a checklist, and the files of each stage'),
  commandLineOnly(flag('--exit-code', 'exit with 1 on a difference, or if a server does not report its settings')),
  JSON_FLAG,
  flag('--plain', 'tab-separated lines: key, value in a, value in b'),
  flag('--quiet', 'print only the number of differences'),
]

export const PROFILES_FLAGS = [
  heading('Output:'),
  JSON_FLAG,
  flag('--plain', 'tab-separated lines: name, concern, description'),
]
