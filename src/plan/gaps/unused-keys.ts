/** Keys that need something else in the plan. They are no error, because another point of a sweep can have it. */
import { shownValue } from '../../config/zoocfg/secrets.ts'
import { CREATIONS, weightIn } from '../workload/load/split-mix.ts'
import { originText } from '../model/origin.ts'
import type { OperationKind, PlanGap, RunPlan } from '../model/plan.ts'
import type { Statement } from './lost-values.ts'
import { settingsOf } from '../model/plan-settings.ts'

interface Need {
  readonly keys: RegExp
  readonly isMet: (plan: RunPlan) => boolean
  /** Follows "without". */
  readonly what: string
  readonly mend: string
}

const NEEDS: readonly Need[] = [
  ofOperations(/^writeSize$/, 'set', 'multi', ...CREATIONS),
  ofOperations(/^writtenKeys$/, 'set', 'multi'),
  ofOperations(/^(readSize|readKeys)$/, 'get', 'sync'),
  {
    keys: /^requestsInRow$/,
    isMet: ({ load }) => load.kind !== 'closed',
    what: 'a fixed rate',
    mend: 'Measure with --rate.',
  },
  {
    keys: /^watchedPaths$/,
    isMet: ({ state }) => state !== undefined && state.watches + state.persistentWatches > 0,
    what: 'standing watches',
    mend: 'Add --watches.',
  },
  {
    keys: /^ssl\.(?!quorum\.)/,
    isMet: ({ clients }) => clients.tls !== 'none',
    what: 'TLS for clients',
    mend: 'Add --profile tls-client.',
  },
  {
    keys: /^ssl\.quorum\./,
    isMet: (plan) => settingsOf(plan).isTrue('sslQuorum'),
    what: 'TLS between servers',
    mend: 'Add --profile tls-quorum.',
  },
  {
    keys: /^metricsProvider\.http(Port|Host)$/,
    isMet: ({ keepsPorts }) => keepsPorts === true,
    what: 'fixed ports, and test servers take free ones',
    mend: 'Start the servers with zktune up.',
  },
  {
    keys: /^(roundTrip|initLimit|syncLimit|leaderServes)$/,
    isMet: ({ voters, observers }) => voters + observers > 1,
    what: 'further servers',
    mend: 'Use --servers 3.',
  },
]

function ofOperations(keys: RegExp, ...kinds: readonly OperationKind[]): Need {
  const isMet = ({ workload }: RunPlan): boolean => weightIn(workload.mix, kinds) > 0
  return { keys, isMet, what: `the operation ${kinds[0]}`, mend: `Add --set mix.${kinds[0]}=50.` }
}

/** Only those of `--set`: a file or a profile also serves other runs. */
export function unusedKeys(plan: RunPlan, statements: readonly Statement[]): readonly PlanGap[] {
  return statements.flatMap(({ origin, values }) =>
    [...(origin.kind === 'flag' ? values : [])].flatMap(([key, value]): readonly PlanGap[] => {
      const need = NEEDS.find(({ keys, isMet }) => keys.test(key) && !isMet(plan))
      if (need === undefined) return []
      const what = `${key} has no effect without ${need.what}`
      return [{ kind: 'unused', key, value: shownValue(key, value), where: originText(origin), what, mend: need.mend }]
    }),
  )
}
