import {
  freeBytesAt,
  usableCores,
  usableCpuTimes,
  usableMemoryBytes,
  usedMemoryBytes,
} from '../../../base/io/machine-room.ts'
import { scratchFolders } from '../../../base/io/own-folders.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { ConnectTo } from '../../../base/kernel/ports.ts'
import { InvalidInput, throwProblems, type Problem } from '../../../base/kernel/problems.ts'
import type { MissingProvider } from '../../../plan/gaps/withheld-settings.ts'
import type { PortRange } from '../../../plan/profiles/hosts-file.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { missingProvider } from '../../ensemble/apache/installed-provider.ts'
import { JvmPool } from '../../ensemble/apache/jvm-pool.ts'
import type { EnsemblePart } from '../../ensemble/ensemble-options.ts'
import type { ProbeKind, RunningServer, ServerFootprint, ServerReturn, ServerUse } from '../../ensemble/ensemble.ts'
import { findLeftovers, removeLeftover, type Found } from '../../ensemble/leftovers.ts'
import { requireEngine } from '../../ensemble/open-ensemble.ts'
import type { ServerPorts } from '../../ensemble/server-config.ts'
import type { ServerEvent } from '../../ensemble/server-event.ts'
import { checkMachineFor } from '../../fault/check-machine.ts'
import { parseFault } from '../../fault/fault-plan.ts'
import type { ToGenerator } from '../../load/generator-message.ts'
import { machineMs, machineOffsetMs } from '../../load/machine-clock.ts'
import { probeDisks, type DiskResult, type ProbedWrites } from '../../measure/machine/disk-probe.ts'
import { environmentOf, foldersOf } from '../../measure/result/environment.ts'
import { startLocalGenerator, type GeneratorChannel } from '../../measure/generators/generator-channel.ts'
import { checkMachine, machineRoom } from '../../measure/machine/machine-check.ts'
import type {
  AgentCalls,
  AgentEvent,
  ClockReading,
  HostEndpoint,
  HostFacts,
  HostWork,
  MachineUse,
  PartOptions,
  Reached,
  StartedPart,
  Tunnelled,
} from './agent-message.ts'
import { EchoPorts, ownAddresses, reach } from './echo-ports.ts'
import { ReceivedFiles } from './received-files.ts'
import { ServerPart } from './server-part.ts'
import { Tunnels } from './tunnels.ts'

/** Carries out the requests of the other side with the code of a local run. `close` ends everything that was started. */
export class AgentService implements AgentCalls {
  readonly #emit: (event: AgentEvent) => void
  readonly #abort = new AbortController()
  readonly #held = new Map<string, EchoPorts>()
  readonly #parts = new Map<string, ServerPart>()
  readonly #generators = new Map<number, GeneratorChannel>()
  readonly #tunnels: Tunnels
  readonly #files = new ReceivedFiles()
  #jvms: { readonly name: string; readonly pool: JvmPool } | null = null

  constructor(emit: (event: AgentEvent) => void) {
    this.#emit = emit
    this.#tunnels = new Tunnels(emit)
  }

