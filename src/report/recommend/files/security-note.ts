import type { MeasuredRecommendation } from '../../../tools/recommend/decision/recommendation.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

/** The security settings that need the user's own keys and certificates. Empty when the security is unchanged. */
export function securityNote({ plan, recommendedPlan }: MeasuredRecommendation): readonly string[] {
  const { clients, profiles, settings } = recommendedPlan
  const hasPeerTls = settingsOf({ settings }).isTrue('sslQuorum')
  if (plan.profiles.security === profiles.security) return []
  const forClients =
    clients.tls === 'none'
      ? ['Clients connect without TLS: set clientPort, and remove secureClientPort.']
      : [
          'Create keys and certificates, then add these lines:',
          `ssl.clientAuth=${clients.tls === 'server' ? 'none' : 'need'}`,
          'secureClientPort=2281',
          'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
          'ssl.keyStore.location=/path/to/keystore.p12',
          'ssl.trustStore.location=/path/to/truststore.p12',
        ]
  const forServers = hasPeerTls
    ? [
        'Servers connect to each other with TLS. Create keys and certificates for them, then add these lines:',
        'sslQuorum=true',
        'ssl.quorum.keyStore.location=/path/to/peer-keystore.p12',
        'ssl.quorum.trustStore.location=/path/to/peer-truststore.p12',
      ]
    : []
  const forLogins =
    clients.auth === 'sasl'
      ? [
          'Clients log in with SASL. Give each server a JAAS file with its users: -Djava.security.auth.login.config=FILE.',
          'For DIGEST-MD5 on Apache ZooKeeper 3.9 or later, add fips-mode=false.',
        ]
      : []
  return [
    `Measured with the security profile ${profiles.security} (was ${plan.profiles.security}).`,
    ...forClients,
    ...forServers,
    ...forLogins,
  ]
}
