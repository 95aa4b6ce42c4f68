/** Names and labels as the Kubernetes API accepts them. */
import { ZktuneError } from '../../../base/kernel/errors.ts'

/** RFC 1123, section 2.1, in lower case. */
const LABEL = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/
const SUBDOMAIN = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/
const LABEL_VALUE = /^(?:[A-Za-z0-9](?:[-\w.]{0,61}[A-Za-z0-9])?)?$/
const LABEL_KEY = /^(?:([^/]+)\/)?([A-Za-z0-9](?:[-\w.]{0,61}[A-Za-z0-9])?)$/
/** Registry, repository, tag and digest. */
const IMAGE =
  /^(?:[A-Za-z0-9.-]+(?::\d+)?\/)?[a-z0-9]+(?:[._/-]+[a-z0-9]+)*(?::\w[\w.-]{0,127})?(?:@sha256:[0-9a-f]{64})?$/

const NAMESPACE_LENGTH_MAX = 63
const SUBDOMAIN_LENGTH_MAX = 253
const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']

export interface NodeLabel {
  readonly key: string
  readonly value: string
}

export interface Toleration {
  readonly key: string
  readonly operator: 'Equal' | 'Exists'
  readonly value?: string
  /** Absent: all effects. */
  readonly effect?: string
}

/** A namespace, or the first part of other names. @throws ZktuneError BadConfigValue */
export function checkLabel(text: string, where: string, lengthMax = NAMESPACE_LENGTH_MAX): string {
  if (LABEL.test(text) && text.length <= lengthMax) return text
  const mend = `Use at most ${lengthMax} lower-case letters, digits and dashes, such as zktune.`
  throw bad(where, `"${text}" cannot be a name in Kubernetes`, mend)
}

/** @throws ZktuneError BadConfigValue */
export function checkStorageClass(text: string, where: string): string {
  if (SUBDOMAIN.test(text) && text.length <= SUBDOMAIN_LENGTH_MAX) return text
  throw bad(where, `"${text}" cannot be the name of a storage class`, 'List the names: kubectl get storageclass.')
}

/** @throws ZktuneError BadConfigValue */
export function checkImage(text: string, where: string): string {
  if (IMAGE.test(text)) return text
  const mend = 'Write [registry/]name[:tag] in lower case, such as registry.example.com/node:26-slim.'
  throw bad(where, `"${text}" cannot be the name of an image`, mend)
}

/** `pool=bench`. @throws ZktuneError BadConfigValue */
export function parseNodeLabel(text: string, where: string): NodeLabel {
  const [key = '', value, ...others] = text.split('=')
  if (isLabelKey(key) && value !== undefined && others.length === 0 && LABEL_VALUE.test(value)) return { key, value }
  const mend = 'Write label=value, such as pool=bench. List the labels: kubectl get nodes --show-labels.'
  throw bad(where, `"${text}" is not a label with its value`, mend)
}

/** `dedicated=bench:NoSchedule`, `dedicated:NoSchedule` or `dedicated`. @throws ZktuneError BadConfigValue */
export function parseToleration(text: string, where: string): Toleration {
  const [taint = '', effect, ...others] = text.split(':')
  const [key = '', value, ...values] = taint.split('=')
  const isTaint = isLabelKey(key) && LABEL_VALUE.test(value ?? '') && others.length === 0 && values.length === 0
  if (!isTaint || (effect !== undefined && !EFFECTS.includes(effect))) {
    const mend = `Write it as in kubectl taint: dedicated=bench:NoSchedule. The effects are ${EFFECTS.join(', ')}.`
    throw bad(where, `"${text}" is not a taint`, mend)
  }
  return {
    key,
    ...(value === undefined ? { operator: 'Exists' } : { operator: 'Equal', value }),
    ...(effect === undefined ? {} : { effect }),
  }
}

function isLabelKey(text: string): boolean {
  const [whole, prefix] = LABEL_KEY.exec(text) ?? []
  return (
    whole !== undefined && (prefix === undefined || (SUBDOMAIN.test(prefix) && prefix.length <= SUBDOMAIN_LENGTH_MAX))
  )
}

function bad(where: string, what: string, mend: string): ZktuneError {
  return new ZktuneError('BadConfigValue', { where, what, mend })
}
