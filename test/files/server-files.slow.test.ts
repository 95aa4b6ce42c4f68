import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { ServerView } from '../../src/config/deployment/server-view.ts'
import { readDeployment, readOneServer, readServers } from '../../src/files/server-files.ts'
import { lint, RELEASE_DEFAULT } from '../../src/advice/lint/lint.ts'
import { compose, statefulSet, written, ZOO_CFG } from './folder.ts'
import type { Texts } from './folder.ts'

const MIB = 1024 ** 2
const BITNAMI = 'bitnami/zookeeper:3.9'
const CONFLUENT = 'confluentinc/cp-zookeeper:7.6.0'

function viewOf(texts: Texts): ServerView {
  return new ServerView(readOneServer(written(texts)), RELEASE_DEFAULT)
}

/** Each value, or `default` or `unknown`. */
function valuesOf(view: ServerView, ...keys: string[]): readonly string[] {
  return keys
    .map((key) => view.setting(key))
    .map((setting) => (setting.kind === 'known' ? setting.value : setting.kind))
}

function fixesOf(texts: Texts, rule: string): readonly string[] {
  return lint(readDeployment(written(texts)).servers).flatMap((found) => (found.rule === rule ? [found.mend] : []))
}

function errorsOf({ files }: ServerView): readonly string[] {
  return lint([files]).flatMap(({ severity, rule }) => (severity === 'error' ? [rule] : []))
}

describe('shell files', () => {
  test('java.env follows zookeeper-env.sh, and each option keeps its file', () => {
    const view = viewOf({
      'zoo.cfg': ZOO_CFG,
      'zookeeper-env.sh': 'JVMFLAGS="-Dzookeeper.snapCount=7 -Xmx1g"',
      'java.env': 'JVMFLAGS="$JVMFLAGS -Xmx2g"',
    })
    expect(view.setting('snapCount')).toMatchObject({ source: { file: expect.stringMatching(/env\.sh$/) as string } })
    expect(view.jvm?.heap).toMatchObject({ bytes: 2_048 * MIB })
  })

  test("Debian's environment reads java.env only if it includes it", () => {
    const heapWith = (line: string): unknown =>
      viewOf({ 'zoo.cfg': ZOO_CFG, environment: ['ZOOMAIN=a.B', line], 'java.env': 'JVMFLAGS=-Xmx2g' }).jvm?.heap.kind
    expect(['', '. "$ZOOCFGDIR/java.env"'].map(heapWith)).toEqual(['share', 'known'])
  })

  test("names the options of a java.env that Debian's scripts ignore", () => {
    const { jvm } = viewOf({ 'zoo.cfg': ZOO_CFG, environment: 'ZOOMAIN=a.B', 'java.env': 'JVMFLAGS=-Xmx2g' })
    expect(jvm?.ineffective).toMatchObject([{ option: { shown: '-Xmx2g' } }])
  })

  test('a shell file stands for the zoo.cfg beside it', () => {
    expect(
      valuesOf(
        viewOf({ 'java.env': 'JVMFLAGS=-Dzookeeper.snapCount=7', 'zoo.cfg': ZOO_CFG }),
        'snapCount',
        'clientPort',
      ),
    ).toEqual(['7', '2181'])
    expect(() => viewOf({ 'zookeeper-env.sh': 'A=1' })).toThrow('there is no zoo.cfg next to it')
  })
})

