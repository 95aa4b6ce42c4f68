import type { Drift } from './drift.ts'

export function driftValueText(value: string | null, { unit }: Drift): string {
  if (value === null || value === '') return 'not set'
  return unit === null || unit === 'port' ? value : `${value} ${unit}`
}

/** `tickTime is 3000 ms in zoo.cfg, and 2000 ms on zk1:2181 and zk2:2181.` */
export function driftSentence(drift: Drift): string {
  const { key, file, running } = drift
  const onServers = running.map(({ value, servers }) => `${driftValueText(value, drift)} on ${servers.join(', ')}`)
  const isDefault = file?.origin.kind === 'default' && file.value !== null
  const inFile =
    file === null ? [] : [`${driftValueText(file.value, drift)}${isDefault ? ' by default' : ''} in ${file.name}`]
  return `${key === 'release' ? 'The release' : key} is ${[...inFile, ...onServers].join(', and ')}.`
}
