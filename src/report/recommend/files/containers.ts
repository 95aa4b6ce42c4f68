/**
 * The recommendation for container platforms. Each platform defines hosts, ports and folders itself. A comment at the top of each file
 * lists the settings that it does not contain.
 */
import { dockerCompose } from './docker-compose.ts'
import type { ContainerFile, ContainerInput } from './container-settings.ts'
import { stackable } from './stackable.ts'
import { statefulSet } from './stateful-set.ts'

export function containerFiles(input: ContainerInput): readonly ContainerFile[] {
  return [dockerCompose(input), statefulSet(input), stackable(input)]
}
