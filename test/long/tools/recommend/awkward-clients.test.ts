/**
 * Trials have well-behaved clients, so they miss a change that lets one awkward client harm the others. This test runs each known change
 * of threads, queues or connections on plain servers beside such clients, and compares the ordinary clients with those of the defaults.
 */
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { beforeAll, expect, test } from 'vitest'
import { Site } from '../../../../bench/field/site/site.ts'
import { defaultText, findKnob } from '../../../../src/config/catalogue/catalogue.ts'
import { costsOfChange } from '../../../../src/config/catalogue/change-costs.ts'
import type { EnsembleFacts } from '../../../../src/tools/recommend/candidates/known-change.ts'
import { KNOWN_CHANGES } from '../../../../src/tools/recommend/candidates/known-changes.ts'
import { homeOf } from '../../../releases/releases.ts'

type Values = Readonly<Record<string, string | null>>
type Noticed = Readonly<Record<string, { readonly lostConnections: number; readonly p90Ms: number }>>

const SCRIPT = fileURLToPath(new URL('awkward-clients.py', import.meta.url))
const IDS = [1, 2, 3]
const GROUPS = ['threads', 'throttling', 'network', 'session']
/** These have a queue or a thread too, although their group is another one. */
const FURTHER_KEYS = /^(flushDelay|maxBatchSize|learner\.asyncSending|.*closeSocketAsync|maxResponseCacheSize)$/
/** The words by which the catalogue's text of a cost names each awkward client. */
const WORDS_OF: Readonly<Record<string, RegExp>> = {
  'large listings': /large listing/,
  'burst of logins': /login/,
  'stops reading': /stops reading/,
  'unread answer': /unread/,
}

const valueOf = (key: string): string => (key === 'sslQuorum' ? 'true' : (defaultText(key, 2, valueOf) ?? ''))
/** An ensemble that each of these changes fits. */
const FACTS = {
  voters: 3,
  valueOf,
  knows: () => true,
  cpuLimit: null,
  syncMs: 2,
  shares: { writes: 0.15, newSessions: 0.1 },
  workload: { keyCount: 1_000, valueSizeBytes: 50_000 },
} as unknown as EnsembleFacts

const CHANGES = KNOWN_CHANGES.flatMap(({ name, forFacts }) => {
  const values = forFacts?.valuesFor(FACTS) ?? {}
  const fits = Object.keys(values).some((key) => GROUPS.includes(findKnob(key)?.group ?? '') || FURTHER_KEYS.test(key))
  return fits ? [[name, values] as const] : []
})

async function noticedWith(values: Values): Promise<Noticed> {
  const results = mkdtempSync(join(tmpdir(), 'zktune-awkward-'))
  try {
    await using site = await Site.open(homeOf('3.9.7'), results)
    const lines = [
      '4lw.commands.whitelist=*',
      'maxClientCnxns=0',
      ...Object.entries(values).map((entry) => entry.join('=')),
    ]
    await site.start(IDS, { 'zoo.cfg': site.zooCfg(IDS, lines) }, (data) => Promise.resolve(mkdirSync(data)))
    const leader = await site.requiredLeader()
    const follower = site.running.find((server) => server !== leader)
    const { stdout } = await promisify(execFile)('/usr/bin/python3', [SCRIPT, follower?.address ?? ''])
    console.log(`${lines.slice(2).join(' ') || 'defaults'}: ${stdout.trim()}`)
    return JSON.parse(stdout) as Noticed
  } finally {
    rmSync(results, { recursive: true })
  }
}

let defaults: Noticed = {}
beforeAll(async () => {
  defaults = await noticedWith({})
}, 600_000)

function scenesWhere(noticed: Noticed, isWorse: (own: Noticed[string], usual: Noticed[string]) => boolean): string[] {
  return Object.entries(defaults).flatMap(([scene, usual]) => (isWorse(noticed[scene] ?? usual, usual) ? scene : []))
}

const losesConnections = (own: Noticed[string], usual: Noticed[string]) => own.lostConnections > usual.lostConnections
const isSlower = (own: Noticed[string], usual: Noticed[string]) => own.p90Ms > 2 * usual.p90Ms + 3

function isInCatalogue(scene: string, values: Values): boolean {
  const costs = Object.entries(values).flatMap(([key, to]) => costsOfChange(key, null, to))
  return costs.some(({ text }) => WORDS_OF[scene]?.test(text) === true)
}

test('with the defaults, no ordinary client loses its connection', () => {
  expect(Object.keys(defaults)).toEqual(Object.keys(WORDS_OF))
  expect(scenesWhere(defaults, ({ lostConnections }) => lostConnections > 0)).toEqual([])
  expect(CHANGES.map(([name]) => name)).toEqual(expect.arrayContaining(['no-worker-pools', 'more-open-requests']))
})

test.each(CHANGES)('%s loses no connection, and the catalogue has each delay that it causes', async (_, values) => {
  const noticed = await noticedWith(values)
  expect(scenesWhere(noticed, losesConnections)).toEqual([])
  expect(scenesWhere(noticed, isSlower).filter((scene) => !isInCatalogue(scene, values))).toEqual([])
})

test.each(['0', '1'])(
  'with %s NIO workers, an unread answer disconnects the others, as the catalogue says',
  async (workers) => {
    const values = { 'nio.numWorkerThreads': workers }
    expect(scenesWhere(await noticedWith(values), losesConnections)).toEqual(['unread answer'])
    expect(isInCatalogue('unread answer', values)).toBe(true)
  },
)
