import type { HostsFlags } from '../shell/options.ts'
import type { ProgramContext } from './program-context.ts'
import { repeatable } from './shared-flags.ts'

export function addHostsCommand({ program, shell, onDone }: ProgramContext): void {
  program
    .command('hosts')
    .summary('Describe Kubernetes pods for benchmarks with --hosts.')
    .description(
      'Print the manifest of Kubernetes pods in which zktune can start servers and load generators, for `kubectl apply -f -`, ' +
        'and write the matching hosts file. Creates nothing in a cluster itself.',
    )
    .option('--kubernetes', 'describe pods (required)')
    .option('--hosts-file <file>', 'also write the hosts file for `--hosts`')
    .optionsGroup('Pods:')
    .option('--servers <count>', 'pods for ZooKeeper servers (default: 3)')
    .option('--load <count>', 'pods for load generators (default: 1)')
    .option('--namespace <name>', 'namespace of all objects (default: the current one of kubectl)')
    .option('--name <name>', 'first part of all names, and value of the label app (default: zktune)')
    .option('--cpu <cores>', 'CPU of each pod, request and limit, such as 500m (default: 2)')
    .option('--memory <size>', 'memory of each pod, request and limit, such as 512Mi (default: 4Gi)')
    .option('--load-cpu <cores>', 'CPU of each load generator (default: --cpu)')
    .option('--load-memory <size>', 'memory of each load generator (default: --memory)')
    .optionsGroup('Nodes:')
    .option('--spread <rule>', 'one node for each of these: servers (default), pods, or none')
    .option('--node-selector <label=value>', 'use only nodes with this label; repeatable', repeatable)
    .option('--toleration <taint>', 'also use nodes with this taint, key=value:effect; repeatable', repeatable)
    .optionsGroup('Storage:')
    .option('--storage <size>', 'size of the volumes for data and log (default: the disk of the node)')
    .option('--storage-class <name>', 'storage class of the volumes (default: as in the cluster)')
    .option('--log-storage-class <name>', 'storage class of the log volumes (default: --storage-class)')
    .optionsGroup('Software:')
    .option('--package <source>', 'zktune as file, tarball URL, Git URL, or none (default: this installation)')
    .option('--image <image>', 'image with Node (default: node:26-slim; node:26 for a Git URL)')
    .option('--apache-image <image>', 'also copy Apache ZooKeeper and Java from this image, such as zookeeper:3.9')
    .action(async (flags: HostsFlags) => {
      const command = await import('../hosts/hosts-command.ts')
      onDone(command.hosts(flags, shell))
    })
}
