/** Lines for TLS and SASL. Other numbers give other paths of the stores. */
const NETTY = 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n'

export const JAAS = '-Djava.security.auth.login.config=/etc/zk/jaas.conf -Dzookeeper.fips-mode=false'
export const QUORUM_SASL = ['enable', 'learnerRequire', 'serverRequire']
  .map((name) => `quorum.auth.${name}Sasl=true\n`)
  .join('')
export const CLIENT_SASL =
  'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\nsessionRequireClientSASLAuth=true\n'

export function quorumTls(key: number, trust = key): string {
  return `sslQuorum=true\n${stores('ssl.quorum', key, trust)}`
}

export function withClientTls(text: string, key: number, trust = key): string {
  return text.replace('clientPort=2181', 'secureClientPort=2281') + NETTY + stores('ssl', key, trust)
}

function stores(prefix: string, key: number, trust: number): string {
  return `${prefix}.keyStore.location=/etc/zk/${prefix}-key${key}.jks\n${prefix}.trustStore.location=/etc/zk/${prefix}-trust${trust}.jks\n`
}
