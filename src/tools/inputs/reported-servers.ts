import type { RunningServer } from '../../advice/explain/drift.ts'
import { heapBytesIn, releaseIn } from '../../harness/ensemble/answers/answer-values.ts'
import type { InputAnswer } from './read-inputs.ts'

/** The servers that have told their settings, live or in a saved answer. Of several answers of one server, the last counts. */
export function reportedServers(answers: readonly InputAnswer[]): readonly RunningServer[] {
  const reporting = answers.filter(({ answer, live }) => live !== null || answer.settings.has('tickTime'))
  const servers = new Map<string, RunningServer>()
  for (const { file, answer, live } of reporting) {
    const { settings, members, properties, counters, instance } = answer
    const id = settings.get('serverId')
    const isShared = reporting.filter((each) => each.file === file).length > 1
    const name = isShared && (instance !== '' || id !== undefined) ? `${instance || `server ${id}`} in ${file}` : file
    servers.set(live !== null || id === undefined ? name : id, {
      name,
      conf: settings,
      members,
      isStandalone: counters.get('server_state') === 'standalone',
      // Every JVM of Apache has some, so none means that they were not reported.
      properties: live === null || properties.size === 0 ? null : properties,
      release: releaseIn(answer),
      heapBytes: heapBytesIn(answer.environment),
    })
  }
  return [...servers.values()]
}
