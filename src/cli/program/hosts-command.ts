import { withFlags } from '../shell/declared-option.ts'
import { KUBERNETES_FLAGS } from '../../library/call/flags/server-flags.ts'
import type { HostsFlags } from '../../library/call/options.ts'
import type { ProgramContext } from './program-context.ts'

export function addHostsCommand({ program, shell, onDone }: ProgramContext): void {
  const hosts = program
    .command('hosts')
    .summary('Describe Kubernetes pods for benchmarks with --hosts.')
    .description(
      'Print the manifest of Kubernetes pods in which zktune can start servers and load generators, for `kubectl apply -f -`, ' +
        'and write the matching hosts file. Creates nothing in a cluster itself.',
    )
  withFlags(hosts, KUBERNETES_FLAGS).action(async (flags: HostsFlags) => {
    const command = await import('../hosts/hosts-command.ts')
    onDone(command.hosts(flags, shell))
  })
}
