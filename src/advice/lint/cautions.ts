import { commandLine } from '../../base/text/command-line.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import type { Remark } from '../../config/zoocfg/findings.ts'
import { lint, withoutMachine } from './lint.ts'

/** The parser knows only the line. Lint also knows the other lines, and the harm of a fix to servers with data. */
export function withCautions(remarks: readonly Remark[], server: DeployedServer): readonly Remark[] {
  if (remarks.length === 0) return remarks
  const findings = lint([withoutMachine(server)], server.release)
  return remarks.map((remark) => {
    const own = findings.filter(({ key }) => key === remark.key)
    const mend = (remark.kind === 'unknown-key' ? own[0]?.mend : undefined) ?? remark.mend
    const caution = ` This fix needs extra steps: first run ${commandLine('zktune lint', [server.file])}.`
    return { ...remark, mend: own.some(({ rollout }) => rollout?.kind === 'steps') ? mend + caution : mend }
  })
}
