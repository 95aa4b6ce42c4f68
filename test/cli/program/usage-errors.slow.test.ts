import { expect, test } from 'vitest'

import { zktune } from '../zktune.ts'

/** Where the error is, and key facts of the problem and its fix. */
type ExpectedError = readonly [where: string, ...facts: string[]]

const METRICS = ['set.p98', 'get', 'p99', 'opsPerSecond', 'throughput']

/** Each command line with all errors that it must report, one per line and in this order. */
const CASES: readonly (readonly [line: string, ...errors: ExpectedError[]])[] = [
  ['bech', ['zktune', "'bech'", 'Did you mean bench?', 'zktune --help']],
  ['help bnech', ['zktune help', '"bnech"', 'Did you mean "bench"?', 'zktune --help']],
  ['bench --durtion 3s', ['zktune bench', "'--durtion'", 'Did you mean --duration?', 'zktune bench --help']],
  ['bench --sessions', ['zktune bench', '--sessions <count>', 'missing', 'zktune bench --help']],
  ['benchmark', ['zktune', 'Did you mean bench?']],
  ['tune', ['zktune', 'Did you mean recommend?']],
  ['help tune', ['zktune help', 'Did you mean "recommend"?']],
  ['check zoo.cfg', ['zktune', 'Did you mean lint?']],
  ['generate', ['zktune', 'Did you mean recommend --quick --profile small-cluster?']],
  ['init', ['zktune', 'Did you mean recommend --quick']],
  ['profiles show durable', ['zktune profiles', 'Did you mean `zktune profiles NAME`?']],
  ['--list-profiles', ['zktune', 'Did you mean `zktune profiles`?']],
  ['bench --list-profiles', ['zktune bench', 'Did you mean `zktune profiles`?']],
  ['bench --dry-run', ['zktune bench', 'Did you mean --print-config?']],
  ['bench --quick', ['zktune bench', 'Did you mean --duration 5s?']],
  ['compare a b --quick', ['zktune compare', '--pairs 3', 'zktune diff']],
  ['compare a b --budget 5m', ['zktune compare', 'Did you mean --max-time?']],
  ['compare durable batched-sync --max-time 5m --pairs 3', ['--pairs', '--max-time']],
  ['compare 3 5', ['zktune compare', 'zktune bench --sweep servers=3,5']],
  ['compare durable snapCount=500', ['zktune compare', 'zktune compare durable --sweep snapCount=500']],
  ['recommend --cpus 4', ['zktune recommend', '--set cores=N', '--hosts']],
  ['recommend --ram 4GiB', ['zktune recommend', 'Did you mean --memory?']],
  ['bench --ram 4GiB', ['zktune bench', 'Did you mean --heap?']],
  ['bench --iterations 100', ['zktune bench', 'Did you mean --requests?']],
  ['bench conf', ['conf', 'file or folder not found']],
  ['compare durable new', ['new', 'file or folder not found']],
  ['compare durable small-clustr', ['zktune compare small-clustr', 'Did you mean "small-cluster"?']],
  ['report --open', ['zktune report', '--export FILE.html']],
  ['bench --storage durable', ['zktune bench', 'Did you mean --profile?']],
  ['recommend --security tls-client', ['zktune recommend', 'Did you mean --profile?']],
  ['bench --export-json a.json', ['zktune bench', 'Did you mean --export FILE.json?']],
  ['bench --read-ratio 0.9', ['zktune bench', 'Did you mean --set reads=90%?']],
  ['bench -L servers 3,5', ['zktune bench', 'Did you mean --sweep']],
  ['report last --html a.html', ['a.html', 'use --export a.html']],
  ['bench --clients 8', ['zktune bench', "'--clients'", 'Did you mean --sessions?']],
  ['bench --workload kafka', ['--workload', 'Did you mean "kafka-like"?']],
  ['bench medium', ['--profile', 'Did you mean "medium-cluster"?']],
  ['bench a.cfg b.cfg', ['zktune bench', 'a.cfg and b.cfg', 'zktune compare a.cfg b.cfg']],
  ['bench --servers 5 --profile wan-regional', ['--servers', 'wan-regional', '--link-delay']],
  ['bench --servers 127.0.0.1:1', ['--servers', '--engine remote --connect 127.0.0.1:1']],
  ['bench --threshold p99<20', ['--threshold', 'no unit', "'p99<20ms' or 'p99<20us' or 'p99<20s'"]],
  ['bench --link-loss 0.1', ['--link-loss', 'Write 10% or 0.1%.']],
  ['bench --format xml', ['--format', '"xml"', 'text, json, plain, csv, markdown or html']],
  ['lint a.cfg --format html', ['--format', 'text, json, plain or sarif']],
  ['bench --format csv --plain', ['zktune bench', '--format csv and --plain']],
  ['history now', ['zktune history', 'too many arguments', 'Example: `zktune history`']],
  [
    'bench --find-rate write.p99<1 --rate 5',
    ['--find-rate', '"write.p99<1"', 'unit', '1ms'],
    ['--find-rate', '--rate'],
  ],
  ['bench --find-rate write.p99<1ms --sweep clients=1,2', ['--sweep clients', '"clients"', '"sessions"']],
  [
    'bench --profile smal-cluster --duration 3 --size 1q',
    ['--profile', '"smal-cluster"', 'zktune profiles', '"small-cluster"'],
    ['--duration', '"3"', '3s or 3m.'],
    ['--size', '"1q"', 'KiB', 'kB'],
  ],
  ['bench --profile ./none.ini', ['./none.ini', 'not found']],
  ['bench --config none.cfg', ['none.cfg', 'not found']],
  [
    'bench --threshold set.p98<20ms --threshold x',
    ['--threshold set.p98<20ms', ...METRICS],
    ['--threshold', '"x"', 'set.p99<20ms', 'errors==0'],
  ],
  ['compare durable', ['zktune compare', '2 to 8 configurations, got 1', '--sweep']],
  [
    'compare durable read-heavy durabel none.cfg',
    ['read-heavy', 'workload', '--workload read-heavy'],
    ['zktune compare durabel', '"durabel"', '"durable"'],
    ['none.cfg', 'not found'],
  ],
  ['compare durable volatile', ['zktune compare', 'durable is synced', 'volatile is unsynced', '--across-durability']],
  ['compare durable batched-sync --engine remote', ['--engine remote', 'already running', '--allow-remote-writes']],
  [
    'compare durable batched-sync --max-time 5m --min-effect 0.05 --fail-on slower',
    ['--fail-on', '"slower"', 'worse', 'inconclusive'],
    ['--min-effect', '"0.05"', '0.1%', '100%', 'Write 5%.'],
  ],
  [
    'compare durable batched-sync --until-conclusive --pairs 3 --metric set.p98 --metric errors',
    ['--metric', ...METRICS],
    ['--metric', 'errors', 'ratio'],
    ['--pairs', '--until-conclusive'],
  ],
  ['compare durable batched-sync --closed --metric all.p99', ['--metric', 'all.p99', '--closed']],
  ['compare standalone small-cluster --failover', ['--failover', 'standalone', 'voters']],
  ['disk', ['zktune disk', "'folder'", 'zktune disk .', 'zktune disk --help']],
  [
    'disk ./none package.json',
    ['zktune disk ./none', 'not found', 'mkdir -p ./none'],
    ['zktune disk package.json', 'not a folder'],
  ],
  [
    'clean ./none package.json',
    ['zktune clean ./none', 'not found', 'mkdir -p ./none'],
    ['zktune clean package.json', 'not a folder'],
  ],
  ['up --port 99999 --data x --log-dir y', ['--port', '99999', '65535'], ['--data', '--log-dir']],
  ['up --profile read-heavy', ['--profile', '"read-heavy"', 'workload', 'zktune bench --workload read-heavy']],
  ['profiles durabel', ['zktune profiles', '"durabel"', '"durable"']],
  ['server', ['zktune server', "'zoo.cfg'", 'zktune server conf/zoo.cfg', 'zktune server --help']],
  ['inspect', ['zktune inspect', '--from host:port,host:port']],
  ['explain', ['zktune explain', "'key|file'", 'zktune explain snapCount']],
  ['report ./no-such-run', ['./no-such-run', 'zktune history']],
  ['report package.json', ['package.json', 'zktune bench', '--json']],
  ['report a --csv --markdown', ['zktune report', '--csv', '--markdown']],
  [
    'knobs --knobs flushdelay,forceSync --pin nix=3 --pin forceSync=no',
    ['--knobs flushdelay', 'flushDelay', 'zktune knobs'],
    ['--knobs forceSync', '--allow-unsafe forceSync'],
    ['--pin nix=3', '"nix"', 'zktune knobs'],
    ['--pin forceSync=no', '--allow-unsafe forceSync'],
  ],
  ['knobs --engine remote', ['--engine remote', '"remote"', 'builtin', 'apache']],
  [
    'recommend --objective p98 --slo x --budget 16 --tolerate 2',
    ["--objective 'p98'", '"p98"', 'p99'],
    ['--slo', '"x"', 'set.p99<20ms'],
    ['--budget', '"16"', 'at least 20'],
  ],
  ['recommend --objective errors --budget 3,trials', ["--objective 'errors'", "--slo 'errors==0'"], ['--budget', '3']],
  ['recommend --engine remote', ['--engine remote', '--from host:port,host:port']],
  [
    'recommend --engine remote --connect x:1 --budget 20m --workload mixed',
    ['--budget', 'search', '--engine apache or builtin'],
    ['--workload', 'measurement', '--allow-remote-writes'],
  ],
  ['recommend --output src', ['--output src', 'not empty']],
  ['recommend --resume src', ['--resume src', 'no saved search', '--output']],
  ['recommend --resume src --budget 20m', ['--resume', 'src', '--output']],
]

test.each(CASES.map(([line, ...errors]) => ({ line, errors })))(
  'zktune $line: exits with 2 and reports place, problem and fix of each error',
  async ({ line, errors }) => {
    // A comma between a number and a word stands for a blank within one argument.
    const words = line.split(' ').map((word) => word.replace(/^(\d+),([a-z]+)$/, '$1 $2'))
    const { code, stdout, stderr } = await zktune(...words)
    expect([code, stdout]).toEqual([2, ''])
    const lines = stderr.trimEnd().split('\n')
    expect(lines).toHaveLength(errors.length)
    for (const [index, [where, ...facts]] of errors.entries()) {
      const text = lines[index] ?? ''
      expect(text.startsWith(`${where}: `) || text.startsWith(`${where} `), text).toBe(true)
      expect(text).toMatch(/\. (Fix: |Did you mean |See |Example: )/)
      expect(text).not.toMatch(/Fix: (Did you mean|See|Example:) /)
      for (const fact of facts) expect(text).toContain(fact)
    }
  },
)

test('zktune explain with an empty key exits with 2 and names the list of settings', async () => {
  const { code, stderr } = await zktune('explain', '')
  expect(code).toBe(2)
  expect(stderr).toMatch(/^zktune explain: .*settings\.md/)
})
