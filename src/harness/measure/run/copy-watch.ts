/** Reads the counters of the test servers around one phase, for the check of the copy. */
import type { Facts } from '../../../config/production/production.ts'
import type { CopyCheck } from '../../../plan/workload/load/copy-check.ts'
import { judgeCopy } from '../../../plan/workload/load/judge-copy.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { Ensemble, ServerCounters } from '../../ensemble/ensemble.ts'
import type { RecordedPhase } from '../../load/generator-message.ts'
import { breakdownBetween } from '../result/phase-breakdown.ts'
import { PhaseFigures } from '../result/phase-figures.ts'
import { warmCpuSeconds } from './phase-use.ts'
import { summedAnswers } from '../../../plan/workload/load/answer-counts.ts'

/** The reader of production's counters. It is in a higher folder, so callers pass it. */
export type ReadFacts = (before: ServerCounters, after: ServerCounters, seconds: number) => Facts

type EndWatch = (recorded: readonly RecordedPhase[]) => Promise<void>

export class CopyWatch {
  /** Absent until a phase has ended. */
  check: CopyCheck | undefined
  readonly #plan: RunPlan
  readonly #ensemble: Ensemble
  readonly #readFacts: ReadFacts

  constructor(plan: RunPlan, ensemble: Ensemble, readFacts: ReadFacts) {
    this.#plan = plan
    this.#ensemble = ensemble
    this.#readFacts = readFacts
  }

  /** @param before counters that were just read @returns null after the first phase, and for servers that copy nothing */
  async begin(before: ServerCounters): Promise<EndWatch | null> {
    const { production, remote, faults = [] } = this.#plan
    if (this.check !== undefined || production === undefined || production.inputs.length === 0 || remote !== null)
      return null
    const startMs = performance.now()
    const usage = await this.#ensemble.usage()
    return async (recorded) => {
      const loadSeconds = recorded[0]?.seconds ?? 0
      if (loadSeconds === 0) return
      const cpuSeconds = warmCpuSeconds(usage, await this.#ensemble.usage())
      // A server that starts again also counts from 0 again.
      const after = faults.length === 0 ? await this.#ensemble.counters() : null
      const seconds = (performance.now() - startMs) / 1_000
      const facts = this.#readFacts(before, after ?? before, after === null ? 0 : seconds)
      this.check = judgeCopy(this.#plan, production, {
        facts: withoutChecks(facts, recorded, seconds),
        breakdown: after && breakdownBetween(before, after),
        seconds,
        loadSeconds,
        requests: PhaseFigures.operationsIn(recorded),
        cpuSeconds: after !== null && cpuSeconds > 0 ? cpuSeconds : null,
      })
    }
  }
}

/** The sessions that check answers get notifications, also beside a load that has none. */
function withoutChecks(facts: Facts, recorded: readonly RecordedPhase[], seconds: number): Facts {
  const all = facts.notificationsPerSecond
  const count = summedAnswers(recorded).answers?.watchBeforeData?.checked ?? 0
  return all === undefined
    ? facts
    : { ...facts, notificationsPerSecond: { ...all, value: Math.max(0, all.value - count / seconds) } }
}
