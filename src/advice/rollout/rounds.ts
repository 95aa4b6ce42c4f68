/** Lays all changes of settings side by side, so that they share their rounds of restarts. */
import { counted } from '../../base/text/numbers.ts'
import type { Action, Hazard } from './change-plan.ts'
import { textOf, type Sides } from './ensemble.ts'
import type { MemberChange } from './member-change.ts'
import { manual, oldValues, type Holds, type Round } from './sequence.ts'
import type { SettingFacts } from './setting-facts.ts'
import { sequencesOf } from './setting-sequences.ts'

export interface SharedRound extends Required<Pick<Round, 'title' | 'holds' | 'first' | 'clients'>> {
  readonly holdsList: boolean
  /** After the clients have changed, and before the restarts. */
  readonly checks?: readonly Action[]
  /** After the restarts. */
  readonly last: readonly Action[]
  readonly hazards: readonly Hazard[]
  /** The setting for which all servers stop together; null: none. */
  readonly outage: { readonly key: string; readonly why: string } | null
}

/** The servers keep these while the members change. */
export const AGREED_KEYS = ['reconfigEnabled', 'localSessionsEnabled']
const NAMED_KEYS_MAX = 2
const NAMES: Readonly<Record<string, string>> = {
  'jvm.heapMiB': 'the heap',
  'jvm.options': 'the JVM options',
  'container.image': 'the image',
  'container.others': 'the container',
  'container.memoryMiB': 'the memory limit',
  'container.cores': 'the CPU limit',
  'container.cpus': 'the CPU limit',
  'container.openFiles': 'the limit of open files',
  'container.volumeGiB': 'the data volume',
  'container.logVolumeGiB': 'the log volume',
}

export function roundsOf(
  sides: Sides,
  settings: readonly SettingFacts[],
  members: MemberChange,
): readonly SharedRound[] {
  const isRolling = members.kind === 'restarts' || members.kind === 'reconfig'
  const together = settings.filter(({ precautions }) => precautions?.stopsAll === true)
  const isMixed = isRolling || (members.kind === 'none' && sides.before.servers.length > 1 && together.length === 0)
  const sequences = sequencesOf({ ...sides, keys: settings.map(({ key }) => key), isMixed })
  const free = settings.filter(({ key }) => !sequences.some(({ keys }) => keys.includes(key)))
  const stillCareful = settings.filter(({ key }) =>
    sequences.some((each) => each.keepsPrecautions === true && each.keys.includes(key)),
  )
  const agreed = members.kind === 'reconfig' ? [...AGREED_KEYS, 'standaloneEnabled'] : AGREED_KEYS
  const late = isRolling ? free.filter((each) => together.includes(each) || agreed.includes(each.key)) : []
  const byRound = [free.filter((each) => !late.includes(each)), late]
  return Array.from(
    { length: Math.max(byRound.length, ...sequences.map(({ rounds }) => rounds.length)) },
    (_, index) => {
      const rounds = sequences.flatMap((each) => each.rounds[index] ?? [])
      const own = byRound[index] ?? []
      const careful = [...own, ...(index === 0 ? stillCareful : [])].flatMap(({ key, precautions }) =>
        precautions === null ? [] : { key, ...precautions },
      )
      const outage = careful.find(({ stopsAll }) => stopsAll === true && sides.after.servers.length > 1) ?? null
      const reasons = [
        ...(index === 0 ? sequences.flatMap(({ keys, why }) => keys.map((key) => ({ key, why }))) : []),
        ...careful.filter((each) => each !== outage || (index === 0 && members.kind !== 'none')),
      ]
      const waiting = oldValues(index === 0 ? late.map(({ key }) => key) : [])
      return {
        title: titleOf([
          ...rounds.map(({ title }) => title),
          ...plainTitles(
            own.map(({ key }) => key),
            sides,
          ),
        ]),
        holds: rounds.reduce<Holds>((all, { holds }) => ({ ...all, ...holds }), waiting),
        holdsList: rounds.some(({ holdsList }) => holdsList === true),
        first: [
          ...careful.flatMap(({ key, first }) => first.map((text) => manual(key, text))),
          ...rounds.flatMap(({ first = [] }) => first),
        ],
        clients: rounds.reduce<SharedRound['clients']>((all, { clients }) => ({ ...all, ...clients }), {}),
        last: careful.flatMap(({ key, last }) => (last === undefined ? [] : manual(key, last))),
        hazards: reasons.map(({ key, why }): Hazard => ({ kind: 'caution', key, text: why })),
        outage,
      }
    },
  )
}

function plainTitles(keys: readonly string[], { after }: Sides): readonly string[] {
  const isUpgrade = keys.includes('release')
  const others = keys.filter((key) => !(isUpgrade && ['release', 'container.image'].includes(key)))
  const named =
    others.length > NAMED_KEYS_MAX
      ? counted(others.length, 'setting')
      : others.map((key) => NAMES[key] ?? key).join(' and ')
  return [
    ...(isUpgrade ? [`Change the release to ${textOf(after.servers[0], 'release')}`] : []),
    ...(others.length === 0 ? [] : [`Change ${named}`]),
  ]
}

function titleOf([first = 'Change the server lines', ...others]: readonly string[]): string {
  return [first, ...others.map((title) => title.replace(/^./, (letter) => letter.toLowerCase()))].join(', ')
}