describe('containers', () => {
  test('Compose has volumes, ports and limits', () => {
    const fields = [
      'volumes: ["d:/data/", /datalog, "${LOGS}:/logs"], tmpfs: /tmp, cpus: 1.5, mem_limit: 1g, ulimits: {nofile: {soft: 9, hard: 99 }}',
      'ports: [2181, "127.0.0.1:12888-12889:2888-2889/tcp", {target: 8080, published: 80}], network_mode: host',
    ]
    const { container, host } = viewOf({ 'c.yml': compose('zookeeper', fields.join(', ')) }).files
    expect(container?.volumes.map(({ path, isPersistent }) => `${path} ${isPersistent}`)).toEqual([
      '/data true',
      '/datalog false',
      '/logs true',
      '/tmp false',
    ])
    expect(container?.ports?.map(({ hostPort, containerPort }) => `${hostPort}:${containerPort}`)).toEqual([
      'null:2181',
      '12888:2888',
      '12889:2889',
      '80:8080',
    ])
    expect([container?.hasHostNetwork, host]).toMatchObject([
      true,
      { cores: 1.5, memoryBytes: 1_024 * MIB, openFiles: 99 },
    ])
    expect(viewOf({ 'c.yml': compose('zookeeper', 'ports: ["${P}:2181"]') }).files.container?.ports).toBeNull()
  })

  test('Kubernetes has volumes, ports, limits and replicas', () => {
    const lines = [
      'volumeMounts: [{name: claimed, mountPath: /data}, {name: scratch, mountPath: /datalog}]',
      'ports: [{containerPort: 2181}]',
      'resources: {limits: {cpu: 250m}}',
    ]
    expect(
      viewOf({ 's.yml': statefulSet('zookeeper', lines, ['volumes: [{name: scratch, emptyDir: {}}]']) }).files,
    ).toMatchObject({
      container: {
        volumes: [{ isPersistent: true }, { isPersistent: false }],
        ports: [{ containerPort: 2181 }],
        replicaCount: 3,
      },
      host: { cores: 0.25 },
    })
  })

  test('a variable from the shell makes only its own setting unknown', () => {
    const variables =
      'ZOO_TICK_TIME: "${T}", ZOO_SERVERS: "server.1=${H}:1:2", ZOO_CFG_EXTRA: "snapCount=${S} maxCnxns=9", JVMFLAGS: "-Xmx${M} -Dzookeeper.forceSync=yes"'
    const view = viewOf({ 'c.yml': compose('zookeeper', `environment: {${variables}}`) })
    expect(valuesOf(view, 'tickTime', 'snapCount', 'maxCnxns', 'initLimit', 'forceSync')).toEqual([
      'unknown',
      'unknown',
      '9',
      '5',
      'yes',
    ])
    expect([view.whyListUnknown !== null, view.jvm?.heap.kind, errorsOf(view)]).toEqual([true, 'unknown', []])
  })

  test('a missing file of variables makes the defaults unknown', () => {
    const view = viewOf({ 'c.yml': compose('zookeeper', 'env_file: gone.env, environment: {ZOO_TICK_TIME: 900}') })
    expect(valuesOf(view, 'tickTime', 'initLimit', 'snapCount')).toEqual(['900', 'unknown', 'unknown'])
  })

  test('a file of variables takes references from .env, and others are unknown', () => {
    const view = viewOf({
      'c.yml': compose('zookeeper', 'env_file: a.env'),
      '.env': 'T=900',
      'a.env': ['ZOO_TICK_TIME=$T', 'ZOO_INIT_LIMIT=${I}'],
    })
    expect([valuesOf(view, 'tickTime', 'initLimit'), errorsOf(view)]).toEqual([['900', 'unknown'], []])
  })

  test('the id comes from a mounted myid file, or from the variable that the fix names', () => {
    const service = (volume: string): string =>
      compose('zookeeper', `volumes: [${volume}], environment: {ZOO_SERVERS: "server.4=a:1:2;3 server.5=b:1:2;3"}`)
    expect(viewOf({ 'c.yml': service('"./id:/data/myid"'), id: '5' }).id).toBe(5)
    expect(fixesOf({ 'c.yml': service('') }, 'myid-not-in-server-list')[0]).toMatch(/^Set ZOO_MY_ID to /)
  })

  test('the id is unknown if an init container writes it', () => {
    const servers = 'env: [{name: ZOO_SERVERS, value: "server.4=a:1:2;3 server.5=b:1:2;3 server.6=c:1:2;3"}]'
    const view = viewOf({
      's.yml': statefulSet('zookeeper', [servers], ['initContainers: [{args: ["echo $N >/data/myid"]}]']),
    })
    expect([view.id, errorsOf(view)]).toEqual([null, []])
  })

  test('a placeholder of Swarm or Ansible in a variable is an unknown value', () => {
    const variables = 'ZOO_MY_ID: "{{.Task.Slot}}", ZOO_TICK_TIME: "{{ tick }}", JVMFLAGS: "-Xmx{{ heap }}"'
    const view = viewOf({ 'c.yml': compose('zookeeper', `environment: {${variables}}`) })
    expect([valuesOf(view, 'tickTime'), view.jvm?.heap.kind, errorsOf(view)]).toEqual([['unknown'], 'unknown', []])
  })

  test('a copy of the image of 3.4 in another registry writes the client port too', () => {
    const view = viewOf({
      'c.yml': compose('a.example/mirror/zookeeper:3.4.14', 'environment: {ZOO_SERVERS: "server.1=a:1:2"}'),
    })
    expect(valuesOf(view, 'clientPort')).toEqual(['2181'])
  })

  test('a ConfigMap alone has the options of its java.env', () => {
    const data = 'data: {zoo.cfg: "dataDir=/d", java.env: "JVMFLAGS=-Dzookeeper.forceSync=no"}'
    expect(valuesOf(viewOf({ 'm.yml': ['apiVersion: v1', 'kind: ConfigMap', data] }), 'forceSync')).toEqual(['no'])
  })

  test('quotes that reach Java are refused', () => {
    const view = viewOf({ 'c.yml': compose('zookeeper', 'environment: [JVMFLAGS="-Xmx2g -Da"]') })
    expect(view.jvm?.refused).toMatchObject([{ option: '"-Xmx2g' }])
  })

  test.each<Texts>([
    { 'c.yml': compose(BITNAMI, 'environment: {ZOO_CFG_ssl_keyStore_password: open$sesame}') },
    { 'zk.env': ['ZOO_MY_ID=1', 'ZOO_CFG_EXTRA=ssl.keyStore.password=open$sesame'] },
    { 'zoo.cfg': ZOO_CFG, 'java.env': 'JVMFLAGS=-Dzookeeper.ssl.keyStore.password=open$sesame' },
  ])('no reason names the part of a password after a dollar sign: %j', (texts) => {
    expect(viewOf(texts).setting('ssl.keyStore.password')).toEqual({
      kind: 'unknown',
      why: expect.not.stringContaining('sesame') as string,
    })
  })

  test('the variables tell the image if its name comes from the shell', () => {
    const texts = {
      'c.yml': compose('${IMAGE}', 'environment: {ZOOKEEPER_TICK_TIME: 9, ZOOKEEPER_SASL_ENABLED: false}'),
    }
    expect([valuesOf(viewOf(texts), 'tickTime'), fixesOf(texts, 'unknown-variable')]).toEqual([['9'], []])
  })

  test('the members of a ConfigMap are unknown if its dynamic file is on a volume', () => {
    const text = ['dataDir=/data', 'initLimit=5', 'syncLimit=2', 'dynamicConfigFile=/data/members'].join('\\n')
    const view = viewOf({ 'm.yml': ['apiVersion: v1', 'kind: ConfigMap', `data: {zoo.cfg: "${text}"}`] })
    expect([view.whyListUnknown !== null, errorsOf(view)]).toEqual([true, []])
  })

  test('the image of 3.4 writes the client port, and has no AdminServer', () => {
    const view = viewOf({
      'c.yml': compose('zookeeper:3.4', 'environment: {ZOO_PORT: 2181, ZOO_SERVERS: "server.1=a:1:2"}'),
    })
    expect(lint([view.files]).filter(({ rule }) => /port|admin|variable/.test(rule))).toEqual([])
    expect(
      valuesOf(viewOf({ 'c.yml': compose('zookeeper:3.4.11', 'environment: {ZOO_PORT: 2182}') }), 'clientPort'),
    ).toEqual(['2182'])
  })
})