  async close(): Promise<void> {
    this.#abort.abort()
    this.#tunnels.closeAll()
    for (const generator of this.#generators.values()) generator.kill()
    await Promise.all([
      ...[...this.#generators.values()].map(({ exited }) => exited),
      ...[...this.#parts.keys()].map((part) => this.stop(part)),
      ...[...this.#held.keys()].map((part) => this.release(part)),
    ])
    await this.#jvms?.pool[Symbol.asyncDispose]()
    // The servers used them.
    await this.#files.remove()
  }

  facts(dataDir: string | null, logDir: string | null): Promise<HostFacts> {
    const folders = foldersOf({ dataParent: dataDir, logParent: logDir, splitsLog: false })
    const room = {
      cores: usableCores(),
      memoryBytes: usableMemoryBytes(),
      freeBytes: freeBytesAt([folders.logFolder ?? folders.dataFolder]),
    }
    return Promise.resolve({ environment: environmentOf(folders), room, addresses: ownAddresses() })
  }

  clock(): Promise<ClockReading> {
    return Promise.resolve({ machineMs: machineMs(), wallMs: Date.now() })
  }

  machineUse(): Promise<MachineUse> {
    return Promise.resolve({ ...usableCpuTimes(), memoryUsedBytes: usedMemoryBytes() })
  }

  async check({ plan, faults }: HostWork): Promise<void> {
    const found: Problem[] = []
    const attempt = async (step: () => void | Promise<void>): Promise<void> => {
      try {
        await step()
      } catch (error) {
        if (!(error instanceof ZktuneError)) throw error
        found.push(...(error instanceof InvalidInput ? error.problems : [error]))
      }
    }
    const { dataFolder, logFolder } = foldersOf(plan)
    await attempt(() => checkMachine(plan, machineRoom(dataFolder, logFolder)))
    if (plan.voters > 0) await attempt(() => requireEngine(plan))
    if (plan.voters > 0) {
      const planned = faults.map((text) => parseFault(text))
      await attempt(() => checkMachineFor(planned, plan))
    }
    throwProblems(found)
  }

  missingProvider(plan: RunPlan): Promise<MissingProvider | null> {
    return Promise.resolve(missingProvider(plan))
  }

  probeDisks(dataDir: string | null, logDir: string | null, writes: ProbedWrites, ms: number): Promise<DiskResult> {
    const folders = foldersOf({ dataParent: dataDir, logParent: logDir, splitsLog: false })
    return probeDisks(folders, writes, ms, this.#abort.signal)
  }

  async hold(part: string, servers: number, address: string, ports: PortRange | null): Promise<readonly ServerPorts[]> {
    const held = await EchoPorts.hold(servers, address, ports)
    this.#held.set(part, held)
    return held.servers
  }

  async release(part: string): Promise<void> {
    const held = this.#held.get(part)
    this.#held.delete(part)
    await held?.release()
  }

  reach(endpoints: readonly HostEndpoint[]): Promise<readonly Reached[]> {
    return Promise.all(endpoints.map(reach))
  }

  async start(name: string, plan: RunPlan, own: EnsemblePart, options: PartOptions): Promise<StartedPart> {
    const part = new ServerPart(name, this.#emit)
    this.#parts.set(name, part)
    const jvms = options.jvmPool === null ? undefined : await this.#poolOf(options.jvmPool)
    await this.release(name)
    return await part.start(plan, own, options, jvms)
  }

  async stop(name: string): Promise<void> {
    await this.release(name)
    const part = this.#parts.get(name)
    this.#parts.delete(name)
    await part?.stop()
  }

  async servers(part: string): Promise<readonly RunningServer[]> {
    return await (await this.#part(part).ensemble).servers()
  }

  async events(part: string): Promise<readonly ServerEvent[]> {
    const events = await (await this.#part(part).ensemble).events()
    return events.map((event) => ({ ...event, atMs: event.atMs + machineOffsetMs() }))
  }

  async logs(part: string): Promise<readonly (readonly [number, string])[]> {
    return [...(await (await this.#part(part).ensemble).logs())]
  }

  async usage(part: string): Promise<readonly (readonly [number, ServerUse])[]> {
    return [...(await (await this.#part(part).ensemble).usage())]
  }

  async ask(part: string, word: string, timeoutMs: number): Promise<readonly (readonly [number, string])[]> {
    return [...(await (await this.#part(part).ensemble).control.ask(word, timeoutMs))]
  }

  async stopServer(part: string, id: number): Promise<void> {
    await (await this.#part(part).ensemble).control.stop(id)
  }

  async killServer(part: string, id: number): Promise<void> {
    await (await this.#part(part).ensemble).control.kill(id)
  }

  startServer(part: string, id: number, timeoutMs: number): Promise<ServerReturn> {
    return this.#part(part).startServer(id, timeoutMs)
  }

  cancelStart(part: string, id: number): Promise<void> {
    this.#part(part).cancelStart(id)
    return Promise.resolve()
  }

  async isRunning(part: string, id: number): Promise<boolean> {
    return await (await this.#part(part).ensemble).control.isRunning(id)
  }

  async allowExit(part: string, id: number): Promise<void> {
    ;(await this.#part(part).ensemble).control.allowExit(id)
  }

  async pause(part: string, id: number): Promise<void> {
    await (await this.#part(part).ensemble).control.pause(id)
  }

  async resume(part: string, id: number): Promise<void> {
    await (await this.#part(part).ensemble).control.resume(id)
  }

  async probe(part: string, id: number, kind: ProbeKind): Promise<number> {
    return await (await this.#part(part).ensemble).control.probe(id, kind)
  }

  async footprint(part: string, id: number): Promise<ServerFootprint> {
    return await (await this.#part(part).ensemble).control.footprint(id)
  }

  async flushSnapshots(part: string, id: number): Promise<void> {
    await (await this.#part(part).ensemble).control.flushSnapshots(id)
  }

  async loseData(part: string, id: number): Promise<void> {
    await (await this.#part(part).ensemble).control.loseData(id)
  }

  async slowDisk(part: string, id: number, delayMs: number): Promise<void> {
    const { control } = await this.#part(part).ensemble
    await this.#part(part).disturbDisk(id, () => control.slowDisk(id, delayMs))
  }

  async fillDisk(part: string, id: number): Promise<void> {
    const { control } = await this.#part(part).ensemble
    await this.#part(part).disturbDisk(id, () => control.fillDisk(id))
  }

  async endDisk(part: string, id: number): Promise<void> {
    await this.#part(part).endDisk(id)
  }

  receive(name: string, bytes: string): Promise<string> {
    return this.#files.append(name, bytes)
  }

  unpack(path: string): Promise<string> {
    return this.#files.unpack(path)
  }

  startGenerator(generator: number): Promise<void> {
    const channel = startLocalGenerator({
      onMessage: (message) => this.#emit({ kind: 'generator', generator, message }),
      onEnd: (how, printed) => {
        this.#generators.delete(generator)
        this.#emit({ kind: 'generator-end', generator, how, printed })
      },
    })
    this.#generators.set(generator, channel)
    return Promise.resolve()
  }

  tellGenerator(generator: number, message: ToGenerator): Promise<void> {
    this.#generators.get(generator)?.send(message)
    return Promise.resolve()
  }

  killGenerator(generator: number): Promise<void> {
    this.#generators.get(generator)?.kill()
    return Promise.resolve()
  }

  connect(connection: number, to: ConnectTo): Promise<Tunnelled> {
    return this.#tunnels.open(connection, to)
  }

  write(connection: number, bytes: string): Promise<void> {
    this.#tunnels.write(connection, bytes)
    return Promise.resolve()
  }

  disconnect(connection: number): Promise<void> {
    this.#tunnels.close(connection)
    return Promise.resolve()
  }

  findLeftovers(folders: readonly string[]): Promise<Found> {
    return Promise.resolve(findLeftovers([...scratchFolders(), ...folders]))
  }

  async removeLeftovers(folders: readonly string[]): Promise<Found> {
    const found = await this.findLeftovers(folders)
    for (const leftover of found.leftovers) await removeLeftover(leftover)
    return found
  }

  async #poolOf(name: string): Promise<JvmPool> {
    if (this.#jvms?.name === name) return this.#jvms.pool
    const earlier = this.#jvms?.pool
    const pool = new JvmPool()
    this.#jvms = { name, pool }
    await earlier?.[Symbol.asyncDispose]()
    return pool
  }

  #part(name: string): ServerPart {
    const part = this.#parts.get(name)
    if (part !== undefined) return part
    throw new ZktuneError('ServerFailed', {
      where: `servers ${name}`,
      what: 'they have been stopped',
      mend: 'Run it again.',
    })
  }
}
