import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { sectionsOf } from '../../../test/platforms/checklist.ts'
import type { Outcome } from '../case.ts'
import type { Service, Tree } from '../programs/service.ts'
import type { Site } from '../site/site.ts'
import { figureText, tableText } from '../table.ts'
import { Operator, type Plan } from './operator.ts'

/** An election and a new connection take less. A longer time without a write is an outage. */
const LONGEST_ELECTION_MS = 15_000

/** The answer of Ledger.java. */
interface Audit {
  readonly lostWrites: number
  readonly treeZnodes: number
  readonly acknowledgedAtMs: readonly number[]
}

/** Follows the checklist of a plan while the program runs, and checks its data, its writes and its sessions. */
export async function followPlan(site: Site, program: Service, tree: Tree, plan: Plan): Promise<Outcome> {
  const { folder } = plan
  const stages = sectionsOf(readFileSync(join(folder, 'CHECKLIST.md'), 'utf8')).filter(({ title }) =>
    title.startsWith('Stage'),
  )
  if (stages.length === 0) throw new Error(`the checklist in ${folder} has no stage`)
  await program.do('ledger')
  const operator = new Operator(site, program, plan)
  const periods = []
  for (const stage of stages) {
    const fromMs = Date.now()
    const sessions = site.tap.sessions.size
    await operator.follow(stage)
    // The program opens a session only in place of one that it has lost.
    periods.push({ stage, fromMs, toMs: Date.now(), lostSessions: site.tap.sessions.size - sessions })
  }
  const { lostWrites, treeZnodes, acknowledgedAtMs: times } = JSON.parse(await program.do('audit')) as Audit

  const problems: string[] = []
  if (lostWrites > 0 || treeZnodes !== tree.znodes) problems.push('data is lost')
  const rows = periods.map(({ stage, fromMs, toMs, lostSessions }) => {
    const gapMs = Math.max(...times.map((ms, at) => (ms > fromMs && ms <= toMs ? ms - (times[at - 1] ?? ms) : 0)))
    if (!stage.statesOutage && (gapMs > LONGEST_ELECTION_MS || lostSessions > 0))
      problems.push(`${stage.title} has an outage or ends sessions, and states no outage`)
    return [stage.title, stage.statesOutage ? 'yes' : 'no', figureText(gapMs, 'ms'), String(lostSessions)]
  })
  const lines = [
    tableText(['stage', 'stated outage', 'longest time without a write', 'lost sessions'], rows),
    '',
    `${lostWrites} of ${times.length} acknowledged writes are lost, and ${treeZnodes} of ${tree.znodes} znodes remain.`,
    ...operator.skipped.map((step) => `- Skipped: ${step}`),
    ...problems.map((problem) => `- FAIL: ${problem}`),
  ]
  return { text: lines.join('\n'), isPassed: problems.length === 0 }
}
