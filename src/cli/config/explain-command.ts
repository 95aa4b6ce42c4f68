import { existsSync } from 'node:fs'

import { ZktuneError } from '../../base/kernel/errors.ts'
import { looksLikePath } from '../../config/profile/library.ts'
import {
  differenceCountText,
  effectiveDocument,
  knobRecords,
  knobDocument,
  isNamed,
  originText,
  diffDocument,
} from '../../report/config/explain-document.ts'
import { consequencesOf, effectiveValues } from '../../config/explain/effective.ts'
import type { EffectiveValue } from '../../config/explain/effective.ts'
import { suggestKey } from '../../config/catalogue/catalogue.ts'
import { explainKnob } from '../../config/explain/explain.ts'
import { explainJvmOption } from '../../config/explain/explain-jvm.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { shownValue } from '../../config/zoocfg/secrets.ts'
import { deployedSettings } from '../../config/profile/deployed-settings.ts'
import { effectiveJvm } from '../../config/explain/effective-jvm.ts'
import { unknownValues, valueDifferences } from '../../config/explain/value-diff.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import type { DiffFlags, ExplainFlags } from '../shell/options.ts'
import { recordsText, refuseTwoFormats } from '../shell/output-form.ts'
import { STDIN } from '../../config/files/profile-files.ts'
import { releaseFor } from '../plan/release-flag.ts'
import { isConfigurationName, readOneServer } from '../../config/files/server-files.ts'
import type { Shell } from '../shell/shell.ts'
import { terminalText } from '../../report/document/terminal.ts'

/** @param subject a key, or the path of a configuration file */
export function explain(subject: string, flags: ExplainFlags, shell: Shell): ExitCode {
  refuseTwoFormats(flags, 'zktune explain')
  const isFile = subject === STDIN || looksLikePath(subject) || isConfigurationName(subject) || existsSync(subject)
  if (isFile) explainFile(subject, flags, shell)
  else explainKey(subject, flags, shell)
  return EXIT.done
}

export async function diff(paths: readonly [string, string], flags: DiffFlags, shell: Shell): Promise<ExitCode> {
  refuseTwoFormats(flags, 'zktune diff')
  if (paths.every((path) => path === STDIN)) {
    const mend = 'Name a file for one of the two.'
    throw new ZktuneError('UsageConflict', {
      where: 'zktune diff',
      what: 'both configurations cannot come from stdin',
      mend,
    })
  }
  const [one, other] = paths.map((path) => viewOf(path, flags, shell)) as [ServerView, ServerView]
  const differences = valueDifferences(one, other)
  const unknown = unknownValues(one, other)
  const count = differenceCountText(differences.length, unknown.length)
  if (flags.plain === true) {
    if (unknown.length > 0) shell.progress.note(count)
    shell.print(recordsText(differences.map(({ key, values: [left, right] }) => [key, left.value, right.value])))
  } else if (flags.quiet === true) shell.print(`${count}\n`)
  else if (flags.json === true) shell.print(documentOf('diff', { files: paths, differences, unknown }))
  else {
    const { suggestedComparison } = await import('../compare/suggested-comparison.ts')
    const needsSize = [one, other].some(({ files }) => deployedSettings(files).missingMembers !== null)
    // compare needs two files: stdin has been read.
    const canCompare = differences.length > 0 && !paths.includes(STDIN)
    const next = canCompare ? suggestedComparison(paths, differences, needsSize) : { command: null, gap: null }
    shell.print(terminalText(diffDocument(paths, differences, unknown, next), shell.terminal))
  }
  return EXIT.done
}

function explainKey(key: string, flags: ExplainFlags, shell: Shell): void {
  const explanation = explainKnob(key) ?? explainJvmOption(key)
  if (explanation === null) {
    const meant = suggestKey(key)
    throw new ZktuneError('UnknownName', {
      where: key === '' ? 'zktune explain' : key,
      what: 'unknown ZooKeeper setting',
      mend: meant === null ? 'Look it up in docs/reference/settings.md.' : `Did you mean ${meant}?`,
    })
  }
  if (flags.plain === true) shell.print(recordsText(knobRecords(explanation)))
  else
    shell.print(
      flags.json === true
        ? documentOf('explain', explanation)
        : terminalText(knobDocument(explanation), shell.terminal),
    )
}

function explainFile(file: string, flags: ExplainFlags, shell: Shell): void {
  const view = viewOf(file, flags, shell)
  const values = effectiveValues(view).map(withoutSecret)
  const jvm = effectiveJvm(view.files)
  const consequences = consequencesOf(view)
  if (flags.json === true) {
    shell.print(
      documentOf('explain', { file, settings: values.map(asDocument), jvm: jvm.map(asDocument), consequences }),
    )
    return
  }
  if (flags.plain === true) {
    const given = [...values, ...jvm].filter(({ origin }) => flags.all === true || isNamed(origin))
    shell.print(
      recordsText(
        given.map(({ key, value, origin }) => [
          key,
          origin.kind === 'unknown' ? 'unknown' : value,
          originText(origin, file),
        ]),
      ),
    )
    return
  }
  const shown = flags.all === true ? values.map(asShown) : values
  shell.print(terminalText(effectiveDocument(file, [...shown, ...jvm], consequences), shell.terminal))
}

function viewOf(path: string, flags: Pick<ExplainFlags, 'zookeeperVersion'>, shell: Shell): ServerView {
  const files = readOneServer(path)
  if (files.note !== undefined) shell.progress.note(files.note)
  return new ServerView(files, releaseFor(flags.zookeeperVersion, files))
}

function withoutSecret(value: EffectiveValue): EffectiveValue {
  return value.value === null ? value : { ...value, value: shownValue(value.key, value.value) }
}

function asDocument({ key, knob, value, origin }: EffectiveValue): object {
  return { key, group: knob.group, unit: knob.unit ?? null, value, origin }
}

/** With --all, defaults and unknown values are shown like configured values. */
function asShown(value: EffectiveValue): EffectiveValue {
  const { origin } = value
  if (origin.kind === 'unknown') return { ...value, origin: { ...origin, isSet: true } }
  return origin.kind === 'default' ? { ...value, origin: { kind: 'derived', rule: 'default' } } : value
}

function documentOf(command: string, content: object): string {
  return `${JSON.stringify({ schemaVersion: 1, command, ...content }, null, 2)}\n`
}