describe('the Bitnami image', () => {
  const withVariables = (variables: string): Texts => ({ 'c.yml': compose(BITNAMI, `environment: {${variables}}`) })

  test.each([
    ['a:1:2;b:1:2,c:1:2', ['server.1=a:1:2;2181', 'server.2=b:1:2;2181', 'server.3=c:1:2;2181']],
    ['a:1:2::7 b:1:2:observer::9', ['server.7=a:1:2;2181', 'server.9=b:1:2:observer;2181']],
    ['a:1:2', []],
  ])('makes the server list from %s', (servers, lines) => {
    expect(
      viewOf(withVariables(`ZOO_SERVERS: "${servers}"`)).listLines.map(({ key, value }) => `${key}=${value}`),
    ).toEqual(lines)
  })

  test('has switches, groups of settings, further settings and a fixed folder', () => {
    const view = viewOf(
      withVariables(
        'ZOO_LISTEN_ALLIPS_ENABLED: "yes", ZOO_TLS_PORT_NUMBER: 9, ZOO_CFG_snapCount: 7, ZOO_CFG_admin_idleTimeout: 5, ZOO_TICK_TIME: ""',
      ),
    )
    expect(
      valuesOf(
        view,
        'quorumListenOnAllIPs',
        'secureClientPort',
        'snapCount',
        'admin.idleTimeout',
        'tickTime',
        'dataDir',
      ),
    ).toEqual(['true', 'default', '7', '5', '2000', '/bitnami/zookeeper/data'])
  })

  test.each([
    ['', 1_024],
    ['ZOO_HEAP_SIZE: 300, JVMFLAGS: -Xmx2g', 300],
    ['ZOO_HEAP_SIZE: 300, JVMFLAGS: -Xmx2g -Xms1g', 2_048],
  ])('with {%s} has a heap of %i MiB', (variables, heap) => {
    expect(viewOf(withVariables(variables)).jvm?.heap).toMatchObject({ bytes: heap * MIB })
  })

  test('names its own variable for one that has no effect', () => {
    expect(
      fixesOf(
        withVariables('reconfigEnabled: true, ZOO_MY_ID: 2, ZOO_AUTOPURGE_PURGEINTERVAL: 3, TZ: UTC'),
        'unknown-variable',
      ),
    ).toEqual([
      'Delete the variable, and set ZOO_RECONFIG_ENABLED=true.',
      'Did you mean ZOO_SERVER_ID?',
      'Delete the variable, and set ZOO_AUTOPURGE_INTERVAL=3.',
    ])
  })

  test("in the chart's StatefulSet, the setup script computes the id", () => {
    const lines = [
      'command: [/scripts/setup.sh]',
      'env: [{name: ZOO_SERVERS, value: "a:1:2::4 b:1:2::5 c:1:2::6"}]',
      'resources: {limits: {memory: 600Mi}}',
    ]
    const mount = 'volumeMounts: [{name: s, mountPath: /scripts/setup.sh, subPath: setup.sh}]'
    const script = [
      '---',
      'apiVersion: v1',
      'kind: ConfigMap',
      'metadata: {name: s}',
      'data: {setup.sh: "export ZOO_SERVER_ID=$N; exec /entrypoint.sh /run.sh"}',
    ]
    for (const text of [
      statefulSet(BITNAMI, lines),
      [...statefulSet(BITNAMI, [...lines, mount], ['volumes: [{name: s, configMap: {name: s}}]']), ...script],
    ]) {
      const view = viewOf({ 's.yml': text })
      expect([view.id, view.voters.length, errorsOf(view)]).toEqual([null, 3, []])
      expect(lint([view.files]).map(({ rule }) => rule)).toContain('whole-heap-vs-ram')
    }
  })

  test('values of a chart name the command that renders them', () => {
    expect(() => viewOf({ 'prod.yaml': 'replicaCount: 5' })).toThrow(/helm template CHART -f \S+prod\.yaml/)
  })
})

