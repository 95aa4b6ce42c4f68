import { expect, test } from 'vitest'
import { readHostsFile } from '../../src/plan/profiles/hosts-file.ts'

function messageOf(text: string): string {
  try {
    readHostsFile('hosts.ini', text)
  } catch (error) {
    if (error instanceof Error) return error.message
  }
  return ''
}

const ONE = '[host.zk1]\nrun = ssh zk1 zktune agent\n'

test('reads hosts and what runs on them', () => {
  const text = `# three machines
[host.zk1]
run = ssh ops@zk1.example zktune agent
address = 10.0.0.11
data-dir = /data
log-dir = /log
ports = 21000-21099

[host.load-0.load]
run = kubectl exec -i load-0 -- sh -c 'ulimit -n 9999; exec zktune agent # quiet'
address = [fd00::2]
; where they run
[place]
servers = zk1, zk1,load-0.load
load=load-0.load
`
  expect(readHostsFile('hosts.ini', text)).toEqual({
    file: 'hosts.ini',
    hosts: [
      {
        name: 'zk1',
        run: 'ssh ops@zk1.example zktune agent',
        address: '10.0.0.11',
        dataDir: '/data',
        logDir: '/log',
        ports: { first: 21_000, last: 21_099 },
      },
      {
        name: 'load-0.load',
        run: "kubectl exec -i load-0 -- sh -c 'ulimit -n 9999; exec zktune agent # quiet'",
        address: 'fd00::2',
        dataDir: null,
        logDir: null,
        ports: null,
      },
    ],
    servers: ['zk1', 'zk1', 'load-0.load'],
    load: ['load-0.load'],
  })
})

test('takes the load from this machine without a load line', () => {
  expect(readHostsFile('hosts.ini', `${ONE}[place]\nservers = zk1\n`).load).toEqual([])
})

test('reports all errors with their lines', () => {
  const text = `name = x
[host.zk1]
adress = 10.0.0.11
data-dir = data
[host.zk2]
run = ssh zk2 zktune agent
run = ssh zk3 zktune agent
address = 0.0.0.0
[host.zk3]
run = ssh zk3 zktune agent
address = 10.0.0.13:2181
[hosts]
zk4
[place]
servers = zk1, zk22
`
  const lines = messageOf(text).split('\n')
  expect(lines.map((line) => line.slice(0, line.indexOf(': ')))).toEqual([
    'hosts.ini:1',
    'hosts.ini:7',
    'hosts.ini:12',
    'hosts.ini:13',
    'hosts.ini:3',
    'hosts.ini:2',
    'hosts.ini:4',
    'hosts.ini:8',
    'hosts.ini:11',
    'hosts.ini:15',
  ])
  expect(lines[4]).toContain('Did you mean "address"?')
})

test.each([
  ['an empty file', '', 'no host has a server'],
  ['hosts without a place', ONE, 'Add servers = zk1 to [place].'],
  ['an empty list of servers', `${ONE}[place]\nservers =\n`, 'no host has a server'],
  ['the same section twice', `${ONE}${ONE}[place]\nservers = zk1\n`, '[host.zk1] is set twice'],
  ['a single port', `${ONE}ports = 2181\n[place]\nservers = zk1\n`, 'is not a range of at least 3 ports'],
  ['a host name with a space', '[host.zk 1]\n', '"zk 1" cannot be the name of a host'],
])('refuses %s', (_, text, expected) => {
  expect(messageOf(text)).toContain(expected)
})
