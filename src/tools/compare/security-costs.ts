import { median } from 'simple-statistics'
import type { BenchResult } from '../../harness/measure/result/bench-result.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import type { Arm } from './arm.ts'
import { settingsOf } from '../../plan/model/plan-settings.ts'

/** The costs of encryption and logins besides throughput and latency. Medians over the trials, null where nothing was measured. */
export interface SecurityCosts {
  readonly arm: string
  /** New sessions per second in a closed loop. */
  readonly opensPerSecond: number | null
  /** Time until 25 sessions whose connections broke at the same time are back, in milliseconds. */
  readonly returnMs: number | null
  /** CPU time of all servers for each operation of the load, in microseconds. */
  readonly cpuUsPerOperation: number | null
}

/** Settings that protect the connections between servers. */
const BETWEEN_SERVERS = ['sslQuorum', 'quorum.auth.enableSasl']

/** Whether the configurations protect connections in different ways. */
export function differInSecurity(arms: readonly Arm[]): boolean {
  return new Set(arms.map(({ plan }) => protectionOf(plan))).size > 1
}

function protectionOf({ clients, settings }: RunPlan): string {
  const between = BETWEEN_SERVERS.map((key) => settingsOf({ settings }).isTrue(key))
  return JSON.stringify([clients.tls, clients.auth, ...between])
}

/** @param results of the pairs of one configuration */
export function securityCostsOf(arm: string, results: readonly BenchResult[]): SecurityCosts {
  const boots = results.flatMap((result) => result.boots)
  const medianOf = (values: number[]): number | null => (values.length === 0 ? null : median(values))
  return {
    arm,
    opensPerSecond: medianOf(boots.flatMap(({ connections }) => connections?.opensPerSecond ?? [])),
    returnMs: medianOf(boots.flatMap(({ connections }) => connections?.returnMs ?? [])),
    cpuUsPerOperation: medianOf(
      boots.flatMap(({ servers }) => {
        const each = servers.flatMap(({ cpuUsPerOperation }) => cpuUsPerOperation ?? [])
        return each.length < servers.length ? [] : each.reduce((sum, cpuUs) => sum + cpuUs, 0)
      }),
    ),
  }
}
