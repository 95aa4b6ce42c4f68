import { QUICK_JVM, upTo } from './operator.ts'

const PROBES = {
  process: 'printf ruok | nc -w 5 127.0.0.1 2181 | grep imok',
  quorum: 'printf srvr | nc -w 5 127.0.0.1 2181 | grep Mode',
}

export interface Pods {
  readonly count?: number
  readonly policy?: 'Parallel' | 'OrderedReady'
  /** `quorum` comes with Apache's default whitelist. */
  readonly probe?: keyof typeof PROBES
  readonly image?: string
  readonly memory?: string
  readonly options?: string
  readonly hasLogVolume?: boolean
  /** The data is in an emptyDir. */
  readonly isTemporary?: boolean
  /** They stand in a ConfigMap. */
  readonly variables?: Readonly<Record<string, string>>
}

/** The StatefulSet `zk` with the official image, its Service and its ConfigMap. */
export function manifestOf(namespace: string, pods: Pods = {}): string {
  const { count = 3, policy = 'Parallel', probe = 'process', image = 'zookeeper:3.9', memory = '512Mi' } = pods
  const list = upTo(count).map((id) => `server.${id}=zk-${id - 1}.zk.${namespace}.svc.cluster.local:2888:3888;2181`)
  const volumes = pods.hasLogVolume === true ? ['data', 'datalog'] : ['data']
  const variables = {
    ZOO_ADMINSERVER_ENABLED: 'false',
    ZOO_CFG_EXTRA: 'quorumListenOnAllIPs=true',
    ZOO_SYNC_LIMIT: '5',
    ZOO_DATA_LOG_DIR: `/${volumes.at(-1)}`,
    JMXDISABLE: 'true',
    ...(probe === 'process' && { ZOO_4LW_COMMANDS_WHITELIST: 'srvr,ruok,conf,mntr,envi' }),
    ...pods.variables,
  }
  const claim = (name: string): string =>
    `{metadata: {name: ${name}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
  return `apiVersion: v1
kind: Service
metadata: {name: zk, namespace: ${namespace}}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: zk}, ports: [{port: 2181}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: zk, namespace: ${namespace}}
data: ${JSON.stringify(variables)}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk, namespace: ${namespace}}
spec:
  replicas: ${count}
  serviceName: zk
  podManagementPolicy: ${policy}
  selector: {matchLabels: {app: zk}}
  volumeClaimTemplates: [${pods.isTemporary === true ? '' : volumes.map(claim).join(', ')}]
  template:
    metadata: {labels: {app: zk}}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}${pods.isTemporary === true ? '\n      volumes:\n        - name: data\n          emptyDir: {}' : ''}
      containers:
        - name: server
          image: ${image}
          command: [bash, -c, 'export ZOO_MY_ID=$((\${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground']
          envFrom: [{configMapRef: {name: zk}}]
          env:
            - {name: ZOO_SERVERS, value: "${list.join(' ')}"}
            - {name: JVMFLAGS, value: "${pods.options ?? '-Xmx96m'} ${QUICK_JVM}"}
          resources: {requests: {memory: 128Mi}, limits: {memory: ${memory}}}
          readinessProbe: {exec: {command: [sh, -c, '${PROBES[probe]}']}, timeoutSeconds: 10}
          volumeMounts: [${volumes.map((name) => `{name: ${name}, mountPath: /${name}}`).join(', ')}]
`
}
