/** The files of one server in one stage. */
import { Secret } from '../../base/kernel/secret.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { propertyOf } from '../../config/catalogue/jvm-property.ts'
import { parseRelease } from '../../config/catalogue/release.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { readJvmOptions, type JvmOption, type JvmOptions } from '../../config/deployment/jvm-options.ts'
import { readProperties, setProperty, withoutProperty } from '../../config/zoocfg/properties.ts'
import type { StageServer } from './change-plan.ts'
import { changedKeys, changedLines, listValues, textOf, type Server } from './ensemble.ts'
import { unknownPlaces } from './own-places.ts'
import { isSettingKey } from './server-values.ts'

export function stageServer(server: Server): StageServer {
  const { id, side, source, members, values } = server
  const keys = changedKeys({ ...server, ...server.written }, server).filter(isSettingKey)
  const overrides = new Map(
    keys.map((key) => {
      const value = values.get(key)
      return [key, value === undefined ? null : new Secret(value.whole)]
    }),
  )
  let files: DeployedServer | undefined
  return {
    id,
    side,
    source,
    release: parseRelease(textOf(server, 'release') ?? '') ?? source.release ?? null,
    overrides,
    members,
    unknownPlaces: unknownPlaces(server),
    // The steps of a fix need no files.
    get files() {
      return (files ??= filesOf(server, overrides))
    },
  }
}

function filesOf({ id, source, members, written }: Server, overrides: StageServer['overrides']): DeployedServer {
  const { dynamic = null, made, ...rest } = source
  const lines = listValues(members)
  let text = source.text.reveal()
  let jvm = source.jvm ?? null
  const write = (key: string, value: string | undefined): void => {
    const properties = readProperties(text)
    text = value === undefined ? withoutProperty(properties, key) : setProperty(properties, key, value)
  }
  if (dynamic !== null) write('dynamicConfigFile', undefined)
  for (const key of dynamic === null ? changedLines(written.members, members) : lines.keys()) write(key, lines.get(key))
  for (const [key, value] of overrides) {
    const property = propertyOf(key)
    const isOption = findKnob(key)?.inZooCfg === false
    if (!isOption) write(key, value?.reveal())
    if (property !== null && (isOption || jvm?.properties.has(property) === true))
      jvm = withProperty(jvm ?? readJvmOptions('java.env', ''), property, isOption ? value : null)
  }
  return {
    ...rest,
    // The places of the lines fit only the original text.
    ...(made !== undefined && text === source.text.reveal() && { made }),
    ...(members.servers.length > 0 && { myid: { file: 'myid', text: new Secret(`${id}\n`) } }),
    text: new Secret(text),
    jvm,
  }
}

/** @param value null removes the option */
function withProperty(jvm: JvmOptions, property: string, value: Secret | null): JvmOptions {
  const added = readJvmOptions(jvm.file, value === null ? '' : `SERVER_JVMFLAGS='-D${property}=${value.reveal()}'`)
  const inMap = <Item>(old: ReadonlyMap<string, Item>, next: ReadonlyMap<string, Item>): ReadonlyMap<string, Item> =>
    new Map([...[...old].filter(([name]) => name !== property), ...[...next].filter(([name]) => name === property)])
  const inList = (old: readonly JvmOption[]): readonly JvmOption[] => [
    ...old.filter(({ text }) => !text.reveal().startsWith(`-D${property}=`)),
    ...added.options,
  ]
  return {
    ...jvm,
    properties: inMap(jvm.properties, added.properties),
    sources: inMap(jvm.sources, added.sources),
    options: inList(jvm.options),
    effective: inList(jvm.effective),
  }
}
