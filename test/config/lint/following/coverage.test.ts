import { expect, test } from 'vitest'
import { RULE_TEXTS } from '../../../../src/config/lint/rule-texts.ts'
import type { RuleId } from '../../../../src/config/lint/rule-texts.ts'
import { RISK_TEXTS } from '../../../../src/config/lint/security/risk-texts.ts'
import type { RiskId } from '../../../../src/config/lint/security/risk-texts.ts'
import { fixCases, RISK_CASES } from './fix-cases.ts'

/** The rules whose fix is not followed on Apache, by the reason. */
// prettier-ignore
const NOT_FOLLOWED: Readonly<Record<string, readonly (RuleId | RiskId)[]>> = {
  'The user corrects a typing error in the server list or in myid. The fix names no value, and gives the last good file.': [
    'myid-missing', 'myid-not-a-number', 'myid-not-in-server-list', 'myid-used-twice', 'server-id-not-a-number', 'group-key-malformed',
    'server-line-equal-ports', 'server-line-role-unknown', 'server-line-replaced', 'server-line-in-comment',
    'duplicate-server-address', 'impossible-host-name', 'loopback-in-multi-host-ensemble', 'no-participants', 'group-missing-voter',
    'group-duplicate-server', 'all-weights-zero', 'group-of-absent-server', 'config-file-missing',
  ],
  'The steps are those of two-voters or two-groups-only, which have cases.': [
    'server-id-gap', 'too-many-voters', 'groups-without-weights', 'oracle-with-groups',
  ],
  'A case needs observers, several addresses per server, a dynamic file or more than five servers.': [
    'one-voter-with-observers', 'observer-master-differs', 'many-observers-on-leader', 'observer-reconnect-storm', 'observer-sync-off',
    'multiaddress-disabled', 'multiaddress-only-in-zoocfg', 'dynamic-and-static-members', 'dynamic-file-missing', 'dynamic-file-foreign-key',
    'dynamic-file-version-inside', 'reconfig-static-clientport', 'client-port-conflict-static-dynamic', 'extended-types-large-id',
  ],
  'The test moves every address to free ports of 127.0.0.1, which removes the cause.': [
    'client-address-unresolvable', 'peer-hostname-unresolvable', 'client-port-in-use', 'election-port-unbindable', 'admin-port-in-use-standalone',
    'clientport-equals-secureport', 'one-machine-clash', 'admin-port-shared', 'wildcard-server-address',
  ],
  'The finding needs facts about the machine, the data or the clients. The cases have only zoo.cfg.': [
    'datadir-not-creatable', 'datadir-missing-autocreate-off', 'snapshots-in-log-dir', 'logs-in-snap-dir', 'logs-without-snapshot',
    'init-window-too-short', 'descriptors-too-few', 'backlog-above-somaxconn', 'threads-above-cores', 'whole-heap-vs-ram', 'quota-not-enforced',
    'maxbuffer-differs-from-clients', 'maxbuffer-lowered', 'quorum-settings-differ', 'files-readable',
  ],
  'The finding is about JVM options. The cases have only zoo.cfg.': [
    'jvm-option-without-effect', 'jvm-option-refused', 'jvm-option-lost', 'initial-heap-above-max', 'zoocfg-overrides-jvm-flag',
    'maxbuffer-too-small', 'maxbuffer-large', 'maxbuffer-overflow', 'read-only-mode', 'jmx-open', 'secrets-in-process-list',
  ],
  'The fix needs a container engine.': [
    'unknown-variable', 'host-port-used-twice', 'client-port-not-published', 'peer-port-not-published', 'log-without-volume', 'data-without-volume',
  ],
  'The rule does not apply to release 3.9.': [
    'client-port-zero-pre-310', 'prometheus-workers-ignored-310', 'prometheus-port-required-310', 'ocsp-without-crl-310',
  ],
  'The steps are those of admin-open-everywhere, which has a case.': ['metrics-open-everywhere', 'metrics-open'],
  'The steps are those of clients-unauthenticated, which has a case.': ['clients-unencrypted'],
  'The test connects to every server, and this leader would refuse.': ['leader-serves-large-ensemble'],
  'The client of the test has no SASL login.': ['enforce-auth-scheme-unavailable'],
  'The key stores of the test have no password.': ['secret-in-config'],
  'The fix changes no file.': ['reconfig-with-groups'],
}

test('the fix of every rule is followed on Apache, or has a reason why not', () => {
  const followed = new Set([
    ...fixCases().flatMap((cases) => cases.map(([, rule]) => rule)),
    ...RISK_CASES.flatMap(([, , risks]) => risks),
  ])
  const others = [...RULE_TEXTS, ...RISK_TEXTS].map(({ id }) => id).filter((id) => !followed.has(id))
  expect(Object.values(NOT_FOLLOWED).flat().sort()).toEqual(others.sort())
})
