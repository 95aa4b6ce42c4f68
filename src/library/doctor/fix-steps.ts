/** The changed settings of a diagnosis in the user's own files, and the steps that apply them. */
import { join, resolve } from 'node:path'
import { commandLine } from '../../base/text/command-line.ts'
import { STDIN } from '../../files/profile-files.ts'
import { clearanceOf } from '../../advice/lint/edit-gate.ts'
import { commands, listing, paragraph, type Document } from '../../report/document/document.ts'
import { changesDiff, DIFF_FILE, shownDiff } from '../../report/recommend/files/changes-diff.ts'
import type { ConfigurationFile } from '../../report/recommend/files/configuration-file.ts'
import { PLAN_FOLDER, rolloutSection } from '../../report/recommend/rollout-section.ts'
import { troubleText } from '../../report/recommend/trouble-section.ts'
import { reportedRelease } from '../../tools/doctor/diagnose.ts'
import type { Diagnosis, SettingChange } from '../../tools/doctor/diagnosis.ts'
import type { Inputs } from '../../tools/inputs/read-inputs.ts'
import { proposedFix } from '../../tools/recommend/facts/proposed-fix.ts'
import { troubleIn } from '../../tools/recommend/facts/recommend-facts.ts'
import { planFolderFiles } from '../config/plan-folder.ts'
import { asAddresses } from '../plan/named-servers.ts'
import { deploymentWith } from '../recommend/changed-deployment.ts'
import type { DoctorFlags } from '../call/options.ts'
import { changedRollout } from '../recommend/recommended-rollout.ts'
import { viewOf } from '../../advice/sizing/provision-of.ts'

const OUTPUT_DEFAULT = 'zktune-fix'

interface FixSteps {
  readonly files: readonly ConfigurationFile[]
  readonly next: Document
}

interface Request {
  readonly paths: readonly string[]
  readonly flags: DoctorFlags
}

export function fixStepsOf({ incidents }: Diagnosis, inputs: Inputs, { paths, flags }: Request): FixSteps {
  const byKey = new Map<string, SettingChange>()
  for (const change of incidents.flatMap(({ changes }) => changes))
    if (change.to > (byKey.get(change.key)?.to ?? -1)) byKey.set(change.key, change)
  const [before] = inputs.deployments.filter(({ name }) => name !== STDIN)
  const { output } = flags
  const only = (next: Document): FixSteps => ({ files: [], next })
  if (byKey.size === 0)
    return only(output === undefined ? null : paragraph(`No setting cures this, so ${output} has only the report.`))
  if (flags.anonymize === true) return only(null)
  if (before === undefined)
    return only(
      paragraph(
        'Specify your zoo.cfg, Compose or Kubernetes file too, and add --output FOLDER. zktune then writes the change as a diff.',
      ),
    )
  if (output === undefined)
    return only([
      paragraph(
        paths.includes(STDIN)
          ? 'To write the change as a diff, pipe the same text into:'
          : 'Write the change as a diff:',
      ),
      commands(again(paths, flags)),
    ])
  const wanted = [...byKey.values()].map(({ key, from, to }) =>
    proposedFix(
      { key, from: from?.toString() ?? null, to: String(to), source: 'doctor', why: '' },
      before.servers[0] ?? null,
    ),
  )
  const views = before.servers.map(viewOf)
  const listed = wanted.filter((change) => clearanceOf([change], views).kind === 'clear')
  const held = wanted.map((change) => {
    const clearance = clearanceOf([change], views)
    if (clearance.kind === 'clear') return null
    const why = clearance.kind === 'refused' ? `: ${clearance.why}.` : `. ${clearance.question} Then set it yourself.`
    return paragraph(`${change.key}=${change.to} is not written${why}`)
  })
  if (listed.length === 0) return only(held)
  const changed = deploymentWith(before, listed)
  const { files, patched, byHand } = changed
  const rehearsal = commandLine('zktune verify', [], {
    '--engine': 'apache',
    '--config': before.name,
    '--change-to': join(output, files[0]?.name ?? ''),
  })
  const first = troubleIn(incidents)
    .filter(({ damage, risk }) => damage !== undefined || risk?.kind === 'session-end')
    .map(troubleText)
  // The advice for a change by hand names a java.env that only `recommend` writes.
  const rollout = changedRollout(
    { ...changed, byHand: byHand.map(({ key, to, why }) => ({ key, to, why })) },
    listed,
    first,
    reportedRelease(inputs),
  )
  const steps = [held, rolloutSection(rollout, changed, resolve(output), rehearsal)]
  const planFiles = planFolderFiles(rollout, `${PLAN_FOLDER}/`)
  if (patched.length === 0) return { next: steps, files: planFiles }
  return {
    next: [
      paragraph(`The changed files and ${DIFF_FILE} are in ${output}. Your own files are unchanged.`),
      listing(shownDiff(patched), 'diff'),
      steps,
    ],
    files: [
      { name: DIFF_FILE, about: '', content: changesDiff(patched), sources: patched.map(({ source }) => source) },
      ...files.map(({ source, name, content }) => ({ name, about: '', content, sources: [source] })),
      ...planFiles,
    ],
  }
}

function again(paths: readonly string[], flags: DoctorFlags): string {
  return commandLine('zktune doctor', paths, {
    '--from': flags.connect && asAddresses(flags.connect),
    '--admin-port': flags.adminPort,
    '--metrics-port': flags.metricsPort,
    '--tls': flags.tls,
    '--tls-ca': flags.tlsCa,
    '--tls-cert': flags.tlsCert,
    '--tls-key': flags.tlsKey,
    '--tls-passphrase-file': flags.tlsPassphraseFile,
    '--no-tls-verify-host': flags.tlsVerifyHost === false,
    '--output': OUTPUT_DEFAULT,
  })
}
