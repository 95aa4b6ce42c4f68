import { cpSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, test, type TestContext } from 'vitest'
import { manifestOf, type Pods } from '../../platforms/manifest.ts'
import {
  expectStopAtFirstServer,
  FATAL_OPTION,
  ledgerCommand,
  Operator,
  recommendCommand,
  upTo,
  type Site,
} from '../../platforms/operator.ts'
import { Platform, START_LIMIT_MS, type Terminal } from '../../platforms/platform.ts'

import { has } from '../../support/machine.ts'

/** The plan states that a client can wait for its session timeout, here 30 s, at the old address of a pod. */
const PAUSE_MAX_MS = 45_000
/** A server of the test chart needs 20 s to join, so a shorter time without a leader is an election. */
const ELECTION_MAX_SECONDS = 18
const HELM = { RELEASE: 'zk', CHART: '../chart', VERSION: '1.0.0', VALUES: '../five.yaml' }

let platform: Platform

/** A terminal whose folder has the name of its namespace. */
async function open(namespace: string, { onTestFinished }: TestContext): Promise<Terminal> {
  const terminal = platform.terminal(namespace)
  await terminal.must(`kubectl create namespace ${namespace}`)
  onTestFinished(async () => {
    terminal[Symbol.dispose]()
    await terminal.must(`kubectl delete namespace ${namespace} --wait=false`)
  })
  return terminal
}

/** Plans from old.yaml to new.yaml, and starts the ledger in the cluster. */
async function planned(
  terminal: Terminal,
  namespace: string,
  count = 3,
  plan = 'zktune diff old.yaml new.yaml --output plan',
): Promise<Site> {
  const kubectl = `kubectl -n ${namespace}`
  await terminal.must(`${plan}; ${kubectl} rollout status statefulset zk --timeout=10m`)
  const connect = upTo(count)
    .map((id) => `zk-${id - 1}.zk:2181`)
    .join()
  await terminal.must(
    `${kubectl} run ledger --image zookeeper:3.9 --restart Never --command -- sh -c "${ledgerCommand(connect)} & echo \\$! >/tmp/pid; wait"`,
  )
  await terminal.must(`zktune inspect --from k8s://${namespace}/zk --wait 5m \
    --serving "$(seq -s , "$(${kubectl} get statefulset zk -o 'jsonpath={.spec.replicas}')")"`)
  const variables: Site['variables'] = (id) => ({ ...HELM, POD: `zk-${id - 1}` })
  const signalLedger = `${kubectl} exec ledger -- bash -c "kill -s $SIGNAL \\$(cat /tmp/pid)"`
  return { terminal, variables, signalLedger, ledger: `${kubectl} logs ledger`, pauseMaxMs: PAUSE_MAX_MS }
}

async function applied(namespace: string, context: TestContext, old: Pods, changes: Pods): Promise<Site> {
  const terminal = await open(namespace, context)
  terminal.write({ 'old.yaml': manifestOf(namespace, old), 'new.yaml': manifestOf(namespace, { ...old, ...changes }) })
  await terminal.must('kubectl apply -f old.yaml')
  return await planned(terminal, namespace, Math.max(old.count ?? 3, changes.count ?? 3))
}

/** The cluster has the user's own manifest, and Kubernetes has no pod left to restart. */
async function expectSettled({ terminal }: Site, namespace: string, file = 'new.yaml'): Promise<void> {
  await terminal.must(`kubectl diff -f ${file}; kubectl -n ${namespace} rollout status statefulset zk --timeout=10s`)
}

function inEachPod({ terminal }: Site, namespace: string, line: string): Promise<string> {
  return terminal.must(`for pod in zk-0 zk-1 zk-2; do kubectl -n ${namespace} exec $pod -- sh -c '${line}'; done`)
}

