import { expect, test } from 'vitest'

import {
  checkImage,
  checkLabel,
  checkStorageClass,
  parseNodeLabel,
  parseToleration,
} from '../../../../src/harness/hosts/kubernetes/names.ts'

const WHERE = '--flag'

test.each([
  'node',
  'node:24-bookworm-slim',
  'docker.io/library/node:26',
  'public.ecr.aws/docker/library/node:26-slim',
  'localhost:5000/tools/zktune',
  `quay.io/team/node@sha256:${'0'.repeat(64)}`,
  'europe-docker.pkg.dev/my-project/mirror/node:26',
])('accepts the image %s', (text) => {
  expect(checkImage(text, WHERE)).toBe(text)
})

test.each(['Node:26', 'node 26', 'https://registry.example/node', 'node:', '-node', 'node:26 ', ''])(
  'refuses the image "%s"',
  (text) => {
    expect(() => checkImage(text, WHERE)).toThrow(/^--flag: .* Fix: /)
  },
)

test.each([
  ['cloud.google.com/gke-nodepool=bench', 'cloud.google.com/gke-nodepool', 'bench'],
  ['node.kubernetes.io/instance-type=m7g.2xlarge', 'node.kubernetes.io/instance-type', 'm7g.2xlarge'],
  ['kubernetes.io/hostname=ip-10-0-0-1.ec2.internal', 'kubernetes.io/hostname', 'ip-10-0-0-1.ec2.internal'],
  // Roles are labels without a value.
  ['node-role.kubernetes.io/worker=', 'node-role.kubernetes.io/worker', ''],
])('reads the node label %s', (text, key, value) => {
  expect(parseNodeLabel(text, WHERE)).toEqual({ key, value })
})

test.each(['pool', 'pool==bench', 'pool=a,disk=b', '=bench', 'a/b/c=d', 'pool=two words'])(
  'refuses the node label "%s"',
  (text) => {
    expect(() => parseNodeLabel(text, WHERE)).toThrow(/^--flag: .* Fix: /)
  },
)

test.each([
  ['dedicated=bench:NoSchedule', { key: 'dedicated', operator: 'Equal', value: 'bench', effect: 'NoSchedule' }],
  [
    'node-role.kubernetes.io/control-plane:NoSchedule',
    { key: 'node-role.kubernetes.io/control-plane', operator: 'Exists', effect: 'NoSchedule' },
  ],
  ['spot', { key: 'spot', operator: 'Exists' }],
])('reads the taint %s', (text, expected) => {
  expect(parseToleration(text, WHERE)).toEqual(expected)
})

test.each(['dedicated=bench:noschedule', ':NoSchedule', 'a=b=c', 'a:NoSchedule:NoExecute', 'a b'])(
  'refuses the taint "%s"',
  (text) => {
    expect(() => parseToleration(text, WHERE)).toThrow(/^--flag: .* Fix: .*kubectl taint/)
  },
)

test('limits the length of names', () => {
  expect(checkLabel('a'.repeat(63), WHERE)).toHaveLength(63)
  expect(() => checkLabel('a'.repeat(64), WHERE)).toThrow('at most 63')
  expect(checkStorageClass('standard-rwo', WHERE)).toBe('standard-rwo')
  expect(() => checkStorageClass('fast_ssd', WHERE)).toThrow('kubectl get storageclass')
})
