import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folderWith } from '../../tools/doctor/diagnosis-of.ts'
import { zktune } from '../zktune.ts'

const members = (count: number, host: string): string[] =>
  Array.from({ length: count }, (_, at) => `server.${at + 1}=${host.replace('N', String(at))}:2888:3888`)

async function pageFor(name: string, lines: readonly string[]): Promise<string> {
  const folder = folderWith({ [name]: ['tickTime=2000', 'dataDir=/srv/zk', 'clientPort=2181', ...lines] })
  await zktune('recommend', join(folder, name), '--quick', '--output', join(folder, 'out'))
  return readFileSync(join(folder, 'out/RECOMMENDATION.md'), 'utf8')
}

test('gives each missing limit its own reason, and each note once', async () => {
  const page = await pageFor('zoo.cfg', members(3, 'zkN.invalid'))
  expect(page).toContain('`syncLimit=5`: syncLimit is not set')
  expect(page).toContain('`initLimit=10`: initLimit is not set')
  for (const text of ['Unknown, and not counted', 'round of restarts']) expect(page.split(text)).toHaveLength(2)
})

test.each([1, 5])('counts %i server lines of a template, and asks about the purge once', async (count) => {
  const lines = ['initLimit=10', 'syncLimit=5', 'autopurge.purgeInterval=0', ...members(count, '{{ hosts[N] }}')]
  const page = await pageFor('zoo.cfg.j2', lines)
  expect(page).toContain(`| voters | ${count} |`)
  expect(page).not.toMatch(/assumes 3|Also check/)
})

test('the headline counts the changes that the written file lacks', async () => {
  expect(await pageFor('zoo.cfg', ['maxClientCnxn=300'])).toContain('Make 2 changes to zoo.cfg (1 needs --accept)')
})
