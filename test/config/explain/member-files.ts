import { Secret } from '../../../src/base/kernel/secret.ts'
import { ServerView } from '../../../src/config/deployment/server-view.ts'
import { valueDifferences, type ValueDifference } from '../../../src/config/explain/value-diff.ts'

/** @param members such as `1=zk1 2=zk2:observer`; empty: a standalone server */
export function fileWith(members: string): string {
  const lines = members.replaceAll(/(\d+=\w+)(\S*) ?/g, 'server.$1:2888:3888$2\n')
  return `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\nadmin.enableServer=false\n${lines}`
}

export function memberDifferences(before: string, after: string): readonly ValueDifference[] {
  const view = (members: string): ServerView =>
    new ServerView({ file: 'zoo.cfg', text: new Secret(fileWith(members)) }, { major: 3, minor: 9 })
  return valueDifferences(view(before), view(after)).filter(({ key }) => key.startsWith('server.'))
}

export function stepsBetween(before: string, after: string): string {
  const rollout = memberDifferences(before, after)[0]?.rollout
  return rollout?.kind === 'steps' ? rollout.steps.join(' ') : ''
}
