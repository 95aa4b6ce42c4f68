/** The texts of the rules in `checks-ensemble.ts`. */
import * as fix from '../fix-class.ts'
import type { RuleText } from '../lint-rule.ts'

export const ENSEMBLE_RULES = [
  {
    id: 'quorum-settings-differ',
    severity: 'error',
    enforcement: 'advice',
    losesQuorum: true,
    when: 'tickTime, initLimit, syncLimit, the server list, groups, jute.maxbuffer, reconfigEnabled, digestAlg or fips-mode differ between servers',
    why: "For some settings only the leader's value is used, so the behavior changes with each election. Others cause different timeouts, or records that a server cannot read.",
    mend: 'Use the same value on all servers. Generate all files from one source.',
    rollout: fix.first(
      'The value that you choose changes the other servers.',
      'Read the steps of that setting with zktune explain KEY. For jute.maxbuffer, choose the highest value.',
    ),
    source: 'advice',
  },
  {
    id: 'observer-master-differs',
    severity: 'warning',
    enforcement: 'advice',
    when: 'observerMasterPort differs between servers',
    why: 'An observer uses its own value to connect to the other servers, so the value must be the same everywhere.',
    mend: 'Set the same observerMasterPort on all servers.',
    rollout: fix.SAME_OBSERVER_PORT,
    source: 'QuorumPeer.updateObserverMasterList',
  },
  {
    id: 'myid-used-twice',
    severity: 'error',
    enforcement: 'runtime-failure',
    losesQuorum: true,
    when: 'two servers of one ensemble have the same number in myid',
    why: "The two servers replace each other's connections, so neither can join the ensemble.",
    mend: 'Write the number of its own server.N line into each myid file.',
    rollout: fix.OWN_ID,
    source: 'QuorumCnxManager',
  },
] as const satisfies readonly RuleText[]
