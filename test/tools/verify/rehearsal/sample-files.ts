/** Deployments for the tests of rehearsals. The first file of each is the one that the user names. */
export type Files = Readonly<Record<string, string>>

export const SINGLE = 'tickTime=2000\nclientPort=2181\ndataDir=/var/lib/zk-sample\n'
const MEMBERS = [1, 2, 3].map((id) => `server.${id}=zk${id}.invalid:2888:3888\n`).join('')
export const THREE = `initLimit=10\nsyncLimit=5\n${MEMBERS}${SINGLE}`

export function zooCfg(text: string, options: string | null = null): Files {
  return { 'zoo.cfg': text, ...(options === null ? {} : { 'java.env': `SERVER_JVMFLAGS="${options}"\n` }) }
}

/** Containers of the official image. @param more further lines of each service */
export function compose(more: (id: number) => string = () => '', ids: readonly number[] = [1, 2, 3]): string {
  const list = ids.map((id) => `server.${id}=zk${id}:2888:3888;2181`).join(' ')
  const services = ids.map(
    (id) => `  zk${id}:
    image: zookeeper:3.9
    volumes: [data${id}:/data, log${id}:/datalog]
    environment:
      ZOO_MY_ID: ${id}
      ZOO_SERVERS: ${list}
${more(id)}`,
  )
  return `services:\n${services.join('')}`
}

export const UNIT = `[Service]
User=zookeeper
Environment="SERVER_JVMFLAGS=-Xmx512m"
ExecStart=/opt/zookeeper/bin/zkServer.sh start-foreground zoo.cfg
LimitNOFILE=65536
`

/** A zoo.cfg with these members. */
export function ensembleOf(voters: readonly number[], observers: readonly number[] = []): string {
  const lines = [...voters, ...observers].map(
    (id) => `server.${id}=zk${id}.invalid:2888:3888${voters.includes(id) ? '' : ':observer'}\n`,
  )
  return THREE.replace(MEMBERS, lines.join(''))
}