describe('the Confluent image', () => {
  test('makes its file from variables, also from a file of variables', () => {
    const variables = [
      'CLIENT_PORT=2181',
      'SERVER_ID=2',
      'SERVERS=a:1:2;b:1:2',
      'AUTOPURGE_SNAP_RETAIN_COUNT=9',
      'SSL_KEYSTORE_TYPE=PEM',
    ].map((each) => `ZOOKEEPER_${each}`)
    for (const texts of [
      { 'c.yml': compose(CONFLUENT, `environment: ${JSON.stringify(variables)}`) },
      { 'zk.env': variables },
    ]) {
      const view = viewOf(texts)
      expect(
        valuesOf(view, 'server.2', 'initLimit', 'autopurge.snapRetainCount', 'ssl.keyStore.type', 'tickTime'),
      ).toEqual(['b:1:2', '10', '9', 'PEM', 'default'])
      expect([view.id, view.jvm?.heap, view.jvm?.collector]).toMatchObject([2, { bytes: 512 * MIB }, { name: 'G1' }])
    }
  })

  test('takes a setting without a variable as an option', () => {
    const texts = {
      'c.yml': compose(CONFLUENT, 'environment: {ZOOKEEPER_CLIENT_PORT: 2181, ZOOKEEPER_4LW_COMMANDS_WHITELIST: ruok}'),
    }
    expect(fixesOf(texts, 'unknown-variable')).toEqual([
      'Delete the variable, and set -Dzookeeper.4lw.commands.whitelist=ruok in KAFKA_OPTS.',
    ])
    expect(fixesOf(texts, 'autopurge-disabled')[0]).toContain('ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL=')
  })
})