describe.runIf(has('Kubernetes'))('a checklist on Kubernetes', { concurrent: true, timeout: 1_800_000 }, () => {
  beforeAll(async () => void (platform = await Platform.start('kubernetes')), START_LIMIT_MS)
  afterAll(() => platform[Symbol.asyncDispose]())

  test('grows a Helm release from three pods to five, and leaves it fit for its next upgrade', async (context) => {
    const terminal = await open('chart', context)
    const line = 'server.{{ add1 . }}=zk-{{ . }}.zk.chart.svc.cluster.local:2888:3888;2181'
    const template = manifestOf('chart', { variables: { ZOO_MAX_CLIENT_CNXNS: '{{ .Values.limit }}' } })
      .replace('replicas: 3', 'replicas: {{ .Values.count }}')
      .replace(/server\.1=.*2181/, `{{ range until (int .Values.count) }}${line} {{ end }}`)
      .replaceAll('namespace: chart', '$&, labels: {app.kubernetes.io/managed-by: Helm}')
    terminal.write({
      'chart/Chart.yaml': 'apiVersion: v2\nname: coordination\nversion: 1.0.0\n',
      'chart/values.yaml': 'count: 3\nlimit: 60\n',
      'chart/templates/all.yaml': template,
      'five.yaml': 'count: 5\nlimit: 70\n',
    })
    await terminal.must('helm -n chart install zk ./chart; helm -n chart get manifest zk >old.yaml')
    await terminal.must(
      'helm -n chart upgrade zk ./chart -f five.yaml --dry-run=server | sed "1,/^MANIFEST:/d; /^NOTES:/,\\$d" >new.yaml',
    )
    const site = await planned(terminal, 'chart', 5)
    await new Operator(site).follow()
    await expectSettled(site, 'chart')
    await terminal.must('helm -n chart upgrade zk ./chart --set count=6,limit=80')
  })

  test('keeps the quorum of a release whose probe passes early, and its upgrade restarts no pod', async (context) => {
    const terminal = await open('release', context)
    cpSync(new URL('../../platforms/chart', import.meta.url), `${terminal.folder}/chart`, { recursive: true })
    await terminal.must('helm -n release install zk ./chart --set snapCount=1000000')
    const advise = `zktune inspect --from k8s://release/zk --serving 1,2,3 --wait 10m
      zktune recommend --from k8s://release --quick --accept recommended --output advice; cp -r advice/plan plan`
    const site = await planned(terminal, 'release', 3, advise)
    expect((await terminal.run('zktune diff advice k8s://release/zk')).output).toMatch(/^memory .*not applied/m)
    const startSeconds = Date.now() / 1_000
    await new Operator(site).follow()
    const revisions = await terminal.must('kubectl -n release get controllerrevisions -o name')
    expect(revisions.trim().split('\n')).toHaveLength(2)
    expect(await terminal.must('helm -n release get manifest zk')).toMatch(/cpu: 20m.*"1000000"/s)
    expect(await terminal.must('zktune diff advice k8s://release/zk')).not.toMatch(/not applied|not visible/)
    await inEachPod(site, 'release', 'grep -x snapshotSizeFactor=-1 /conf/zoo.cfg')
    const led = await inEachPod(site, 'release', 'cat /bitnami/zookeeper/led')
    const seconds = [
      startSeconds,
      ...led
        .split('\n')
        .map(Number)
        .filter((each) => each > startSeconds),
      Date.now() / 1_000,
    ]
    const gaps = seconds.sort((one, other) => one - other).map((each, index) => each - (seconds[index - 1] ?? each))
    console.log(`longest time without a leader: ${Math.max(...gaps)} s`)
    expect(Math.max(...gaps)).toBeLessThan(ELECTION_MAX_SECONDS)
  })

  test('moves the log to a volume of its own', async (context) => {
    const site = await applied('volume', context, {}, { hasLogVolume: true })
    await new Operator(site).follow()
    await expectSettled(site, 'volume')
    await inEachPod(site, 'volume', 'ls /datalog/version-2/log.* && ! ls /data/version-2/log.*')
  })

  test.for([
    { count: 3, variables: { ZOO_DATA_LOG_DIR: '/datalog' } },
    { count: 1, variables: { ZOO_DATA_LOG_DIR: '/datalog' }, isTemporary: true },
  ])('fills the volumes that recommend adds to $count pods', async (pods, context) => {
    const namespace = `fill${pods.count}`
    const terminal = await open(namespace, context)
    terminal.write({ 'old.yaml': manifestOf(namespace, pods) })
    await terminal.must('kubectl apply -f old.yaml')
    const site = await planned(terminal, namespace, pods.count, recommendCommand('old.yaml'))
    await new Operator(site).follow()
    await expectSettled(site, namespace, 'advice/old.yaml')
    for (const id of upTo(pods.count))
      await terminal.must(`kubectl -n ${namespace} exec zk-${id - 1} -- grep -rq /write-0 /datalog/version-2`)
  })

  test('lets the pods start together, as recommend advises', async (context) => {
    const terminal = await open('policy', context)
    terminal.write({ 'old.yaml': manifestOf('policy', { policy: 'OrderedReady', probe: 'quorum' }) })
    // Ordered pods would never get their first quorum.
    await terminal.must(`sed s/OrderedReady/Parallel/ old.yaml | kubectl apply -f -; kubectl -n policy rollout status statefulset zk --timeout=10m
      kubectl -n policy delete statefulset zk --cascade=orphan; kubectl apply -f old.yaml`)
    const site = await planned(terminal, 'policy', 3, recommendCommand('old.yaml'))
    await new Operator(site).follow()
    await expectSettled(site, 'policy', 'advice/old.yaml')
    await terminal.must('kubectl -n policy get statefulset zk -o jsonpath={.spec.podManagementPolicy} | grep Parallel')
  })

  test('keeps the only pod while a client still writes after the copy', async (context) => {
    const site = await applied('writes', context, { count: 1, isTemporary: true }, { count: 1, isTemporary: false })
    const operator = new Operator({ ...site, signalLedger: 'true' })
    await expect(operator.follow()).rejects.toThrow(/^Check the copy.*exit code 1/)
    await operator.awaitWrite()
  })

  test('grows from one ordered pod to three, with a probe that needs a quorum', async (context) => {
    const site = await applied('grow', context, { count: 1, policy: 'OrderedReady', probe: 'quorum' }, { count: 3 })
    await new Operator(site).follow()
    await expectSettled(site, 'grow')
  })

  test('changes a setting in an exported List, with the default whitelist', async (context) => {
    const terminal = await open('export', context)
    terminal.write({
      'source/zk.yaml': manifestOf('export', { probe: 'quorum', variables: { ZOO_AUTOPURGE_SNAPRETAINCOUNT: '7' } }),
    })
    await terminal.must(`kubectl create -f source; kubectl -n export get statefulset,configmap,service -o yaml >old.yaml
      sed 's/COUNT: "7"/COUNT: "9"/' old.yaml >new.yaml`)
    const site = await planned(terminal, 'export')
    await new Operator(site).follow()
    await inEachPod(site, 'export', 'grep -x autopurge.snapRetainCount=9 /conf/zoo.cfg')
  })

  test('stops at a pod that does not come back, and takes the rollback', async (context) => {
    const site = await applied('back', context, { policy: 'OrderedReady' }, { options: `-Xmx96m ${FATAL_OPTION}` })
    const operator = await expectStopAtFirstServer(site)
    await operator.rollback().follow()
    await expectSettled(site, 'back', 'old.yaml')
  })

  test('changes the image, the heap and the limit', async (context) => {
    const site = await applied(
      'image',
      context,
      { image: 'zookeeper:3.8' },
      { image: 'zookeeper:3.9', options: '-Xmx192m', memory: '768Mi' },
    )
    await new Operator(site).follow()
    await expectSettled(site, 'image')
    await inEachPod(site, 'image', 'grep -q Xmx192m /proc/1/cmdline && grep -q zookeeper-3.9 /proc/1/cmdline')
  })

  test('removes the last of four pods', async (context) => {
    const site = await applied('shrink', context, { count: 4 }, { count: 3 })
    await new Operator(site).follow()
    await expectSettled(site, 'shrink')
    expect(await inEachPod(site, 'shrink', 'grep -c ^server /conf/zoo.cfg')).toBe('3\n3\n3\n')
  })
})
