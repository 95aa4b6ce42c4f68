import type { Action, Stage } from '../../../../src/advice/rollout/change-plan.ts'
import { planChange } from '../../../../src/advice/rollout/plan-change.ts'
import { deploymentOf, staged } from '../../rollout/deployments.ts'
import type { Production } from './production.ts'

/** Runs the plan from the file of the running servers to `production.text`. */
export async function followMemberPlan(production: Production): Promise<void> {
  const target = production.text
  const plan = staged(planChange(deploymentOf(production.textOf(production.ids[0] ?? 1)), deploymentOf(target)))
  for (const stage of plan.stages) {
    production.text = stage.servers.at(-1)?.files.text.reveal() ?? ''
    for (const action of stage.actions) await follow(production, action, stage)
  }
  production.text = target
}

async function follow(production: Production, action: Action, stage: Stage): Promise<void> {
  switch (action.kind) {
    case 'start':
      for (const id of action.ids) production.install(id)
      return production.start(...action.ids)
    case 'stop':
      return void (await Promise.all(action.ids.map((id) => production.stop(id))))
    case 'restart': {
      const leader = stage.servers.length === 1 ? null : await production.leader()
      return production.restartEach(
        action.ids.toSorted((one, other) => Number(one === leader) - Number(other === leader)),
      )
    }
    case 'hand-over':
      return production.handOver(action.id)
    case 'move-clients':
      if (action.clients.ids.length === 0) return
      await production.client.connected({ timeoutMs: 60_000 })
      production.ids = action.clients.ids
      return production.connect(false)
    case 'manual':
    case 'back-up':
      return
    default:
      throw new Error(`cannot follow the action ${action.kind}`)
  }
}
