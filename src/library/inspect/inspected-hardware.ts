/** `inspect --save-hardware`: the hardware of running servers, from their counters. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import { counted } from '../../base/text/numbers.ts'
import { heapBytesIn } from '../../harness/ensemble/answers/answer-values.ts'
import { summaryOf } from '../../harness/ensemble/server-figures.ts'
import {
  hardwareProfile,
  hardwareSummary,
  type HardwareValue,
  type MeasuredHardware,
} from '../../report/config/hardware-profile.ts'
import type { Document } from '../../report/document/document.ts'
import {
  ownMachine,
  roundTripOf,
  SAMPLES_MIN,
  syncTimesOf,
  type CountedServer as TimedServer,
} from '../../tools/production/machine-figures.ts'
import { profileNameFor, saveProfile } from '../call/new-profile.ts'
import type { Caller } from '../call/caller.ts'
import type { Inspected } from '../config/inspected.ts'

export interface CountedServer extends TimedServer {
  /** The answer to `envi`; empty without one. */
  readonly environment: ReadonlyMap<string, string>
}

const FLAG = '--save-hardware'

/** Writes the profile. @returns its summary @throws ZktuneError as `hardwareOf`; DiskFailed */
export function saveHardware(file: string, { inspection, readings, inputs }: Inspected, caller: Caller): Document {
  const { connect, servers } = inspection
  const hardware = hardwareOf(
    connect,
    servers.map(({ endpoint, id, role }, at) => ({
      id,
      role,
      counters: readings.later[at] ?? null,
      environment: inputs.answers.find(({ file }) => file === endpoint)?.answer.environment ?? new Map(),
    })),
  )
  saveProfile(file, hardwareProfile(hardware, profileNameFor(file, FLAG)), caller, FLAG)
  return hardwareSummary(hardware, file, null)
}

/** @throws ZktuneError NotSupported when the servers tell nothing about their syncs */
export function hardwareOf(connect: string, servers: readonly CountedServer[]): MeasuredHardware {
  const limit = missing('counters do not show a limit. Take it from the description of the disk.')
  const machines = servers.map(({ environment }) => ownMachine(environment))
  const [machine = null] = machines.includes(null) ? [] : machines
  const ofMachine = (value: number | undefined, command: string): HardwareValue =>
    value !== undefined
      ? { kind: 'measured', value, how: 'on this machine, which has the host name of the servers.' }
      : missing(`ZooKeeper does not report it. Run ${command} on a server, or take the limit of its container.`)
  return {
    source: `the servers ${connect}`,
    values: {
      ...syncsOf(connect, servers),
      syncsPerSecond: limit,
      bytesPerSecond: limit,
      roundTrip: roundTripValue(servers),
      cores: ofMachine(machine?.cores, 'nproc'),
      memory: ofMachine(machine?.memoryBytes, 'free -h'),
      heap: heapOf(servers),
    },
  }
}

function syncsOf(
  connect: string,
  servers: readonly CountedServer[],
): Pick<MeasuredHardware['values'], 'sync' | 'sync.p99'> {
  const typical = syncTimesOf(servers)
  if (typical === null) {
    const voters = servers.filter(
      ({ role, counters }) =>
        role !== 'observer' && counters !== null && summaryOf(counters, 'fsynctime').count !== null,
    )
    const [what, mend] =
      voters.length === 0
        ? [
            'no voting server reports the times of its syncs',
            'Allow mntr with 4lw.commands.whitelist (from release 3.6 on)',
          ]
        : [
            `no server has synced its log ${SAMPLES_MIN} times since its start`,
            'Try again after clients have written (forceSync=no never syncs)',
          ]
    throw new ZktuneError('NotSupported', {
      where: connect,
      what,
      mend: `${mend}, or run zktune disk FOLDER ${FLAG} FILE on a server.`,
    })
  }
  const { count, meanMs, medianMs, p99Ms } = typical
  const mean = `the mean of ${counted(count, 'sync')} since the start of a server`
  if (p99Ms === null) {
    const how = 'the counters show no spread. zktune disk on a server measures it.'
    return { sync: { kind: 'measured', value: meanMs, how: `${mean}.` }, 'sync.p99': missing(how) }
  }
  return {
    sync: {
      kind: 'measured',
      value: medianMs,
      how: `the median that fits sync.p99 and ${mean}, ${meanMs.toFixed(2)} ms.`,
    },
    'sync.p99': { kind: 'measured', value: p99Ms, how: 'by the same server, exact to one millisecond.' },
  }
}

const PING = 'Take it from ping between two servers.'
const NO_ROUND_TRIP = {
  standalone: 'a standalone server has none.',
  'no leader': `only the leader reports it, and it is not among the servers that answered. ${PING}`,
  'too few': `the leader has timed too few acknowledgements of its followers. ${PING}`,
  'too short':
    'followers acknowledge almost as fast as the leader syncs, so the value is that of the loopback interface.',
}

function roundTripValue(servers: readonly CountedServer[]): HardwareValue {
  const found = roundTripOf(servers)
  if (found.kind !== 'known') return missing(NO_ROUND_TRIP[found.kind])
  const seen = found.isFromFastest
    ? `the fastest write had its quorum within ${found.fastestMs} ms`
    : `a follower acknowledges a write after ${found.followerMs.toFixed(2)} ms`
  const how = `${seen}, and the sync explains the rest. Busy servers make this too high; ping between two servers is more exact.`
  return { kind: 'estimated', value: found.ms, how }
}

function heapOf(servers: readonly CountedServer[]): HardwareValue {
  const heapsBytes = servers.flatMap(({ environment }) => heapBytesIn(environment) ?? [])
  if (heapsBytes.length === 0) return missing('no JVM answered envi or the AdminServer. Take it from -Xmx.')
  return { kind: 'measured', value: Math.min(...heapsBytes), how: 'the largest heap that the JVM of a server may use.' }
}

function missing(how: string): HardwareValue {
  return { kind: 'not measured', how }
}
