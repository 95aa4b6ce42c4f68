/** Draws ensembles and changes, follows each checklist on paper, and asks Apache's parser about every file with which a server starts. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { findKnob } from '../../../src/config/catalogue/catalogue.ts'
import { readProperties, setProperty } from '../../../src/config/zoocfg/properties.ts'
import { apacheRefusals } from '../../../src/harness/ensemble/apache/apache-parser.ts'
import { zktune } from '../../cli/zktune.ts'
import { written } from '../../files/folder.ts'
import {
  afterStart,
  ALL_TRAITS,
  drawnEnsembles,
  DYNAMIC_FILE,
  firstFile,
  idsOf,
  settingsIn,
} from '../../advice/rollout/drawn-ensemble.ts'
import type { DrawnEnsemble, ServerFiles } from '../../advice/rollout/drawn-ensemble.ts'
import { PaperOperator } from '../../advice/rollout/paper-operator.ts'

/** A profile for `recommend`, none for its usual advice, or a line for `diff`. */
const CHANGES = [
  '',
  'mtls-everything',
  'tls-client',
  'sasl-client',
  'maxClientCnxns=200',
  'dataLogDir=/srv/log',
  'clientPort=2191',
]
const OF_ONE_SERVER = /^(data(Log)?Dir|(secureC|c)lientPort(Address)?)$/
const RUNS = Number(process.env['ROLLOUT_RUNS'] ?? 40)

function fits({ traits, hasPortsInLines }: DrawnEnsemble, change: string): boolean {
  if (!change.includes('=')) return true
  const hasPlainSetting = !hasPortsInLines && !traits.includes('only-tls')
  return !traits.includes('no-client-port') && (hasPlainSetting || !change.startsWith('clientPort'))
}

/** @returns the starts of the servers; none if zktune gives a reason in place of a plan */
async function followPlan(ensemble: DrawnEnsemble, change: string): Promise<PaperOperator['starts']> {
  const { traits, namedId, copy } = ensemble
  const first = (id: number): ServerFiles => ({ config: firstFile(id, ensemble), dynamic: null })
  const files = new Map(idsOf(ensemble).map((id) => [id, afterStart(first(id), id)]))
  const named = copy === 'first' ? first(namedId) : afterStart(first(namedId), namedId)
  const name = traits.includes('kafka-scripts') ? 'zookeeper.properties' : 'zoo.cfg'
  const [key = '', value] = change.split('=')
  const dynamic = named.dynamic !== null && copy === 'installed' ? named.dynamic : null
  const old = written({
    [name]: named.config,
    ...(value !== undefined && { [`new/${name}`]: setProperty(readProperties(named.config), key, value) }),
    ...(dynamic !== null && { [DYNAMIC_FILE]: dynamic, [`new/${DYNAMIC_FILE}`]: dynamic }),
  })
  const next = join(dirname(old), value === undefined ? 'advice' : 'new')
  const target = change === '' ? [] : ['--profile', change, '--accept', change]
  const { code, stderr } = await (value === undefined
    ? zktune('recommend', old, '--quick', ...target, '--output', next)
    : zktune('diff', old, join(next, name), '--output', join(next, 'plan')))
  if (code === 2 && /the server lines (can )?open|have these settings already/.test(stderr)) return []
  expect([code, existsSync(join(next, 'plan'))], stderr).toEqual([0, true])
  const operator = new PaperOperator(ensemble, files, join(next, 'plan'), name)
  operator.follow()
  const wanted = afterStart({ config: readFileSync(join(next, name), 'utf8'), dynamic: null }, namedId)
  for (const [id, { config }] of files)
    expect(commonSettings(config), `server ${id}`).toEqual(commonSettings(wanted.config))
  return operator.starts
}

function commonSettings(config: string): Readonly<Record<string, string>> {
  const entries = [...settingsIn(config)].filter(
    ([key, value]) => key !== 'peerType' && value !== String(findKnob(key)?.default),
  )
  const commonPart = (key: string, value: string): string =>
    OF_ONE_SERVER.test(key) ? 'its own' : value.replace(key.startsWith('server.') ? /^[^:]*/ : '', '')
  return Object.fromEntries(entries.map(([key, value]) => [key, commonPart(key, value)]))
}

test('an operator who follows a plan gives each server files that Apache accepts, its own addresses, and the new settings', async () => {
  const starts: (PaperOperator['starts'][number] & { readonly drawn: string })[] = []
  const followed = new Set<string>()
  const cases = fc.tuple(drawnEnsembles, fc.constantFrom(...CHANGES)).filter((drawn) => fits(...drawn))
  await fc.assert(
    fc.property(cases, async (drawn) => {
      const own = await followPlan(...drawn)
      starts.push(...own.map((start) => ({ ...start, drawn: JSON.stringify(drawn) })))
      if (own.length > 0) for (const trait of drawn[0].traits) followed.add(trait)
    }),
    { numRuns: RUNS, endOnFailure: true },
  )
  expect([...followed].sort()).toEqual(ALL_TRAITS.toSorted())
  const texts = starts.map(({ config, dynamic, id }) => ({ config, dynamic, myid: String(id), properties: new Map() }))
  const refusals = await apacheRefusals(texts, null)
  expect(refusals.flatMap((why, index) => (why === null ? [] : { why, ...starts[index] })).slice(0, 1)).toEqual([])
})
