import {
  freeBytesAt,
  usableCores,
  usableCpuTimes,
  usableMemoryBytes,
  usedMemoryBytes,
} from '../../../base/io/machine-room.ts'
import { scratchFolders } from '../../../base/io/own-folders.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { throwProblems, type Problem, addProblems, gather } from '../../../base/kernel/problems.ts'
import { missingProvider } from '../../ensemble/apache/installed-provider.ts'
import { JvmPool } from '../../ensemble/apache/jvm-pool.ts'
import type { ServerControl } from '../../ensemble/ensemble.ts'
import { findLeftovers, removeLeftover } from '../../ensemble/leftovers.ts'
import type { LocalEnsemble } from '../../ensemble/local-ensemble.ts'
import { requireEngine } from '../../ensemble/open-ensemble.ts'
import { checkMachineFor } from '../../fault/check-machine.ts'
import { parseFault } from '../../fault/fault-plan.ts'
import { machineMs, machineOffsetMs } from '../../load/machine-clock.ts'
import { probeDisks } from '../../measure/machine/disk-probe.ts'
import { environmentOf, foldersOf } from '../../measure/result/environment.ts'
import { startLocalGenerator, type GeneratorChannel } from '../../measure/generators/generator-channel.ts'
import { checkMachine, machineRoom } from '../../measure/machine/machine-check.ts'
import type { AgentCalls, AgentEvent, HostFacts, HostWork } from './agent-message.ts'
import { type EchoPorts, ownAddresses, reach, holdEchoPorts } from './echo-ports.ts'
import { ReceivedFiles } from './received-files.ts'
import { ServerPart } from './server-part.ts'
import { Tunnels } from './tunnels.ts'

/** An answer can be ready at once. */
type Answers = {
  readonly [Name in keyof AgentCalls]: (
    ...args: Parameters<AgentCalls[Name]>
  ) => ReturnType<AgentCalls[Name]> | Awaited<ReturnType<AgentCalls[Name]>>
}

export interface AgentService {
  readonly answers: Answers
  /** Ends everything that was started. */
  close(): Promise<void>
}

