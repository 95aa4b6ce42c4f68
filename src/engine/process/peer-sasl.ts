import { ZktuneError } from '../../base/kernel/errors.ts'
import { loginOf, usersOf, type LoginModule } from '../../protocol/sasl/login-file.ts'
import type { PeerSasl } from '../server/settings.ts'
import type { Setting } from '../../config/zoocfg/findings.ts'
import type { PeerSaslSettings } from '../../config/zoocfg/settings/peer-sasl-settings.ts'
import { LOGIN_FILE_KEY } from '../../config/zoocfg/settings/sasl-settings.ts'
import { readLoginSection, requireMd5 } from './login-file-source.ts'

const MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule required'

/**
 * Reads the passwords for SASL between servers. As in Apache, both sections must exist, also while logins are optional.
 *
 * @param loginFile the JAAS login file; null if zoo.cfg names none
 *
 * @throws ZktuneError for a missing file, section or login; messages contain no password
 */
export function peerSaslOf(settings: PeerSaslSettings, loginFile: Setting | null): PeerSasl {
  const { enabledBy, logsIn, requiresLogin, loginSection, userSection } = settings
  requireMd5(enabledBy.where)
  if (loginFile === null) {
    throw new ZktuneError('BadConfigValue', {
      where: enabledBy.where,
      what: `${enabledBy.key} is true, but ${LOGIN_FILE_KEY} is not set`,
      mend: `Set it to a JAAS file with the sections ${userSection} and ${loginSection}.`,
    })
  }
  const section = <T>(name: string, read: (modules: readonly LoginModule[]) => T | null, options: string): T => {
    const modules = readLoginSection(loginFile, name)
    const found = modules === null ? null : read(modules)
    if (found !== null) return found
    throw new ZktuneError('BadConfigValue', {
      where: loginFile.value,
      what: `the section "${name}", which ${enabledBy.key} needs, ${modules === null ? 'is missing' : 'contains no login'}`,
      mend: `Write ${name} { ${MODULE} ${options}; };`,
    })
  }
  const login = section(loginSection, loginOf, 'username="USER" password="PASSWORD"')
  const usersIn = (modules: readonly LoginModule[]): ReadonlyMap<string, string> | null => {
    const users = usersOf(modules)
    return users.size === 0 ? null : users
  }
  const users = section(userSection, usersIn, 'user_USER="PASSWORD"')
  return { login: logsIn ? login : null, users, requiresLogin }
}
