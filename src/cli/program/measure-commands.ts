import { withFlags } from '../shell/declared-option.ts'
import { BENCH_FLAGS, COMPARE_FLAGS, DISK_FLAGS } from '../../library/call/flags/measure-flags.ts'
import type { BenchFlags, CompareFlags, DiskFlags } from '../../library/call/options.ts'
import type { ProgramContext } from './program-context.ts'

export function addMeasureCommands({ program, shell, onDone }: ProgramContext): void {
  const bench = program
    .command('bench')
    .summary('Measure throughput and latency of a configuration.')
    .description(
      'Measure throughput and latency of a configuration. By default, bench finds the maximum throughput and then ' +
        'measures latency at 50, 70 and 90 % of it, and at a light load, usually 1,000 ops/s.',
    )
  withFlags(bench, BENCH_FLAGS).action(async (flags: BenchFlags) => {
    const { hasPoints } = await import('../../plan/profiles/sweep.ts')
    const command = hasPoints(flags)
      ? (await import('../compare/compare-command.ts')).sweepCommand
      : (await import('../bench/bench-command.ts')).benchCommand
    onDone(await command({ ...flags, verbose: program.opts()['verbose'] === true }, shell))
  })

  const compare = program
    .command('compare')
    .summary('Measure which of several configurations is better.')
    .description(
      'Measure which of several configurations is better. They take turns under the same load, until their ' +
        'difference stands out from the noise.',
    )
    .argument('<baseline>', 'zoo.cfg, profile, release (3.9.7, zoo.cfg@3.9.7), build (zoo.cfg@./build) or host:port')
    .argument('[other...]', 'configurations to compare with the baseline; none with --sweep')
  withFlags(compare, COMPARE_FLAGS).action(async (first: string, others: string[], flags: CompareFlags) => {
    const command = await import('../compare/compare-command.ts')
    onDone(
      await command.compareCommand(
        [first, ...others],
        { ...flags, verbose: program.opts()['verbose'] === true },
        shell,
      ),
    )
  })

  const disk = program
    .command('disk')
    .description('Measure fsync latency and the write rate it allows.')
    .argument('<folder...>', 'folders to test, one per device; the test file is removed')
  withFlags(disk, DISK_FLAGS).action(async (folders: string[], flags: DiskFlags) => {
    const command = await import('../bench/disk-command.ts')
    onDone(await command.disk(folders, flags, shell))
  })
}