/** Carries out the requests of the other side with the code of a local run. */
export function agentService(emit: (event: AgentEvent) => void): AgentService {
  const abort = new AbortController()
  const held = new Map<string, EchoPorts>()
  const parts = new Map<string, ServerPart>()
  const generators = new Map<number, GeneratorChannel>()
  const tunnels = new Tunnels(emit)
  const files = new ReceivedFiles()
  let jvms: { readonly name: string; readonly pool: JvmPool } | null = null

  const poolOf = async (name: string): Promise<JvmPool> => {
    if (jvms?.name === name) return jvms.pool
    const earlier = jvms?.pool
    const pool = new JvmPool()
    jvms = { name, pool }
    await earlier?.[Symbol.asyncDispose]()
    return pool
  }
  const partOf = (name: string): ServerPart => {
    const part = parts.get(name)
    if (part !== undefined) return part
    throw new ZktuneError('ServerFailed', {
      where: `servers ${name}`,
      what: 'they have been stopped',
      mend: 'Run it again.',
    })
  }
  const ensembleOf = (name: string): Promise<LocalEnsemble> => partOf(name).ensemble
  const controlOf = async (name: string): Promise<ServerControl> => (await ensembleOf(name)).control

  const answers: Answers = {
    facts: hostFacts,
    clock: () => ({ machineMs: machineMs(), wallMs: Date.now() }),
    machineUse: () => ({ ...usableCpuTimes(), memoryUsedBytes: usedMemoryBytes() }),
    check: checkHost,
    missingProvider,
    probeDisks: (dataParent, logParent, writes, ms) =>
      probeDisks(foldersOf({ dataParent, logParent, splitsLog: false }), writes, ms, abort.signal),

    async hold(part, servers, address, range) {
      const ports = await holdEchoPorts(servers, address, range)
      held.set(part, ports)
      return ports.servers
    },
    async release(part) {
      const ports = held.get(part)
      held.delete(part)
      await ports?.release()
    },
    reach: (endpoints) => Promise.all(endpoints.map(reach)),

    async start(name, plan, own, options) {
      const part = new ServerPart(name, emit)
      parts.set(name, part)
      const pool = options.jvmPool === null ? undefined : await poolOf(options.jvmPool)
      await answers.release(name)
      return await part.start(plan, own, options, pool)
    },
    async stop(name) {
      await answers.release(name)
      const part = parts.get(name)
      parts.delete(name)
      await part?.stop()
    },
    servers: async (part) => (await ensembleOf(part)).servers(),
    async events(part) {
      const events = await (await ensembleOf(part)).events()
      return events.map((event) => ({ ...event, atMs: event.atMs + machineOffsetMs() }))
    },
    logs: async (part) => [...(await (await ensembleOf(part)).logs())],
    usage: async (part) => [...(await (await ensembleOf(part)).usage())],

    ask: async (part, word, timeoutMs) => [...(await (await controlOf(part)).ask(word, timeoutMs))],
    stopServer: async (part, id) => (await controlOf(part)).stop(id),
    killServer: async (part, id) => (await controlOf(part)).kill(id),
    startServer: (part, id, timeoutMs) => partOf(part).startServer(id, timeoutMs),
    cancelStart: (part, id) => partOf(part).cancelStart(id),
    isRunning: async (part, id) => (await controlOf(part)).isRunning(id),
    allowExit: async (part, id) => (await controlOf(part)).allowExit(id),
    pause: async (part, id) => (await controlOf(part)).pause(id),
    resume: async (part, id) => (await controlOf(part)).resume(id),
    probe: async (part, id, kind) => (await controlOf(part)).probe(id, kind),
    footprint: async (part, id) => (await controlOf(part)).footprint(id),
    flushSnapshots: async (part, id) => (await controlOf(part)).flushSnapshots(id),
    loseData: async (part, id) => (await controlOf(part)).loseData(id),
    slowDisk: (part, id, delayMs) => partOf(part).disturbDisk(id, (control) => control.slowDisk(id, delayMs)),
    fillDisk: (part, id) => partOf(part).disturbDisk(id, (control) => control.fillDisk(id)),
    endDisk: (part, id) => partOf(part).endDisk(id),

    receive: (name, bytes) => files.append(name, bytes),
    unpack: (path) => files.unpack(path),

    startGenerator(generator) {
      const channel = startLocalGenerator({
        onMessage: (message) => emit({ kind: 'generator', generator, message }),
        onEnd: (how, printed) => {
          generators.delete(generator)
          emit({ kind: 'generator-end', generator, how, printed })
        },
      })
      generators.set(generator, channel)
    },
    tellGenerator: (generator, message) => generators.get(generator)?.send(message),
    killGenerator: (generator) => generators.get(generator)?.kill(),

    connect: (connection, to) => tunnels.open(connection, to),
    write: (connection, bytes) => tunnels.write(connection, bytes),
    disconnect: (connection) => tunnels.close(connection),

    findLeftovers: (folders) => findLeftovers([...scratchFolders(), ...folders]),
    async removeLeftovers(folders) {
      const found = await answers.findLeftovers(folders)
      for (const leftover of found.leftovers) await removeLeftover(leftover)
      return found
    },
  }

  const close = async (): Promise<void> => {
    abort.abort()
    tunnels.closeAll()
    for (const generator of generators.values()) generator.kill()
    await Promise.all([
      ...[...generators.values()].map(({ exited }) => exited),
      ...[...parts.keys()].map(answers.stop),
      ...[...held.keys()].map(answers.release),
    ])
    await jvms?.pool[Symbol.asyncDispose]()
    // The servers used them.
    await files.remove()
  }
  return { answers, close }
}

function hostFacts(dataParent: string | null, logParent: string | null): HostFacts {
  const folders = foldersOf({ dataParent, logParent, splitsLog: false })
  const room = {
    cores: usableCores(),
    memoryBytes: usableMemoryBytes(),
    freeBytes: freeBytesAt([folders.logFolder ?? folders.dataFolder]),
  }
  return { environment: environmentOf(folders), room, addresses: ownAddresses() }
}

async function checkHost({ plan, faults }: HostWork): Promise<void> {
  const found: Problem[] = []
  const note = (error: unknown): void => addProblems(found, error)
  const { dataFolder, logFolder } = foldersOf(plan)
  gather(found, () => checkMachine(plan, machineRoom(dataFolder, logFolder)))
  if (plan.voters > 0) {
    await requireEngine(plan).catch(note)
    await checkMachineFor(faults.map(parseFault), plan).catch(note)
  }
  throwProblems(found)
}
