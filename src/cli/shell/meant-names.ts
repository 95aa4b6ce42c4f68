/** Suggestions for commands and flags that people know from other tools under another name. */
import { meantName } from '../../base/kernel/did-you-mean.ts'
import { COMMANDS } from './examples.ts'

const OTHER_COMMANDS: Readonly<Record<string, string>> = {
  bench: 'run measure test perf load stress loadtest',
  compare: 'cmp vs ab',
  recommend: 'tune tuning autotune optimize optimise advise suggest search',
  'recommend --quick --profile small-cluster': 'generate gen init new create scaffold template',
  doctor: 'diagnose debug logs',
  lint: 'check validate audit fix',
  up: 'start serve dev',
  inspect: 'status stat info',
  history: 'list ls runs results',
  report: 'show view export',
  rerun: 'repeat reproduce',
  clean: 'down stop rm prune',
}

const PROFILE_FLAGS = { '--profile': 'preset storage security hardware topology' }
const PLAN_FLAGS = { '--print-config': 'dry-run dryrun dry plan preview show-config' }
const QUICK = 'quick fast short smoke'
const TIME_LIMIT = 'budget max-time timeout time-limit limit deadline'
const SWEEP_FLAGS = { '--sweep KEY=A,B,C': 'l parameter-list parameter-scan matrix vary' }
const EXPORT_FLAGS = {
  '--export': 'output out report save',
  '--export FILE.json': 'export-json summary-export',
  '--export FILE.csv': 'export-csv csv',
  '--export FILE.md': 'export-markdown markdown md',
  '--export FILE.html': 'export-html html',
  '--export FILE.html, which any browser opens': 'open browser web serve view',
}
/** In any command. */
const LIST_FLAGS = {
  '`zktune profiles`': 'list-profiles list-workloads show-profiles',
  '`zktune knobs`': 'list-knobs list-settings',
}

const LOAD_FLAGS = {
  ...PROFILE_FLAGS,
  ...PLAN_FLAGS,
  '--workload': 'w scenario',
  '--sessions': 'clients connections threads concurrency vus',
  '--config for a file, or --sessions for a number': 'c',
  '--config': 'f file cfg',
  '--servers': 'nodes replicas voters members',
  '--duration': 'time seconds t',
  '--size': 'value-size val-size payload node-size znode_size record-size',
  '--set reads=90%': 'read-ratio write-ratio read-percent read-percentage reads writes ratio',
  '--heap': 'xmx memory ram mem',
}

/** By command, then by its flag. */
const OTHER_FLAGS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  bench: {
    ...LOAD_FLAGS,
    '--duration 5s': `${QUICK} ${TIME_LIMIT}`,
    '--repeat': 'runs trials pairs',
    '--requests': 'iterations',
    '--rate': 'qps rps throughput',
    '--threshold': 'slo',
    ...EXPORT_FLAGS,
    ...SWEEP_FLAGS,
    '--connect': 'server endpoints host cluster',
  },
  compare: {
    ...LOAD_FLAGS,
    '--pairs': 'repeat runs trials',
    '--requests': 'iterations',
    '--pairs 3, or `zktune diff`, which measures nothing': QUICK,
    '--max-time': TIME_LIMIT,
    '--fail-on worse': 'threshold slo',
    ...SWEEP_FLAGS,
    '--plain, which prints values between tabs': 'csv tsv export-csv',
    ...EXPORT_FLAGS,
  },
  recommend: {
    '--memory': 'ram mem',
    ...LOAD_FLAGS,
    '--budget': `trials ${TIME_LIMIT}`,
    '--quick': QUICK,
    '--slo': 'threshold',
    '--accept NAME, which adds an optional change to the new files in --output': 'apply fix write in-place yes y',
    '--output': 'export out export-json export-html html',
  },
  report: EXPORT_FLAGS,
  verify: { ...PROFILE_FLAGS, ...PLAN_FLAGS, '--duration 10s': `${QUICK} ${TIME_LIMIT}` },
  up: { ...PROFILE_FLAGS, ...PLAN_FLAGS, '--servers': LOAD_FLAGS['--servers'] },
}

export function meantCommand(name: string): string | null {
  return usualName(name, OTHER_COMMANDS) ?? meantName(name, COMMANDS)
}

/** Null for a misspelling too, which the parser finds by itself. */
export function meantFlag(flag: string, command: string): string | null {
  return usualName(flag.replace(/^-+/, ''), { ...OTHER_FLAGS[command], ...LIST_FLAGS })
}

/** Sentences for a flag that has no counterpart. */
export function missingFlagText(flag: string, command: string): string | null {
  if (!/^--(v?cpus?|cores?)$/i.test(flag) || !['bench', 'compare', 'recommend'].includes(command)) return null
  return 'State the cores of each server with --set cores=N. To measure on other machines, use --hosts.'
}

function usualName(name: string, others: Readonly<Record<string, string>>): string | null {
  return Object.entries(others).find(([, names]) => names.split(' ').includes(name.toLowerCase()))?.[0] ?? null
}
