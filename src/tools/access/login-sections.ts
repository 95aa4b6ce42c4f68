/** Has the JAAS file the sections that a server needs? */
import { gather, type Problem } from '../../base/kernel/problems.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { LOCAL_FILES } from '../../files/local-files.ts'
import { hasSasl } from '../../advice/lint/security/client-ports.ts'
import { loginOf, readLoginFile, usersOf, usesKerberos, type LoginModule } from '../../protocol/sasl/login-file.ts'

interface Section {
  readonly name: string
  readonly logsIn: boolean
}

export function sectionsOf(view: ServerView): readonly Section[] {
  const section = (key: string, usual: string, logsIn = false): Section => ({
    name: view.written(key) ?? usual,
    logsIn,
  })
  return [
    ...(hasSasl(view) ? [section('sasl.serverconfig', 'Server')] : []),
    ...(view.isTrue('quorum.auth.enableSasl')
      ? [
          section('quorum.auth.server.saslLoginContext', 'QuorumServer'),
          section('quorum.auth.learner.saslLoginContext', 'QuorumLearner', true),
        ]
      : []),
  ]
}

export function jaasProblem(file: string, sections: readonly Section[]): string | null {
  const text = LOCAL_FILES.textOf(file)
  if (text === null) return 'cannot read the file. Fix: Write it, and let the user of the server read it.'
  const problems: Problem[] = []
  const all = gather(problems, () => readLoginFile(text, file, ''))
  if (all === null) return `${problems[0]?.where}: ${problems[0]?.what}. Fix: ${problems[0]?.mend}`
  return sections.flatMap((section) => sectionProblem(section, all.get(section.name)) ?? [])[0] ?? null
}

function sectionProblem({ name, logsIn }: Section, modules: readonly LoginModule[] | undefined): string | null {
  if (modules === undefined) return `there is no section ${name}. Fix: Add it.`
  if (usesKerberos(modules)) {
    const keytabs = modules.flatMap(({ options }) => options.get('keyTab') ?? [])
    const missing = keytabs.find((path) => !path.includes('${') && LOCAL_FILES.textOf(path) === null)
    return missing === undefined ? null : `cannot read the keytab ${missing}. Fix: Let the user of the server read it.`
  }
  if (logsIn)
    return loginOf(modules) === null ? `the section ${name} has no login. Fix: Add username and password.` : null
  const passwords = [...usersOf(modules).values()]
  return passwords.length === 0 || passwords.includes('PASSWORD')
    ? `the section ${name} has no user with a password of yours. Fix: Add user_NAME="PASSWORD", with your own name and password.`
    : null
}