describe('systemd units', () => {
  const unit = (...lines: string[]): string[] => ['[Unit]', 'Description=x', '[Service]', ...lines, '[Install]']
  const SCRIPT = 'ExecStart=/opt/absent/bin/zkServer.sh start-foreground /opt/absent/one.cfg'

  test('give their variables and limits to the zoo.cfg that they name', () => {
    const lines = [
      'Environment=A=1 "JVMFLAGS=-Dzookeeper.snapCount=7 \\',
      '# why',
      '  -Xmx1g"',
      'EnvironmentFile=-/etc/absent/zk',
      SCRIPT,
      'LimitNOFILE=500:900',
      'MemoryMax=2G',
    ]
    const view = viewOf({
      'zk.service': unit(...lines),
      'one.cfg': ZOO_CFG,
      zk: 'SERVER_JVMFLAGS=-Dzookeeper.forceSync=no',
      'zk.service.d/a.conf': '[Service]\nCPUQuota=150%',
    })
    expect(valuesOf(view, 'snapCount', 'forceSync', 'clientPort', 'skipACL')).toEqual(['7', 'no', '2181', 'default'])
    expect(view.files).toMatchObject({
      host: { openFiles: 900, memoryBytes: 2_048 * MIB, cores: 1.5 },
      jvm: { heap: { bytes: 1_024 * MIB, option: { line: 4 } } },
    })
    expect(lint([view.files]).find(({ key }) => key === 'forceSync')?.mend).toContain('-Dzookeeper.forceSync')
  })

  test.each([
    [
      'java',
      'Environment=SIZE=3g',
      'ExecStart=/usr/bin/java -Xmx${SIZE} -cp $CP org.apache.zookeeper.server.quorum.QuorumPeerMain /absent/zoo.cfg',
    ],
    [
      "Kafka's script",
      'Environment=KAFKA_HEAP_OPTS=-Xmx3g',
      "ExecStart=/bin/sh -c '/k/zookeeper-server-start.sh /absent/zoo.cfg > /k/log 2>&1'",
    ],
  ])('start the server with %s', (_, ...lines) => {
    expect(viewOf({ 'zk.service': unit(...lines), 'zoo.cfg': ZOO_CFG }).jvm).toMatchObject({
      heap: { bytes: 3_072 * MIB },
      others: null,
    })
  })

  test('keep the blanks in a quoted path and in a quoted option', () => {
    const command =
      'ExecStart="/my jre/java" -Da="b c" -cp "/my zk/*" org.apache.zookeeper.server.ZooKeeperServerMain "/my etc/a b.cfg"'
    const view = viewOf({ 'zk.service': unit(command), 'a b.cfg': ZOO_CFG })
    expect(view.jvm?.options.map(({ text }) => text.reveal())).toEqual(['-Da=b c'])
  })

  test.each([
    ['/usr/bin/env "JVMFLAGS=-Da=1 -Xmx3g" /z/zkServer.sh start', { bytes: 3_072 * MIB }],
    ['/bin/sh -c \'export JVMFLAGS="-Da=1 -Xmx3g"; /z/zkServer.sh start\'', { bytes: 3_072 * MIB }],
    ["/bin/bash -lc 'source /etc/zk.sh && /z/zkServer.sh start'", { kind: 'unknown' }],
  ])('take variables from the command %s', (command, heap) => {
    expect(viewOf({ 'zk.service': unit(`ExecStart=${command}`), 'zoo.cfg': ZOO_CFG }).jvm?.heap).toMatchObject(heap)
  })

  test('are one server with a zoo.cfg that is named too', () => {
    const file = written({ 'zk.service': unit('Environment=JVMFLAGS=-Da=1', SCRIPT), 'etc/other.cfg': ZOO_CFG })
    const servers = readServers([join(dirname(file), 'etc/other.cfg'), file])
    expect(servers.map(({ jvm }) => jvm?.properties.get('a')?.reveal())).toEqual(['1'])
  })

  test('are refused without a server or its file', () => {
    expect(() => viewOf({ 'a.service': unit('ExecStart=/usr/bin/nginx') })).toThrow('this systemd unit starts nginx')
    expect(() => viewOf({ 'a.service': unit(SCRIPT) })).toThrow('is not here: /opt/absent/one.cfg')
  })
})

