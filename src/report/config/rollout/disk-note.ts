/** The guards have no `--admin-port`: it turns a missing AdminServer into a no, and no file proves that one answers. */
import { isWithin } from '../../../config/catalogue/release.ts'
import { WORDS_KEY } from '../../../config/deployment/four-letter-words.ts'
import { offersAdminServer } from '../../../advice/rollout/admin-reach.ts'
import type { StagedPlan } from '../../../advice/rollout/change-plan.ts'
import { allServers } from '../../../advice/rollout/stateful-set.ts'
import { code, words, type Text } from '../../document/text.ts'
import { adminFlag, allowsWord } from './checks.ts'
import { stageView } from '../../../advice/rollout/traits.ts'

const UNCHECKED = 'The check before each stop cannot detect a hung disk on the other servers'

/** @returns '' if the check before a stop sees a hung disk in every stage */
export function diskNote(plan: StagedPlan): Text {
  if (plan.servers.length < 3) return ''
  const all = allServers(plan)
  if (all.some(({ release }) => release !== null && isWithin(release, '<3.6')))
    return `${UNCHECKED} on releases before 3.6.`
  const hidden = all.find((server) => !allowsWord(server, 'mntr'))
  if (hidden === undefined) return ''
  const line = code(`${WORDS_KEY}=${stageView(hidden).written(WORDS_KEY) || 'srvr'},mntr`)
  const when = plan.stages[0]?.servers.every((server) => allowsWord(server, 'mntr'))
    ? 'until stage 1 allows mntr'
    : words`unless they allow mntr, as with ${line}`
  const flag = adminFlag(all)
  const isCommon = all.every(
    (server) => offersAdminServer(stageView(server), server.members) && adminFlag([server]) === flag,
  )
  const other =
    flag === ''
      ? ' An AdminServer that answers on its default port also shows the disk.'
      : words` If each AdminServer answers, you can add ${code(flag.trim())} to that check instead.`
  return words`${UNCHECKED} ${when}.${isCommon ? other : ''}`
}
