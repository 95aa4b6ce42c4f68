import { once } from 'node:events'
import { statSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { createServer, type AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { parseClusterAddress } from '../../../../src/config/formats/cluster-address.ts'
import { manifestOf } from '../../../platforms/manifest.ts'
import { clusterOf, MAP, PASSWORD, podsOf, SET } from '../../../harness/kubernetes/stand-in.ts'

test('takes any name of a context, and no flag as the name of an object', () => {
  const context = 'ann@arn:aws:eks:eu-west-1:1:cluster/main'
  expect(parseClusterAddress(`k8s://shop/zk@${context}`)).toEqual({ namespace: 'shop', name: 'zk', context })
  for (const input of ['k8s://', 'k8s://shop/--all', 'k8s://a/b/c', 'k8s://shop@'])
    expect(() => parseClusterAddress(input)).toThrow('not the address')
})

test('doctor is undecided without the right to forward, and names what it lacks', async () => {
  const { run, read } = clusterOf([SET, ...podsOf('zk')])
  const { text } = await run('doctor --from k8s://shop')
  expect(text).toMatch(/^Kubernetes context: staging .*Undecided/)
  expect(text).toContain('of zk-0, zk-1, zk-2. Reason: your role lacks the right to create pods/portforward')
  expect(text).toContain('2 of 3 pods are on the node maple')
  expect(read('calls')).toContain('logs zk-1 --container=server')
  for (const call of read('calls').trim().split('\n').slice(1))
    expect(call).toMatch(/^--context=staging --namespace=shop (get|logs|exec|port-forward) (?!.*secret)/)
})

test('doctor answers without a ConfigMap that the StatefulSet names', async () => {
  const { text } = await clusterOf([SET, ...podsOf('zk')], { map: '' }).run('doctor --from k8s://shop')
  expect(text).toContain('2 of 3 pods are on the node maple')
})

test('--anonymize replaces the names from Kubernetes', async () => {
  const { text } = await clusterOf([SET, ...podsOf('zk')]).run('doctor --from k8s://shop --anonymize --json')
  expect(text).toContain('2 of 3 pods')
  expect(text.slice(text.indexOf('{'))).not.toMatch(/shop|maple|staging/)
})

test('doctor names a kill at the memory limit from the status of a pod', async () => {
  const lastState = { terminated: { reason: 'OOMKilled', exitCode: 137, finishedAt: '2026-03-01T10:00:00Z' } }
  const { code, text } = await clusterOf([SET, ...podsOf('zk', { lastState })]).run('doctor --from k8s://shop/zk')
  expect(text).toMatch(/The kernel killed .* memory limit/)
  expect(code).toBe(1)
})

test('a probe that the whitelist forbids is an incident when a pod is not ready', async () => {
  const map = JSON.stringify(MAP).replace('ruok,', '')
  const { code, text } = await clusterOf([SET, ...podsOf('zk', { ready: false })], { map }).run(
    'doctor --from k8s://shop',
  )
  expect(text).toMatch(/readinessProbe sends ruok.* Set ZOO_4LW_COMMANDS_WHITELIST=/)
  expect(code).toBe(1)
})

test('a port that closes is no incident, and its forwards end behind a wrapper of kubectl', async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { run, read } = clusterOf([SET, ...podsOf('zk')], { port: String((server.address() as AddressInfo).port) })
  expect((await run('doctor --from k8s://shop')).text).toMatch(/Undecided.*If it needs TLS/)
  for (const pid of read('pids').trim().split('\n'))
    await expect.poll(() => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')).toBe('')
})

test('recommend writes a checklist for the context that it has read, and no password into a report', async () => {
  const { run, read, folder } = clusterOf([SET, ...podsOf('zk')])
  const { text } = await run(`recommend --quick --from k8s://shop --output ${folder}/advice`)
  const checklist = read('advice/plan/CHECKLIST.md')
  expect(checklist).toContain('--from k8s://shop/zk@staging --can-stop')
  expect(checklist).not.toMatch(/`kubectl (?!--context staging )/)
  const reports = ['RECOMMENDATION.md', 'result.json', 'report.html'].map((name) => read(`advice/${name}`))
  expect([text, checklist, ...reports].join()).not.toContain(PASSWORD)
  expect(statSync(`${folder}/advice/cluster/zk.yaml`).mode & 0o077).toBe(0)
})

test('the pods of an operator are read from inside, and get no command that edits them', async () => {
  const inside = `@@jvm\njava\n-Xmx1000m\n-Xmx200m\n-Dzookeeper.a.password=${PASSWORD}\n@@cfg\ndataDir=/data\n4lw.commands.whitelist=*\nclientPort=2181\nssl.keyStore.password=${PASSWORD}\n`
  const { run, read, folder } = clusterOf(podsOf('bus', {}, 'StrimziPodSet'), { inside })
  const { text } = await run(`recommend --quick --from k8s://shop --tree 1000x1KiB --output ${folder}/advice`)
  expect(text).toMatch(/heap of 200 MiB .* The StrimziPodSet bus owns/)
  expect(read('advice/RECOMMENDATION.md')).toMatch(/memory +\| +512 MiB/)
  expect(read('advice/cluster/zoo.cfg') + read('advice/cluster/java.env')).not.toContain(PASSWORD)
  expect(read('advice/RECOMMENDATION.md')).toContain('The StrimziPodSet bus owns')
  expect(text).not.toContain('-Xmx1000m')
  expect(read('advice/plan/CHECKLIST.md')).not.toContain('kubectl')
})

const UNSCHEDULED = { type: 'PodScheduled', status: 'False', message: `${'One node is tainted. '.repeat(12)}No memory` }
const waiting = (reason: string, more: object = {}): object => ({
  containerStatuses: [{ name: 'server', ready: false, restartCount: 4, state: { waiting: { reason } }, ...more }],
})

test.each([
  ['does not exist', null, 'describe statefulset zk'],
  ['No memory', { phase: 'Pending', conditions: [UNSCHEDULED] }, 'No node can take zk-2'],
  ['(ImagePullBackOff)', waiting('ImagePullBackOff'), 'Correct the name of the image'],
  ['exit code 3', waiting('CrashLoopBackOff', { lastState: { terminated: { exitCode: 3 } } }), 'logs zk-2 -c server'],
])('doctor says "%s" once about a pod, with the step that fits', async (reason, status, step) => {
  const pods = podsOf('zk').flatMap((pod, index) => (index < 2 ? pod : ((status && { ...pod, status }) ?? [])))
  const { code, text } = await clusterOf([SET, ...pods]).run('doctor k8s://shop')
  expect(text.split(reason)).toHaveLength(2)
  expect(text).toContain(step)
  expect(code).toBe(1)
})

test('doctor counts no stopped pod as a running server, and does not ask to start it', async () => {
  const { text } = await clusterOf([SET]).run('doctor k8s://shop')
  expect(text).toContain('zk-0, zk-1 and zk-2 are down')
  expect(text).not.toMatch(/running server|Start that/)
})

test.each([
  ['-Xmx300m', '300 MiB', '300 MiB'],
  ['-XX:MaxRAMPercentage=50', '50 % of the memory', '256 MiB'],
])('recommend sizes the heap of %s in the pods, and names the difference', async (option, running, heap) => {
  const inside = `@@jvm\njava\n${option}\n@@cfg\ndataDir=/data\nclientPort=2181\nsyncLimit=9\n`
  const { run, folder } = clusterOf([SET, ...podsOf('zk')], { inside })
  const { text } = await run(`recommend --quick --from k8s://shop --tree 1000x1KiB --output ${folder}/advice`)
  expect(text).toContain(`heap ${heap}`)
  expect(text).toContain(`the heap is ${running} (manifest: 96 MiB)`)
  expect(text.split('syncLimit is 9 (manifest: 5)')).toHaveLength(2)
  expect(text.split('Not read: load')).toHaveLength(2)
})

const ownedBy = (apiVersion: string, kind = 'ZookeeperCluster'): object => ({
  ownerReferences: [{ apiVersion, kind, name: 'main' }],
})

test.each([
  ['spec.config.autoPurgePurgeInterval to', ownedBy('zookeeper.pravega.io/v1beta1')],
  ['autopurge.purgeInterval in spec.servers.configOverrides', ownedBy('zookeeper.stackable.tech/v1alpha1')],
  [
    'autopurge.purgeInterval in spec.zookeeper.config',
    { ...ownedBy('kafka.strimzi.io/v1beta2', 'Kafka'), labels: { 'strimzi.io/cluster': 'main' } },
  ],
  [
    'spec.zookeeperRef.provided.config.autoPurgePurgeInterval to',
    { ...ownedBy('zookeeper.pravega.io/v1beta1'), labels: { 'solr-cloud': 'main' } },
  ],
  ['autopurge.purgeInterval=', ownedBy('example.com/v1')],
])('the checklist for an owner says "Set %s", also from the saved copy', async (field, metadata) => {
  const { run, read, folder } = clusterOf([{ ...SET, metadata: { ...SET.metadata, ...metadata } }, ...podsOf('zk')])
  const command = 'recommend --quick --tree 1000x1KiB'
  await run(`${command} --from k8s://shop --output ${folder}/first`)
  await run(`${command} --config ${folder}/first/cluster/zk.yaml --output ${folder}/second`)
  for (const checklist of ['first', 'second'].map((name) => read(`${name}/plan/CHECKLIST.md`))) {
    expect(checklist).toContain('main owns these pods')
    expect(checklist).toContain(`- [ ] Set ${field}`)
    expect(checklist).not.toContain('kubectl')
  }
})

test.each([
  ['server.1=zk1:2888:3888 server.2=zk2:2888:3888', 'zk1-0 and zk2-0 are down'],
  ['', 'several ensembles'],
])('joins StatefulSets only if they list each other: "%s"', async (value, expected) => {
  const containers = [{ name: 'server', image: 'zookeeper:3.9', env: [{ name: 'ZOO_SERVERS', value }] }]
  const sets = ['zk1', 'zk2'].map((name) => ({
    ...SET,
    metadata: { name },
    spec: { replicas: 1, serviceName: name, template: { spec: { containers } } },
  }))
  expect((await clusterOf(sets).run('doctor k8s://shop')).text).toContain(expected)
})

test('gives an owner no change while its restart could lose the data', async () => {
  const inside = '@@jvm\n-Xmx200m\n@@cfg\ndataDir=/scratch\nclientPort=2181\n'
  const { run, read, folder } = clusterOf(podsOf('bus', {}, 'StrimziPodSet'), { inside })
  await run(`recommend --quick --from k8s://shop --tree 1000x1KiB --output ${folder}/advice`)
  expect(read('advice/plan/CHECKLIST.md')).toContain('Stop here: the data is on no persistent volume')
  expect(read('advice/plan/CHECKLIST.md')).not.toContain('Set autopurge')
})

test('the checks of a plan for more pods on another port need no forward by hand', async () => {
  const [old = '', next = ''] = [3, 5].map((count) => manifestOf('shop', { count }).replaceAll('2181', '2999'))
  const { run, read, folder } = clusterOf([SET, ...podsOf('zk')], { 'old.yaml': old, 'new.yaml': next })
  await run(`diff ${folder}/old.yaml ${folder}/new.yaml --output ${folder}/plan`)
  expect(new Set(read('plan/CHECKLIST.md').match(/--from \S+/g))).toEqual(new Set(['--from k8s://shop/zk:2999']))
  await run('inspect --from k8s://shop/zk:2999 --serving all')
  expect(read('calls')).toContain('pod/zk-0 :2999')
})

test.each([
  ['doctor --from k8s://shop', 'Use k8s://shop/zk@staging or k8s://shop/other@staging'],
  ['doctor k8s://shop/zoo', 'no pods of zoo'],
  ['doctor --from k8s://shop/zk --from k8s://shop/other', 'already specifies the servers'],
  ['inspect --from k8s://shop/zk --can-stop 1', 'lacks the right'],
  ['doctor --from k8s://shop/other', 'there is nothing to read. Not read: load'],
  ['diff --from k8s://shop/zk', 'lacks the right'],
  ['bench --from k8s://shop/zk', 'lacks the right'],
])('refuses %s', async (line, reason) => {
  const { code, text } = await clusterOf([SET, ...podsOf('zk'), ...podsOf('other')]).run(line)
  expect(text).toContain(reason)
  expect(code).not.toBe(0)
})

const insideWith = (lines: string, options = '-Xmx400m'): string =>
  `@@jvm\n${options}\n@@cfg\ndataDir=/data\n${lines}\n`

test('offers no setting that the operator forces, and promises no order', async () => {
  const set = { ...SET, metadata: { ...SET.metadata, ...ownedBy('zookeeper.pravega.io/v1beta1') } }
  const inside = insideWith('clientPort=2181\nreconfigEnabled=true\nskipACL=yes')
  const { run, read, folder } = clusterOf([set, ...podsOf('zk')], { inside })
  await run(`recommend --quick --from k8s://shop --tree 1000x1KiB --output ${folder}/advice`)
  const page = read('advice/RECOMMENDATION.md')
  expect(page).toContain('the operator of the ZookeeperCluster main sets skipACL itself')
  expect(page + read('advice/plan/CHECKLIST.md')).not.toMatch(
    /--accept reconfig|leader last|for elections and catch-ups/,
  )
})

test('raises the memory limit where the operator derives the heap from it', async () => {
  const set = { ...SET, metadata: { ...SET.metadata, ...ownedBy('zookeeper.stackable.tech/v1alpha1') } }
  const { run, read, folder } = clusterOf([set, ...podsOf('zk')], { inside: insideWith('clientPort=2181') })
  await run(`recommend --quick --from k8s://shop --tree 1000000x1KiB --output ${folder}/advice`)
  expect(read('advice/plan/CHECKLIST.md')).toContain('Set spec.servers.config.resources.memory.limit to')
  expect(read('advice/plan/CHECKLIST.md')).not.toMatch(/Xmx|heapMiB/)
})

test.each([
  ['a ConfigMap', { map: JSON.stringify(MAP).replace('quorumListenOnAllIPs=true', 'clientPort=2281') }],
  ['the pod', { inside: insideWith('clientPort=2281') }],
])('asks the client port that stands in %s', async (_, files) => {
  const items = JSON.parse(JSON.stringify([SET, ...podsOf('zk')]).replaceAll(';2181', '')) as object[]
  const { run, read } = clusterOf(items, files)
  await run('inspect --from k8s://shop --serving all')
  expect(read('calls')).toContain('pod/zk-0 :2281')
})

test('lint checks the configuration at an address, without logs and forwards', async () => {
  const { run, read } = clusterOf([SET, ...podsOf('zk')])
  const { code, text } = await run('lint k8s://shop')
  expect(text).toMatch(/k8s:\/\/shop\/zk.*ZOO_AUTOPURGE_PURGEINTERVAL/)
  expect(code).toBe(1)
  expect(read('calls')).not.toMatch(/ logs |port-forward/)
  expect((await run('lint k8s://shop --fix')).text).toContain('changes nothing in a cluster')
})

test.each([
  ['printf "Enter the code K4TZ: " >&2; sleep 2; exit 1', 'kubectl: Enter the code K4TZ'],
  [
    'printf "The token has expired\\nE0101 10:00 retry\\nerror: exit code 255\\n\\nSee the manual\\n" >&2; exit 1',
    'The token has expired error: exit code 255',
  ],
])('shows the words of a login: %s', async (script, expected) => {
  const { run } = clusterOf([], { kubectl: `#!/bin/sh\n${script}` })
  expect((await run('doctor k8s://shop@lab')).text).toContain(expected)
})
