import { expect } from 'vitest'
import { PeerEnsemble, until, type PeerLines } from '../../support/peer-ensemble.ts'
import { intrude, peerFrame } from '../../support/peer-stranger.ts'
import type { Observations } from './observation.ts'

const MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule required'
const JAAS = [
  `QuorumServer { ${MODULE} user_zk="pw"; };`,
  `QuorumLearner { ${MODULE} username="zk" password="pw"; };`,
  `OtherServer { ${MODULE} user_zk="other"; };`,
  `OtherLearner { ${MODULE} username="zk" password="other"; };`,
].join('\n')
const ENABLED = { 'quorum.auth.enableSasl': 'true' }
const LOGS_IN = { ...ENABLED, 'quorum.auth.learnerRequireSasl': 'true' }

/**
 * Server 2 connects to server 1.
 *
 * @returns why server 1 refuses it; null if they work together
 */
async function refusal(first: PeerLines, second: PeerLines): Promise<string | null> {
  await using ensemble = await PeerEnsemble.make(2)
  for (const [index, lines] of [first, second].entries()) {
    const member = ensemble.member(index + 1)
    await member.start({ 'java.security.auth.login.config': member.file('jaas.conf', JAAS), ...lines })
  }
  const reason = (): string | undefined => ensemble.member(1).noted('peer connection from')[0]
  await until('a verdict', () => ensemble.member(2).isServing || reason() !== undefined)
  return reason() ?? null
}

/** SASL between servers. */
export const peerSaslObservations: Observations = {
  'quorum.auth.enableSasl': async () => {
    expect(await refusal(ENABLED, LOGS_IN)).toBeNull()
    expect(await refusal({}, LOGS_IN)).toContain('quorum.auth.enableSasl is not true on this server')
  },

  'quorum.auth.learnerRequireSasl': async () => {
    const required = { ...LOGS_IN, 'quorum.auth.serverRequireSasl': 'true' }
    expect(await refusal(required, LOGS_IN)).toBeNull()
    expect(await refusal(required, ENABLED)).toContain('has not logged in with SASL')
  },

  'quorum.auth.serverRequireSasl': async () => {
    const hello = peerFrame({ kind: 'hello', from: 2, ensemble: 'another one', sendsHistory: true })
    for (const [required, line] of [
      ['false', 'has different server lines'],
      ['true', 'has not logged in with SASL'],
    ] as const) {
      await using ensemble = await PeerEnsemble.make(2)
      const member = ensemble.member(1)
      const file = { 'java.security.auth.login.config': member.file('jaas.conf', JAAS) }
      await member.start({ ...file, ...LOGS_IN, 'quorum.auth.serverRequireSasl': required })
      await until('its port', () => member.noted('listening for clients').length > 0)
      await intrude({ host: '127.0.0.1', port: member.peerPort }, hello)
      expect(member.noted(line)).toHaveLength(1)
    }
  },

  'quorum.auth.learner.saslLoginContext': async () => {
    const other = { ...LOGS_IN, 'quorum.auth.learner.saslLoginContext': 'OtherLearner' }
    expect(await refusal(LOGS_IN, other)).toContain('it used a wrong password (user "zk")')
  },

  'quorum.auth.server.saslLoginContext': async () => {
    const other = { ...LOGS_IN, 'quorum.auth.server.saslLoginContext': 'OtherServer' }
    expect(await refusal(other, LOGS_IN)).toContain('it used a wrong password (user "zk")')
    expect(await refusal(other, { ...other, 'quorum.auth.learner.saslLoginContext': 'OtherLearner' })).toBeNull()
  },
}
