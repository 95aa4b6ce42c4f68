/** `--format NAME` is another way to write `--NAME`. A command declares and reads only the switches, such as `--json`. */
import { Option, type Command } from 'commander'

import { didYouMean } from '../../base/kernel/did-you-mean.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { listed } from '../../base/kernel/list-text.ts'
import { formatNamed, FORMATS } from '../shell/output-form.ts'

export function addFormatFlag(command: Command): void {
  const [, ...others] = formatsOf(command)
  if (others.length === 0) return
  const heading = command.options.find(({ long }) => long === `--${others[0]}`)?.helpGroupHeading ?? 'Options:'
  command.addOption(new Option('--format <name>', listed(['text (default)', ...others], 'or')).helpGroup(heading))
}

/** `text` first. */
export function formatsOf({ options }: Command): readonly string[] {
  return ['text', ...FORMATS.filter((format) => options.some(({ long }) => long === `--${format}`))]
}

/**
 * Replaces `--format` by its switch.
 *
 * @throws ZktuneError UnknownName, or UsageConflict for two formats
 */
export function applyFormat(command: Command): void {
  const flags = command.opts<Record<string, unknown>>()
  const given = [...FORMATS, 'quiet'].filter((form) => flags[form] === true)
  const typed = flags['format']
  const format = typeof typed === 'string' ? knownFormat(typed, command) : null
  const others = given.filter((form) => form !== format && !(format === 'text' && form === 'quiet'))
  const [one, other] = format === null ? others : [`format ${format}`, ...others]
  if (other !== undefined) {
    throw new ZktuneError('UsageConflict', {
      where: `zktune ${command.name()}`,
      what: `--${one} and --${other} cannot be combined`,
      mend: 'Use one output format.',
    })
  }
  delete flags['format']
  if (format !== null && format !== 'text') command.setOptionValueWithSource(format, true, 'cli')
}

function knownFormat(typed: string, command: Command): string {
  const format = formatNamed(typed)
  const formats = formatsOf(command)
  if (formats.includes(format)) return format
  throw new ZktuneError('UnknownName', {
    where: '--format',
    what: `zktune ${command.name()} has no format "${typed}"`,
    mend: `Use ${listed(formats, 'or')}.${didYouMean(format, formats)}`,
  })
}
