import type { PlanGap, ProtectionGap } from '../model/plan.ts'

/** @param where the user's file */
export function protectionGap(gap: ProtectionGap, where: string): PlanGap {
  return { kind: 'protection', where, value: null, ...textsOf(gap) }
}

function textsOf(gap: ProtectionGap): Pick<PlanGap, 'key' | 'what' | 'mend'> {
  switch (gap.kind) {
    case 'unused-tls':
      return {
        key: 'TLS',
        what: 'the file enables TLS, but the test clients connect without it',
        mend: `Add --profile ${gap.profile}.`,
      }
    case 'unused-login':
      return {
        key: 'SASL',
        what: 'the file enables SASL logins, but the test clients do not log in',
        mend: `Add --profile ${gap.profile}.`,
      }
    case 'replaced-kerberos':
      return {
        key: 'Kerberos',
        what: 'Kerberos logins are not measured, because the test servers cannot use Kerberos',
        mend: '',
      }
    case 'unread-logins':
      return {
        key: 'JAAS file',
        what: 'the file has logins, and zktune has not read its JAAS file. The test servers use passwords, not Kerberos',
        mend: '',
      }
  }
}
