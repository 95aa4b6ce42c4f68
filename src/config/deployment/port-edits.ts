/** Publishes a port of a Compose service. */
import { appended, lineOffset, nodesAt } from '../formats/yaml-edits.ts'
import type { ServicePort } from './change-keys.ts'
import type { DeployedServer } from './deployment.ts'
import { impossible, type Edit, type EditedFiles } from './variable-edits.ts'

/** The mapping to `port` leads to `target` instead. Without such a mapping, the service gets a new one. */
export interface PortChange extends ServicePort {
  readonly kind: 'port'
  readonly target: number
}

const NOT_HERE = impossible('zktune cannot change the ports in this file')

export function lacksPort({ container }: DeployedServer, service: string, port: number): boolean {
  return container?.name === service && container.ports?.some(({ containerPort }) => containerPort === port) !== true
}

export function nextPortEdit(server: DeployedServer, change: PortChange, files: EditedFiles): Edit | null {
  const { container } = server
  const { service, port, target } = change
  if (container === undefined || !lacksPort(server, service, target)) return null
  const { file } = container
  const text = files.textOf(file) ?? ''
  const place = container.ports?.find(({ containerPort }) => containerPort === port)?.place
  if (place === undefined) {
    const own = nodesAt(text, container.place).at(-1)
    const edit = own === undefined ? null : appended(own, 'ports', [`${target}:${target}`])
    return edit === null ? NOT_HERE : { kind: 'text', file, ...edit }
  }
  const entry = nodesAt(text, place).at(-1)
  const value = entry?.text === null ? entry.at('target') : entry
  const written = value?.text ?? ''
  const changed = written.replace(new RegExp(`(?<=^|:)${port}(?=(/tcp)?$)`), String(target))
  if (value === undefined || changed === written) return NOT_HERE
  const start = text.indexOf(written, lineOffset(text, value.place.line) + value.place.column - 1)
  return start === -1 ? NOT_HERE : { kind: 'text', file, start, end: start + written.length, text: changed }
}
