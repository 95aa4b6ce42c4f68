import { ZktuneError } from '../../base/kernel/errors.ts'
import { usersOf } from '../../protocol/sasl/login-file.ts'
import { readUserFile } from '../../protocol/sasl/user-file.ts'
import { LOGIN_FILE_KEY, USER_FILE_KEY, type SaslSettings } from '../../config/zoocfg/settings/sasl-settings.ts'
import type { SecuritySettings } from '../../config/zoocfg/settings/security-settings.ts'
import { readLoginSection, readSecrets, refuseSharedFile, requireMd5 } from './login-file-source.ts'

/**
 * Reads the SASL users of a server with their passwords.
 *
 * @returns null if clients cannot log in with SASL
 *
 * @throws ZktuneError for errors in the file, or if clients must log in with SASL but there are no users; messages
 * contain no password
 */
export function saslUsersOf({ sasl, requiredSchemes }: SecuritySettings): ReadonlyMap<string, string> | null {
  const users = readUsers(sasl)
  if (users !== null) requireMd5((sasl.userFile ?? sasl.loginFile)?.where ?? 'zoo.cfg')
  if (users !== null || requiredSchemes.length === 0 || requiredSchemes.some((scheme) => scheme !== 'sasl'))
    return users
  throw new ZktuneError('BadConfigValue', {
    where: sasl.loginFile?.where ?? 'zoo.cfg',
    what: 'clients must log in with SASL, but this server has no SASL users',
    mend: `Set ${LOGIN_FILE_KEY} to a JAAS file with the section ${sasl.section}, or ${USER_FILE_KEY} to a file with user:password lines.`,
  })
}

function readUsers({ loginFile, section, userFile }: SaslSettings): ReadonlyMap<string, string> | null {
  if (userFile !== null) {
    const text = readSecrets(userFile)
    refuseSharedFile(userFile.value)
    return readUserFile(text, userFile.value)
  }
  const modules = loginFile === null ? null : readLoginSection(loginFile, section)
  return modules === null ? null : usersOf(modules)
}
