/** The options of a JVM whose start script gets its variables from a container or a service. */
import type { Environment } from '../formats/container.ts'
import type { ShellFile, ShellVariables } from '../formats/shell-file.ts'
import type { StartScript } from '../formats/start-script.ts'
import { tracedValue, type Origin, type TextPiece } from '../formats/traced-text.ts'
import { shellFor } from './jvm-options.ts'

/** Variables in which people put options, and which some start scripts do not read. */
const FOR_OPTIONS = /^(?:(?:SERVER_)?JVMFLAGS|JAVA_OPTS|KAFKA_(?:HEAP_)?OPTS)$/

/** The shell of a start script, with the variables that it starts with. @param file has the variables */
export function shellWith(
  file: string,
  script: StartScript,
  { variables, missing }: Environment,
  included?: (path: string) => ShellFile | null,
): ShellVariables {
  const shell = shellFor(script, included)
  const originOf = (variable: string | null, line: number): Origin => ({
    file,
    line,
    offset: null,
    quote: '',
    variable,
  })
  for (const { name, value, place } of new Map(variables.map((each) => [each.name, each])).values()) {
    const traced = tracedValue(value, originOf(name, place.line))
    shell.values.set(name, traced)
    if (FOR_OPTIONS.test(name)) shell.assignments.push({ name, value: traced, isTemporary: false })
  }
  for (const { name, why, place, written = `$${name ?? ''}` } of missing) {
    const piece = (text: string): TextPiece => ({
      text,
      origin: originOf(name, place.line),
      doubt: text.startsWith('$') ? { about: 'text', why } : null,
    })
    if (name === null) shell.unread = piece('$…')
    else shell.values.set(name, written.split(/(\$\S*)/).map(piece))
  }
  return shell
}
