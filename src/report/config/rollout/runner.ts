/** The steps that stop and start one server, in the way in which it runs. */
import { shellWord } from '../../../base/text/command-line.ts'
import type { DeployedServer } from '../../../config/deployment/deployment.ts'
import { DEBIAN } from '../../../config/formats/start-script.ts'

/** Each text follows "Stop server 1" or "Start server 1". */
interface Runner {
  readonly stop: string
  /** With the installed files. */
  readonly start: string
  /** With the files that it had. */
  readonly resume: string
  /** Runs a shell command on the data folders of the stopped server. */
  readonly onData: (command: string) => string
}

export function quoted(command: string): string {
  return `\`${command}\``
}

/** The service or the unit; null: it has none. */
export function serviceOf({ container, unit }: DeployedServer): string | null {
  return container?.statefulSet?.name ?? container?.name ?? unit?.name ?? null
}

/**
 * @param name of the service, as a word of the shell
 * @param isByProject true if the installed Compose file may lack the service
 */
export function runnerOf(
  { container, unit, made, jvm, file }: DeployedServer,
  name: string,
  isByProject: boolean,
): Runner {
  const onMachine = (command: string): string => `: ${quoted(command)}. Run it as the user of the server.`
  const commands = (stop: string, start: string, resume = start): Runner => ({
    stop: `: ${quoted(stop)}`,
    start: `: ${quoted(start)}`,
    resume: `: ${quoted(resume)}`,
    onData: onMachine,
  })
  if (container?.platform === 'compose') {
    const project = `docker compose${isByProject ? ' -p "$PROJECT"' : ''}`
    return {
      ...commands(
        `${project} stop ${name}`,
        `docker compose up -d --no-deps --force-recreate ${name}`,
        `${project} start ${name}`,
      ),
      onData: (command) =>
        `: ${quoted(`docker compose run --rm --no-deps --entrypoint sh ${name} -c ${shellWord(command)}`)}. Give the folders to the user of the new image.`,
    }
  }
  if (container !== undefined) {
    const start = ': apply its objects, and none of another server. Scale it back to one replica.'
    return {
      stop: ': scale its own Deployment or StatefulSet to no replicas, and wait until the pod is gone.',
      start,
      resume: ': scale it back to one replica.',
      onData: inInitContainer,
    }
  }
  if (unit !== undefined)
    return commands(
      `systemctl stop ${name}`,
      `systemctl daemon-reload && systemctl start ${name}`,
      `systemctl start ${name}`,
    )
  if (jvm?.script === DEBIAN) return commands('systemctl stop zookeeper', 'systemctl start zookeeper')
  const isOfOtherProduct = (made?.writer ?? null) !== null || /\.(properties|conf)$/.test(file)
  return isOfOtherProduct
    ? { stop: '.', start: '.', resume: '.', onData: onMachine }
    : commands('zkServer.sh stop', 'zkServer.sh start')
}

export function inInitContainer(command: string): string {
  return `: add an init container with the mounts and the user of the server to the manifest, and let it run ${quoted(command)}`
}
