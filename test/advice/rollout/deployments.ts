import { Secret } from '../../../src/base/kernel/secret.ts'
import { parseRelease } from '../../../src/config/catalogue/release.ts'
import type { Deployment } from '../../../src/config/deployment/deployment.ts'
import { ALL_KNOWN } from '../../../src/config/catalogue/knowledge.ts'
import type { ChangePlan, StagedPlan } from '../../../src/advice/rollout/change-plan.ts'
import { planChange } from '../../../src/advice/rollout/plan-change.ts'

export const THREE = '1=zk1 2=zk2 3=zk3'
export const FIVE = `${THREE} 4=zk4 5=zk5`
export const PEER_TLS = 'sslQuorum=true ssl.quorum.keyStore.location=/a.key ssl.quorum.trustStore.location=/a.ca'
export const PEER_SASL = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map(
  (name) => `quorum.auth.${name}=true`,
)

export const KERBEROS = `${PEER_SASL.join(' ')} quorum.auth.kerberos.servicePrincipal=zk/_HOST`

/** @param words members such as `1=zk1 2=zk2:observer`, and settings; `key=` removes one of the usual lines */
export function fileWith(words: string): string {
  const usual = 'tickTime=2000 initLimit=10 syncLimit=5 dataDir=/data clientPort=2181 admin.enableServer=false'
  const lines = `${usual} ${words}`.split(' ').map((word) => word.replace(/^(\d+=[\w.]+)/, 'server.$1:2888:3888'))
  const last = new Map(lines.map((line) => [line.split('=')[0], line]))
  return [...last.values()].flatMap((line) => (/=./.test(line) ? `${line}\n` : [])).join('')
}

export function deploymentOf(text: string, version = ''): Deployment {
  const release = parseRelease(version)
  return {
    name: 'zoo.cfg',
    servers: [{ file: 'zoo.cfg', knowledge: ALL_KNOWN, text: new Secret(text), ...(release && { release }) }],
  }
}

export function planBetween(before: string, after: string, from = '', to = from): ChangePlan {
  return planChange(deploymentOf(fileWith(before), from), deploymentOf(fileWith(after), to))
}

export function planWithout(downIds: readonly number[], before: string, after: string, version = ''): ChangePlan {
  return planChange(deploymentOf(fileWith(before), version), deploymentOf(fileWith(after), version), { downIds })
}

export function staged(plan: ChangePlan): StagedPlan {
  if (plan.kind !== 'stages') throw new Error(plan.why)
  return plan
}
