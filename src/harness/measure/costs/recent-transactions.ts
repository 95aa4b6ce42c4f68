/** A server keeps its latest transactions in memory, for followers that fall behind. Source: ZKDatabase.committedLog. */
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { GeneratorPool } from '../generators/generator-pool.ts'
import { PhaseFigures } from '../result/phase-figures.ts'
import { isWrite } from '../../../plan/model/read-or-write.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

const KEY = 'commitLogCount'
/** Fewer bytes do not show in a heap. */
const KEPT_BYTES_MIN = 2 ** 20
const STEP_MS = 400
const STEPS_MAX = 25

/** Sends as many writes as a server keeps, because a short run at the rate of production has fewer. */
export async function fillRecentTransactions(plan: RunPlan, pool: GeneratorPool, name: string): Promise<void> {
  const kept = settingsOf(plan).number(KEY) ?? defaultNumber(KEY)
  if (plan.engine !== 'apache' || kept * (plan.production?.transactionBytes?.value ?? 0) < KEPT_BYTES_MIN) return
  for (let step = 0, writes = 0; step < STEPS_MAX && writes < kept; step++) {
    const recorded = await pool.run({ name, load: { kind: 'closed' }, durationMs: STEP_MS })
    if (recorded.length === 0) return
    writes += PhaseFigures.operationsIn(recorded, isWrite)
  }
}
