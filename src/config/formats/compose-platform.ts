/** Docker Swarm, Ansible and CI services describe containers with the fields of Compose, but its commands do not reach them. */
import { assumed, KNOWN, type Knowledge } from '../catalogue/knowledge.ts'
import type { YamlNode } from './yaml-node.ts'

/** The fields of `deploy` that are usual without Swarm. */
const PLAIN_DEPLOY = ['resources', 'replicas']

export function composePlatform(root: YamlNode, service: YamlNode): Knowledge {
  const services = root.at('services').fields.map(({ value }) => value)
  if (!services.includes(service))
    return { kind: 'unknown', why: 'the program that starts this container, which is not a service in a Compose file' }
  const field = services.flatMap((each) => each.at('deploy').fields).find(({ name }) => !PLAIN_DEPLOY.includes(name))
  const [sign] = [
    field !== undefined && `deploy.${field.name}`,
    (service.at('deploy', 'replicas').text ?? '1') !== '1' && 'replicas of a server',
    service.at('hostname').text?.includes('{{.') === true && 'a template as a host name',
    root.at('networks').fields.some(({ value }) => value.at('driver').text === 'overlay') && 'an overlay network',
  ].filter((each) => each !== false)
  return sign === undefined ? KNOWN : assumed(`Docker Swarm runs this file, which has ${sign}`)
}
