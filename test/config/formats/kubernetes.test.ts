import { expect, test } from 'vitest'
import { containersIn, valuesOf } from './described.ts'

const STORES = [
  'apiVersion: v1',
  'kind: ConfigMap',
  'metadata: {name: zk-env}',
  'data:',
  '  ZOO_TICK_TIME: "4000"',
  '  zoo.cfg: |',
  '    tickTime=7',
  '    syncLimit=8',
  '---',
  'apiVersion: v1',
  'kind: Secret',
  'metadata: {name: zk-secret}',
  'data: {ZOO_INIT_LIMIT: MTI=}',
].join('\n')

/** @param fields of the container, and of its pod */
function stateful(fields: readonly string[], pod: readonly string[] = []): string {
  const head = ['apiVersion: apps/v1', 'kind: StatefulSet', 'spec:', '  template:', '    spec:']
  const container = ['name: zk', 'image: zookeeper:3.9', ...fields].map(
    (line, index) => `${index === 0 ? '- ' : '  '}${line}`,
  )
  return [...head, ...['containers:', ...container, ...pod].map((line) => `      ${line}`)].join('\n')
}

test('reads variables from ConfigMaps and Secrets of the same file, which env overrides', () => {
  const fields = [
    'envFrom: [{configMapRef: {name: zk-env}}, {secretRef: {name: zk-secret}}]',
    'env: [{name: A, value: x}, {name: B, value: $(A)-y}, {name: ZOO_TICK_TIME, value: "5"}]',
    'resources: {limits: {memory: 2Gi}}',
  ]
  const [zk] = containersIn(`${STORES}\n---\n${stateful(fields)}`)
  expect(zk).toMatchObject({ name: 'zk', memoryBytes: 2 * 1024 ** 3, missing: [] })
  expect(zk && valuesOf(zk)).toMatchObject({ ZOO_TICK_TIME: '5', ZOO_INIT_LIMIT: '12', B: 'x-y' })
})

test('finds a ConfigMap in another manifest of the folder, and names a missing one', () => {
  const yaml = stateful(['envFrom: [{configMapRef: {name: zk-env}}]'])
  const [beside] = containersIn(yaml, { 'config.yaml': STORES })
  expect(beside && valuesOf(beside)).toMatchObject({ ZOO_TICK_TIME: '4000' })
  expect(containersIn(yaml)[0]?.missing).toMatchObject([{ name: null, why: 'the ConfigMap zk-env is not here' }])
})

test('reports a value that comes from a field of the pod as unknown', () => {
  const [zk] = containersIn(stateful(['env: [{name: ZOO_MY_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]']))
  expect(zk).toMatchObject({ variables: [], missing: [{ name: 'ZOO_MY_ID' }] })
})

test('finds the zoo.cfg that a ConfigMap mounts, with the position of each line', () => {
  const pod = ['volumes: [{name: conf, configMap: {name: zk-env}}]']
  for (const mount of ['mountPath: /conf', 'mountPath: /conf/zoo.cfg, subPath: zoo.cfg']) {
    const [zk] = containersIn(`${STORES}\n---\n${stateful([`volumeMounts: [{name: conf, ${mount}}]`], pod)}`)
    const mounted = zk?.mountedAt('/conf/zoo.cfg')
    expect(mounted).toMatchObject({ kind: 'text', text: { text: 'tickTime=7\nsyncLimit=8\n' } })
    expect(mounted?.kind === 'text' && mounted.text.placeOfLine(1)).toEqual({ line: 8, column: 5 })
  }
})

test('expects the start script to fill an empty folder, unless another container prepares it', () => {
  const mounts = 'volumeMounts: [{name: conf, mountPath: /conf}]'
  const pod = ['volumes: [{name: conf, emptyDir: {}}]']
  expect(containersIn(stateful([mounts], pod))[0]?.mountedAt('/conf/zoo.cfg')).toBeNull()
  const prepared = [...pod, `initContainers: [{name: init, ${mounts}}]`]
  expect(containersIn(stateful([mounts], prepared))[0]?.mountedAt('/conf/zoo.cfg')).toMatchObject({ kind: 'missing' })
})

test('finds pods in lists and templates, without init containers and jobs', () => {
  const pod = 'spec: {containers: [{name: zk, image: zookeeper}], initContainers: [{name: wait, image: zookeeper}]}'
  const list = `apiVersion: v1\nkind: List\nitems:\n  - {apiVersion: v1, kind: Pod, ${pod}}\n  - {apiVersion: batch/v1, kind: Job, ${pod}}\n`
  expect(containersIn(list).map(({ name }) => name)).toEqual(['zk'])
})