describe('templates', () => {
  test.each([
    [
      'zoo.cfg.j2',
      '{{ tick | default(2) }}',
      '{% if a -%}',
      '{% else %}',
      '{% endif %}',
      '{% for h in all %}',
      '{% endfor %}',
      '{# a\nb #}',
    ],
    [
      'zoo.cfg.erb',
      '<%= @tick %>',
      '<% if @a -%>',
      '<% else -%>',
      '<% end -%>',
      '<% @all.each do |h| -%>',
      '<% end %>',
      '<%# a\nb %>',
    ],
    [
      'zoo.cfg',
      '{{ .Tick }}',
      '{{- if .A }}',
      '{{ else }}',
      '{{- end }}',
      '{{ range $h := .All }}',
      '{{ end }}',
      '{{/* a\nb */}}',
    ],
  ])('%s has unknown values and checked keys', (name, value, open, otherwise, close, loop, end, comment) => {
    const lines = [
      comment,
      `tickTime=${value}`,
      open,
      'snapCount=1',
      otherwise,
      'snapCount=2',
      close,
      loop,
      `server.${value}=${value}:1:2`,
      end,
      `datadir=${value}`,
      'dataDir=/d',
      'initLimit=ten',
    ]
    const view = viewOf({ [name]: lines })
    expect(valuesOf(view, 'tickTime', 'snapCount', 'dataDir', 'maxCnxns')).toEqual([
      'unknown',
      'unknown',
      '/d',
      'default',
    ])
    expect([view.whyListUnknown !== null, errorsOf(view)]).toEqual([true, ['integer-key-not-a-number']])
    expect(lint([view.files]).filter(({ message }) => message.includes('datadir'))).toMatchObject([{ line: 12 }])
  })

  test('no option is lost in the branches of a template', () => {
    const script = ['JVMFLAGS=-Da=1', '<% if @x -%>', 'JVMFLAGS=-Db=1', '<% else -%>', 'JVMFLAGS=-Dc=1', '<% end -%>']
    expect(viewOf({ 'zoo.cfg.erb': ZOO_CFG, 'java.env.erb': script }).jvm).toMatchObject({
      ineffective: [],
      options: [],
      others: null,
    })
    expect(viewOf({ 'zoo.cfg.j2': ZOO_CFG, 'java.env.j2': 'export {{ k }}={{ v }}' }).jvm?.heap.kind).toBe('unknown')
  })

  test('a template for envsubst has unknown values', () => {
    const view = viewOf({ 'zoo.cfg.template': ['tickTime=$TICK_MS', 'clientPort=${PORT:-1}', 'dataDir=/d'] })
    expect([valuesOf(view, 'tickTime', 'clientPort', 'dataDir'), errorsOf(view)]).toEqual([
      ['unknown', 'unknown', '/d'],
      [],
    ])
  })

  test('a line with an unknown key can set anything, and a template of java.env has unknown options', () => {
    const view = viewOf({
      'zoo.cfg.j2': ['dataDir=/d', '{{ key }}={{ value }}'],
      'java.env.j2': 'JVMFLAGS="-Xmx{{ heap }} -Da=1"',
    })
    expect([valuesOf(view, 'clientPort'), view.jvm?.heap.kind, view.jvm?.properties.get('a')?.reveal()]).toEqual([
      ['unknown'],
      'unknown',
      '1',
    ])
  })
})

test('an Ambari blueprint has only overrides', () => {
  const configurations = [
    { 'zoo.cfg': { tickTime: '900' } },
    { 'zookeeper-env': { properties: { zk_server_heapsize: '300m' } } },
  ]
  const view = viewOf({ 'b.json': JSON.stringify({ Blueprints: {}, configurations }) })
  expect([valuesOf(view, 'tickTime', 'dataDir'), errorsOf(view)]).toEqual([['900', 'unknown'], []])
  expect(view.jvm?.heap).toMatchObject({ bytes: 300 * MIB })
})

test.each([
  ['server.out', '2024-01-02 03:04:05,678 [myid:1] - INFO  [main] - tickTime set to 2000', 'it is a log'],
  ['README.md', '# Setup\nWrite this\ninto the file:\n```\ntickTime=2000\n```', 'it is a document'],
  ['app.properties', 'zookeeper.client.secure=true\nzookeeper.ssl.keyStore.location=/a', 'the settings of a client'],
  ['server.properties', 'broker.id=1\nzookeeper.connect=a:2181\nssl.keystore.location=/a', 'a Kafka broker'],
  ['myid.j2', '{{ id }}', 'it has no setting'],
  ['zookeeper.conf.j2', 'start on boot\nchdir {{ a }}\nexec java', 'it has no setting'],
  ['setup.cfg', 'name=demo', 'it has no setting of a ZooKeeper server'],
])('%s is not read as a zoo.cfg', (name, text, cause) => {
  expect(() => viewOf({ [name]: text })).toThrow(cause)
})

test.each(['', '# nothing', 'ticktime=2000\ndatadir=/d', 'folder=/d'])(
  'a zoo.cfg with %j gets its findings',
  (text) => {
    expect(errorsOf(viewOf({ 'zoo.cfg': text }))).toContain('datadir-unset')
  },
)
