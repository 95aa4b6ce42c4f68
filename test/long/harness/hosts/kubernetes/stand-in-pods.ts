/**
 * Pods without a cluster: each has its network, processes and root folder, and runs the commands of its manifest as user 1000
 * without capabilities. The programs are those of this machine, not of the images.
 */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, chownSync, mkdirSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { parseAllDocuments } from 'yaml'

import { TestNetwork } from '../../../../integration/harness/hosts/test-network.ts'
import { until } from '../../../../integration/processes.ts'

interface Manifested {
  readonly kind: string
  readonly metadata: { readonly name: string }
  readonly binaryData?: Readonly<Record<string, string>>
  readonly spec: {
    readonly hostname: string
    readonly initContainers: readonly [{ readonly command: readonly string[] }]
    readonly containers: readonly [{ readonly command: readonly string[] }]
  }
}

interface StandInPod {
  readonly name: string
  /** Process 1 of the container, as this machine numbers it. */
  readonly pid: number
}

const USER = 1000
const OF_THIS_MACHINE = ['usr', 'etc', 'dev']
const AS_USER = `setpriv --reuid=${USER} --regid=${USER} --clear-groups --no-new-privs --bounding-set=-all`

export class StandInPods implements AsyncDisposable {
  readonly network: TestNetwork
  /** Has a `kubectl` that knows only `exec -i POD -- COMMAND`. */
  readonly programs: string
  #pods: readonly StandInPod[] = []
  /** The parent of each container's process 1. */
  readonly #containers: ChildProcess[] = []

  private constructor(network: TestNetwork) {
    this.network = network
    this.programs = join(network.folder, 'programs')
  }

  static async start(manifest: string): Promise<StandInPods> {
    const objects = parseAllDocuments(manifest).map((document) => document.toJS() as Manifested)
    const described = objects.filter(({ kind }) => kind === 'Pod')
    const pods = new StandInPods(new TestNetwork(described.map(({ spec }) => spec.hostname)))
    try {
      const { folder } = pods.network
      chmodSync(folder, 0o755)
      for (const name of ['software', 'package', 'programs']) mkdirSync(join(folder, name))
      chownSync(join(folder, 'software'), USER, USER)
      for (const [name, part] of objects.flatMap(({ binaryData }) => Object.entries(binaryData ?? {}))) {
        writeFileSync(join(folder, 'package', name), part, 'base64')
      }
      pods.#pods = await Promise.all(described.map((pod) => pods.#run(pod)))
      const cases = pods.#pods.map(({ name, pid }) => `${name}) pid=${pid} ;;`).join('\n')
      const lines = [
        '#!/bin/sh',
        'pod=$3',
        'shift 4',
        `case $pod in\n${cases}\nesac`,
        `exec ${enter('$pid')} env -i PATH="$PATH" "$@"`,
        '',
      ]
      writeFileSync(join(pods.programs, 'kubectl'), lines.join('\n'), { mode: 0o755 })
      pods.#install(described[0]?.spec.initContainers[0].command ?? [])
      return pods
    } catch (error) {
      await pods[Symbol.asyncDispose]()
      throw error
    }
  }

  /** Output of a command in a pod. */
  exec(pod: string, ...command: readonly string[]): string {
    return execFileSync(join(this.programs, 'kubectl'), ['exec', '-i', pod, '--', ...command], { encoding: 'utf8' })
  }

  /** Ends all containers with the signal of Kubernetes. */
  async stop(signal: 'SIGTERM' | 'SIGKILL' = 'SIGTERM'): Promise<void> {
    await Promise.all(
      this.#containers.map(async (container) => {
        if (container.exitCode !== null || container.signalCode !== null) return
        const ended = once(container, 'exit')
        const pid = firstProcess(container)
        if (pid === null) container.kill(signal)
        else process.kill(pid, signal)
        await ended
      }),
    )
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop('SIGKILL')
    await this.network[Symbol.asyncDispose]()
  }

  async #run({ metadata: { name }, spec }: Manifested): Promise<StandInPod> {
    const { folder } = this.network
    const root = join(folder, `root-${name}`)
    for (const each of [...OF_THIS_MACHINE, 'proc', 'tmp', 'data', 'log', 'zktune', 'package']) {
      mkdirSync(join(root, each), { recursive: true })
    }
    for (const each of ['bin', 'sbin', 'lib', 'lib64']) symlinkSync(`usr/${each}`, join(root, each))
    for (const each of ['tmp', 'data', 'log']) chownSync(join(root, each), USER, USER)
    const mounts = [
      ...OF_THIS_MACHINE.map((each) => `mount --rbind /${each} ${root}/${each}`),
      `mount --bind ${folder}/software ${root}/zktune`,
      `mount --bind ${folder}/package ${root}/package`,
      `mount -t proc proc ${root}/proc`,
    ]
    const script = `${mounts.join(' && ')} && exec chroot --userspec=${USER}:${USER} ${root} "$@"`
    const isolated = ['unshare', '--mount', '--pid', '--fork', '--kill-child', 'sh', '-c', script, 'sh']
    const words = ['netns', 'exec', this.network.host(spec.hostname).namespace, ...isolated]
    const container = spawn('ip', [...words, ...spec.containers[0].command], { stdio: 'ignore' })
    this.#containers.push(container)
    let pid: number | null = null
    await until(() => {
      pid = firstProcess(container)
      return pid !== null && readlinkSync(`/proc/${pid}/root`) === root
    })
    return { name, pid: pid ?? 0 }
  }

  /** Once for all pods, which share the folder. It needs the network of this machine for the npm registry. */
  #install(command: readonly string[]): void {
    const [pod] = this.#pods
    const [program = '', ...words] = enter(String(pod?.pid)).replace(' --net', '').split(' ')
    // npx, which may run this test, passes on the cache of its user.
    const environment = { ...process.env, HOME: '/tmp', npm_config_cache: '/tmp/.npm' }
    execFileSync(program, [...words, ...command], { env: environment, stdio: 'pipe' })
  }
}

/** Null while the container starts. */
function firstProcess({ pid }: ChildProcess): number | null {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim()
  return children === '' ? null : Number(children)
}

function enter(pid: string): string {
  return `nsenter --target=${pid} --mount --pid --net --root --wdns=/ ${AS_USER}`
}
