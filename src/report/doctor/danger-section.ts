/** The dangers that lint finds in the configuration. */
import { commandLine } from '../../base/text/command-line.ts'
import { isClusterAddress } from '../../config/formats/cluster-address.ts'
import { compareHarms, HARM_TEXTS } from '../../advice/lint/harm.ts'
import type { Diagnosis } from '../../tools/doctor/diagnosis.ts'
import { incidentHarm } from '../../tools/doctor/incident-harm.ts'
import { commandAfter, list, paragraph, section, type Document } from '../document/document.ts'
import { capitalised } from '../document/text.ts'

/** The answer, with the worst danger in its place. */
export function withDanger(answer: string, { dangers: [danger] = [], incidents: [incident] }: Diagnosis): string {
  if (danger === undefined) return answer
  const text = capitalised(HARM_TEXTS[danger.harm])
  const isWorst = incident === undefined || compareHarms(danger.harm, incidentHarm(incident)) < 0
  return isWorst ? `${text}. ${answer}` : `${answer}. ${text}`
}

export function dangerSection({ dangers = [], inputs }: Diagnosis): Document {
  if (dangers.length === 0) return null
  const files = inputs.filter(({ kind }) => kind === 'configuration').map(({ file }) => (file === 'stdin' ? '-' : file))
  return section(
    'Dangers in the configuration',
    list(dangers.map(({ file, line, message, rule }) => `${file}:${line}: ${message} [${rule}]`)),
    files.some(isClusterAddress)
      ? paragraph('For the fixes, run zktune recommend --quick with the same --from.')
      : commandAfter('Fixes:', commandLine('zktune lint', files)),
  )
}
