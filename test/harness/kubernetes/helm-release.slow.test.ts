import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { clusterOf } from './stand-in.ts'

const HOSTS = [0, 1, 2].map((index) => `zk-${index}.zk:2888:3888`)
const LABELS = { 'helm.sh/chart': 'zookeeper-13.4.1', 'app.kubernetes.io/instance': 'mart' }
const STARTED_SECONDS = 1_800_000_000

function releaseOf({ memory = '384Mi', image = 'bitnami/zookeeper:3.9.3' } = {}): object[] {
  const variables = {
    ZOO_SNAPCOUNT: '2000000',
    ZOO_MAX_CLIENT_CNXNS: '60',
    ZOO_AUTOPURGE_INTERVAL: '0',
    ZOO_SERVERS: HOSTS.join(' '),
    ALLOW_ANONYMOUS_LOGIN: 'yes',
    POD_NAME: 'zk',
    TZ: 'UTC',
  }
  const container = {
    name: 'zookeeper',
    image,
    command: ['/scripts/setup.sh'],
    env: Object.entries(variables).map(([name, value]) => ({ name, value })),
    resources: { limits: { memory }, requests: { cpu: '150m', memory } },
    volumeMounts: [{ name: 'data', mountPath: '/bitnami/zookeeper' }],
  }
  const spec = { containers: [container] }
  const annotations = { 'kubectl.kubernetes.io/restartedAt': 'once' }
  const state = { running: { startedAt: new Date(1_000 * STARTED_SECONDS).toISOString() } }
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'zk', namespace: 'shop', labels: LABELS, annotations: { 'meta.helm.sh/release-name': 'mart' } },
      spec: {
        replicas: 3,
        serviceName: 'zk',
        podManagementPolicy: 'Parallel',
        template: { metadata: { annotations }, spec },
      },
    },
    ...HOSTS.map((_, index) => ({
      kind: 'Pod',
      metadata: { name: `zk-${index}` },
      spec,
      status: { containerStatuses: [{ name: 'zookeeper', ready: true, restartCount: 0, state }] },
    })),
  ]
}

function insideOf(purgeHours = 0): string {
  return [
    ...'@@jvm -Xmx1024m -Dzookeeper.electionPortBindRetry=0 @@cfg tickTime=2000 initLimit=10 syncLimit=5 snapCount=2000000'.split(
      ' ',
    ),
    ...'dataDir=/bitnami/zookeeper/data clientPort=2181 maxSessionTimeout=40000 4lw.commands.whitelist=srvr,mntr'.split(
      ' ',
    ),
    `autopurge.purgeInterval=${purgeHours}`,
    ...HOSTS.map((host, index) => `server.${index + 1}=${host}`),
  ].join('\n')
}

async function advised(items = releaseOf()) {
  const cluster = clusterOf(items, { inside: insideOf() })
  const { text } = await cluster.run(
    `recommend --quick --accept purge --from k8s://shop/zk --output ${cluster.folder}/advice`,
  )
  return { ...cluster, text, checklist: cluster.read('advice/plan/CHECKLIST.md') }
}

test('a release gets one pod at a time, and then values that keep its preset', async () => {
  const { read, text, checklist } = await advised()
  expect(text).not.toContain('electionPortBindRetry is')
  expect(checklist).toMatch(
    /helm upgrade.* --dry-run=server.*OnDelete.*--can-stop.*delete pod.*helm upgrade .* mart "\$CHART" --version 13.4.1/s,
  )
  expect(parse(read('advice/plan/values.yaml'))).toMatchObject({
    resources: { limits: { memory: '1408Mi' }, requests: { cpu: '150m' } },
    snapCount: '2000000',
  })
  expect(read('advice/plan/stage-0/zk.yaml')).toContain('restartedAt')
  expect(read('advice/plan/final/zk.yaml')).not.toContain('restartedAt')
})

test('the values stand below the name of the chart if its release has another one', async () => {
  const labels = { ...LABELS, 'helm.sh/chart': 'solr-9.1.0' }
  const { read, checklist } = await advised([
    ...releaseOf(),
    { kind: 'Pod', metadata: { name: 'solr-0', labels }, spec: { containers: [] } },
  ])
  expect(Object.keys(parse(read('advice/plan/values.yaml')) as object)).toEqual(['zookeeper'])
  expect(checklist).not.toContain('13.4.1')
})

test('a release with an unknown image gets the same order, and edits by hand', async () => {
  const { checklist } = await advised(releaseOf({ image: 'acme/coordinator:1' }))
  expect(checklist).toMatch(
    /OnDelete.*new IP address.*1408.*--can-stop.*delete pod.*helm upgrade.* --dry-run=server.*helm upgrade.*\$VALUES/s,
  )
})

test('a stage has its variables in the order of the chart, and the values keep the other extra ones', async () => {
  const old = JSON.stringify(releaseOf()[0])
  const added = '{"name":"ZOO_MAX_CNXNS","value":"900"},{"name":"JVMFLAGS","value":"-Djute.maxbuffer=2000000"}'
  const { run, read, folder } = clusterOf([], { 'old.yaml': old, 'new.yaml': old.replace('"UTC"}', `$&,${added}`) })
  await run(`diff ${folder}/old.yaml ${folder}/new.yaml --output ${folder}/plan`)
  expect(read(`plan/${/final\/\S+yaml/.exec(read('plan/CHECKLIST.md'))?.[0]}`)).toMatch(
    /LOGIN.*JVMFLAGS.*POD_NAME.*TZ.*ZOO_MAX_CNXNS/s,
  )
  expect(parse(read('plan/values.yaml'))).toMatchObject({
    jvmFlags: '-Djute.maxbuffer=2000000',
    extraEnvVars: [{ name: 'TZ' }, { name: 'ZOO_MAX_CNXNS' }],
  })
})

test('diff sees the limit and the files of each pod, but trusts no file that is newer than its server', async () => {
  const { folder, run, read } = await advised()
  const command = `diff ${folder}/advice k8s://shop/zk --exit-code`
  const { code, text } = await run(command)
  expect(text).toContain('memory 1,408 MiB 384 MiB not applied')
  expect(code).toBe(1)
  const hours = Number(/purgeInterval: "(\d+)"/.exec(read('advice/plan/values.yaml'))?.[1])
  const after = async (seconds: number): Promise<string> => {
    const inside = `${insideOf(hours)}\n@@mounted\n${STARTED_SECONDS + seconds}\n`
    return (await clusterOf(releaseOf({ memory: '1408Mi' }), { inside }).run(command)).text
  }
  expect(await after(-2)).toMatch(/purgeInterval \d+ \d+ applied.*1,408 MiB 1,408 MiB applied/)
  expect(await after(60)).toMatch(/purgeInterval \d+ not visible.*1,408 MiB 1,408 MiB applied/)
})

test('doctor writes the plan for its fix', async () => {
  const log =
    '2026-03-01 10:00:00,000 [myid:1] - WARN  [main:NIOServerCnxnFactory@1] - Too many connections from /10.0.0.7 - max is 60\n'
  const { run, read, folder } = clusterOf(releaseOf(), { log })
  await run(`doctor k8s://shop --output ${folder}/fix`)
  expect(read('fix/plan/values.yaml')).toContain('maxClientCnxns')
})
