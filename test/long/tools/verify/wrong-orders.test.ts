/** Plans with a planted fault. The rehearsal must find each one on real servers. */
import { expect, test } from 'vitest'
import type { Action, Stage } from '../../../../src/advice/rollout/change-plan.ts'
import { planChange } from '../../../../src/advice/rollout/plan-change.ts'
import { rehearse } from '../../../../src/tools/verify/rehearsal/rehearse.ts'
import type { Planner } from '../../../../src/tools/verify/rehearsal/script.ts'
import { homeOf, RELEASE_3_9 } from '../../../releases/releases.ts'
import { sideOf } from '../../../tools/verify/rehearsal/accounted.ts'
import { ensembleOf, SINGLE, THREE, zooCfg } from '../../../tools/verify/rehearsal/sample-files.ts'
import { CLIENT_SASL, JAAS, QUORUM_SASL, quorumTls, withClientTls } from './secure-files.ts'

type Fault = (stages: readonly Stage[]) => readonly Stage[]

const HOME = homeOf(RELEASE_3_9)

const lastStageOnly: Fault = (stages) => stages.slice(-1)
const withActions =
  (change: (actions: readonly Action[]) => readonly Action[]): Fault =>
  (stages) =>
    stages.map((stage) => ({ ...stage, actions: change(stage.actions) }))
const only =
  (...actions: readonly Action[]): Fault =>
  (stages) =>
    withActions(() => actions)(lastStageOnly(stages))
const without = (kind: Action['kind']): Fault =>
  withActions((actions) => actions.filter((action) => action.kind !== kind))
const stop = (...ids: number[]): Action => ({ kind: 'stop', ids, isGuarded: false })
const start = (ids: number[], emptyIds: number[]): Action => ({ kind: 'start', ids, emptyIds, initializedIds: [] })
const restart = (...ids: number[]): Action => ({ kind: 'restart', ids, isGuarded: false, moves: [] })

test.each<[string, string, string, Fault, RegExp]>([
  [
    'two empty servers elect a leader first',
    SINGLE,
    THREE,
    only(stop(1), start([2, 3], [2, 3]), start([1], [])),
    /without the znodes|server 1 did not/,
  ],
  [
    'all new servers start with only the new list',
    THREE,
    ensembleOf([4, 5, 6]),
    only(start([4, 5, 6], [4, 5, 6])),
    /separate ensembles/,
  ],
  [
    'the fourth voter stops first',
    ensembleOf([1, 2, 3, 4]),
    THREE,
    only(stop(4), restart(1, 2, 3)),
    /the plan states no outage/,
  ],
  [
    'TLS between servers comes in one round (ZOOKEEPER-236)',
    THREE,
    THREE + quorumTls(1),
    lastStageOnly,
    /did not serve/,
  ],
  ['a new CA comes in one round', THREE + quorumTls(1), THREE + quorumTls(2), lastStageOnly, /did not serve/],
  ['SASL between servers comes in one round', THREE, THREE + QUORUM_SASL, lastStageOnly, /did not serve/],
  [
    'the plain port closes before the clients move',
    SINGLE,
    withClientTls(SINGLE, 1),
    without('move-clients'),
    /requires TLS/,
  ],
  [
    'a login is required before the clients have one',
    SINGLE,
    SINGLE + CLIENT_SASL,
    without('move-clients'),
    /requires a login/,
  ],
  [
    'local sessions come with the leader last',
    THREE,
    `${THREE}localSessionsEnabled=true\nlocalSessionsUpgradingEnabled=true\n`,
    only(restart(1, 2, 3)),
    /new session.*SESSIONEXPIRED/,
  ],
  [
    'the tick falls from 6000 to 500 ms in one round',
    THREE.replace('=2000', '=6000'),
    THREE.replace('=2000', '=500'),
    lastStageOnly,
    /whenever no client wrote.*Read timed out/,
  ],
  [
    'digest.enabled changes in one round',
    `${THREE}digest.enabled=false\n`,
    THREE,
    only(restart(1, 2, 3)),
    /Not able to find valid snapshots/,
  ],
  [
    'the files stay in a dataDir whose name has a comment',
    THREE.replace('sample', 'sample # snapshots'),
    THREE,
    only(restart(1, 2, 3)),
    /empty dataDir.*copying from the other servers/,
  ],
  [
    'the log stays in the former dataLogDir',
    `${THREE}dataLogDir=/log\n`,
    THREE,
    only(restart(1, 2, 3)),
    /without its transaction log/,
  ],
  [
    'the log stays among the snapshots',
    SINGLE,
    `${SINGLE}dataLogDir=/log\n`,
    only(restart(1)),
    /Snapshot directory has log files/,
  ],
  [
    'a compressed backup is restored as it is',
    SINGLE,
    `${SINGLE}snapshot.compression.method=gz\n`,
    (stages) => stages.map((stage) => ({ ...stage, wayBack: { ...stage.wayBack, decompress: null } })),
    /restore of a backup/,
  ],
])('fails if %s', async (_, before, after, fault, harm) => {
  const old = sideOf(zooCfg(before, JAAS), HOME)
  const planner: Planner = (from, to, options) => {
    const plan = planChange(from, to, options)
    return plan.kind === 'stages' && from === old.deployment ? { ...plan, stages: fault(plan.stages) } : plan
  }
  const { verdict, reason } = await rehearse(old, sideOf(zooCfg(after, JAAS), HOME), { planner })
  expect([verdict, reason]).toEqual(['failed', expect.stringMatching(harm)])
})
