import { ZktuneError } from '../base/kernel/errors.ts'
import { grouped } from '../base/text/numbers.ts'
import type { DeployedServer } from '../config/deployment/deployment.ts'
import { readProperties } from '../config/zoocfg/properties.ts'

/** Above all settings of ZooKeeper and the lines of 255 servers together. Many rules compare each line with each other line. */
const SETTINGS_MAX = 1_000
const SETTING_CHARACTERS_MAX = 10_000

/** @throws ZktuneError BadConfigValue for a text whose checks would take minutes */
export function refuseOversized({ file, text, dynamic }: DeployedServer): void {
  const entries = [text, dynamic?.text].flatMap((each) => readProperties(each?.reveal() ?? '').entries)
  const refuse = (what: string, most: number): never => {
    const mend = 'Check that this is the right file, and the program that has written it.'
    throw new ZktuneError('BadConfigValue', {
      where: file,
      what: `${what}; zktune reads at most ${grouped(most)}`,
      mend,
    })
  }
  if (entries.length > SETTINGS_MAX) refuse(`the configuration has ${grouped(entries.length)} settings`, SETTINGS_MAX)
  const longest = Math.max(0, ...entries.map(({ key, value }) => key.length + value.length))
  if (longest > SETTING_CHARACTERS_MAX) refuse(`a setting has ${grouped(longest)} characters`, SETTING_CHARACTERS_MAX)
}
