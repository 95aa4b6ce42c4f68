/** Faults that hit running servers: in their folders, their JVM options, their ports or their files. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

import { expect } from 'vitest'
import { Secret } from '../../../../src/base/kernel/secret.ts'
import { parseRelease } from '../../../../src/config/catalogue/release.ts'
import type { Release } from '../../../../src/config/catalogue/release.ts'
import type { DeployedServer } from '../../../../src/config/deployment/deployment.ts'
import type { HostFacts } from '../../../../src/config/deployment/host-facts.ts'
import { readJvmOptions } from '../../../../src/config/deployment/jvm-options.ts'
import { ServerView } from '../../../../src/config/deployment/server-view.ts'
import { hostFactsOf } from '../../../../src/files/host-facts.ts'
import { LOCAL_FILES } from '../../../../src/files/local-files.ts'
import { readDeployment } from '../../../../src/files/server-files.ts'
import { ALL_KNOWN } from '../../../../src/config/catalogue/knowledge.ts'
import { findingOf } from '../../../../src/advice/lint/finding.ts'
import { lint } from '../../../../src/advice/lint/lint.ts'
import type { LintFinding } from '../../../../src/advice/lint/lint-rule.ts'
import { RULE_TEXTS } from '../../../../src/advice/lint/rule-texts.ts'
import type { RuleId } from '../../../../src/advice/lint/rule-texts.ts'
import type { RiskId } from '../../../../src/advice/lint/security/risk-texts.ts'
import { securityRisks } from '../../../../src/advice/lint/security/security-risks.ts'
import { LiveApache } from '../../../releases/live-apache.ts'
import { homeOf } from '../../../releases/releases.ts'
import { edited, followSteps } from './operator.ts'
import type { Action } from './operator.ts'
import { Production } from './production.ts'

/**
 * `cause` null: the servers run with the fault from the start. The fix must match `says`, and `action` gets the groups of
 * the match. Without the two, the fix names its edit of zoo.cfg.
 */
export type Fault = readonly [rule: RuleId | RiskId, cause: Action | null, says?: RegExp, action?: Action]

export interface Incident {
  /** The zoo.cfg of the first start. */
  readonly text: string
  readonly prepare?: (production: Production) => void
  /** Another release than 3.9; `installed` is 3.8.0. */
  readonly release?: string
  /** Replaces facts of this machine. */
  readonly machine?: (real: HostFacts) => HostFacts
  /** One after the other, on the same servers. */
  readonly faults: readonly Fault[]
}

/** Lint does not see the causes that these cases have, such as a missing DNS record, so the test takes the texts of the rule. */
const UNSEEN: readonly Fault[0][] = [
  ...(['client-port-in-use', 'election-port-unbindable', 'client-address-unresolvable'] as const),
  ...(['peer-hostname-unresolvable', 'maxbuffer-differs-from-clients', 'maxbuffer-lowered'] as const),
]

/** If this file is in the folder of the servers, lint reads it instead of zoo.cfg. */
export const COMPOSE_FILE = 'compose.yaml'

/** Server 1 has each fault first. After each fix the client has its session, the data is there and the finding is gone. */
export async function followIncident(usual: LiveApache, incident: Incident): Promise<void> {
  const { text, prepare, release: version, faults } = incident
  const apache = version === undefined ? usual : await LiveApache.find(version === 'installed' ? null : homeOf(version))
  const release = parseRelease(apache.version) ?? expect.unreachable(apache.version)
  await using production = await Production.open(apache, text, prepare)
  for (const [id, cause, says, action] of faults) {
    const rule = RULE_TEXTS.find((each) => each.id === id)
    const reported = (): LintFinding | undefined =>
      findingsIn(production, incident, release).find((each) => each.rule === id)
    await cause?.(production)
    const finding =
      reported() ??
      (rule !== undefined && UNSEEN.includes(id)
        ? findingOf(
            rule,
            { entry: null, key: null, what: '' },
            new ServerView({ file: 'zoo.cfg', knowledge: ALL_KNOWN, text: new Secret(text) }, release),
          )
        : expect.unreachable(`${id} does not report:\n${production.text}`))
    if (rule?.enforcement === 'startup-refusal' || rule?.enforcement === 'jvm-refusal')
      await production.expectRefusal(1)
    const applyFix: Action = () => {
      if (says === undefined) return void (production.text = edited(production.text, finding))
      const match = says.exec(finding.mend) ?? expect.unreachable(`cannot follow ${id}: ${finding.mend}`)
      return action?.(production, ...match.slice(1))
    }
    if (finding.rollout?.kind === 'steps') await followSteps(production, finding, finding.rollout.steps, applyFix)
    else {
      await applyFix(production)
      await production.restartEach()
    }
    await production.expectIntact()
    expect(reported(), `${id} after its fix`).toBeUndefined()
  }
}

function findingsIn(production: Production, { machine }: Incident, release: Release): readonly LintFinding[] {
  const compose = join(production.folder, COMPOSE_FILE)
  if (existsSync(compose)) return lint(readDeployment(compose).servers, release)
  const servers = production.ids.map((id) => filesOf(production, id, machine))
  const local = {
    ...LOCAL_FILES,
    isReadableByAll: (path: string) => LOCAL_FILES.isReadableByAll(production.path(1, path)),
  }
  return [...lint(servers, release), ...securityRisks(servers, release, local)]
}

function filesOf(production: Production, id: number, machine: Incident['machine']): DeployedServer {
  const data = production.value('dataDir')
  const log = production.value('dataLogDir')
  const dataDir = production.path(id, data ?? '')
  const facts = hostFactsOf(dataDir, log === null ? null : production.path(id, log))
  const real = facts && {
    ...facts,
    programAt: (port: number, address: string | null) =>
      facts.programAt?.(Number(production.port(id, String(port))), address) ?? null,
  }
  const myid = join(dataDir, 'myid')
  const { javaEnv, dynamic } = production
  return {
    file: id === 1 ? 'zoo.cfg' : `${id}/zoo.cfg`,
    knowledge: ALL_KNOWN,
    text: new Secret(id === 1 ? production.text : production.textOf(id)),
    myid: existsSync(myid) ? { file: `${id}/myid`, text: new Secret(readFileSync(myid, 'latin1')) } : null,
    host: real === null ? null : (machine?.(real) ?? real),
    jvm: javaEnv === '' ? null : readJvmOptions('java.env', javaEnv),
    ...(production.value('dynamicConfigFile') === null
      ? {}
      : { dynamic: dynamic === null ? null : { file: 'zoo.cfg.dynamic', text: new Secret(dynamic) } }),
  }
}
