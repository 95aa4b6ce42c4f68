/** Follows the first remedy of `recommend`, and compares the result with the scripted remedy. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Case, Outcome } from '../case.ts'
import { countedMeanMs } from '../site/readings.ts'
import type { Files } from '../site/server.ts'
import { figureText, tableText } from '../table.ts'
import { outputOf, zktune } from '../zktune.ts'
import { USUAL, type Conditions, type SlowEnsemble } from './ensembles.ts'
import { SlowSite, type Times } from './slow-site.ts'

/** The part of result.json that is used here. */
interface Advice {
  readonly remedies: readonly Remedy[]
  readonly differences: readonly { readonly key: string; readonly source: string }[]
}

interface Remedy {
  readonly name: string
  readonly state: string
  readonly request: string
}

interface Step extends Times {
  readonly name: string
  /** The kind of request that the remedy is for. */
  readonly request: string
  /** Its mean in the counters of the servers. */
  readonly countedMs: number
}

const SAVING_SHARE_MIN = 0.8
/** It eases a slow disk, so the program tries it on that disk, apart from the others. */
const FLUSH_DELAY = 'group-commit'
/** These causes get only advice. */
const WITHOUT_TRIAL = ['debug-log', 'bursts']

/** The steps by hand. A distant leader is server 3, and the distant voters 1 and 2 are alike. */
const BY_HAND: Readonly<Record<string, Partial<Conditions>>> = {
  'faster-disk': { syncMs: 0.5 },
  'other-leader': { leaders: [1, 2] },
  'cpu-limit': { cores: null },
  'log-level': { jvmFlags: USUAL.jvmFlags },
  'even-connections': { clientsAt: USUAL.clientsAt },
  'smaller-bursts': { burst: 5 },
}

export async function followRemedies(ensemble: SlowEnsemble, place: Case): Promise<Outcome> {
  await using slow = await SlowSite.start(ensemble, place)
  const folder = join(place.folder, 'before')
  const steps: Step[] = []
  const measure = async ({ name, request = 'write' }: Pick<Remedy, 'name'> & Partial<Remedy>): Promise<Step> => {
    const own = join(place.folder, name)
    const times = await slow.measure(own)
    const countedMs = countedMeanMs(join(own, 'readings'), request === 'read' ? 'read' : 'update')
    const step = { ...times, name, request, countedMs }
    steps.push(step)
    return step
  }
  const follow = async (remedy: Remedy): Promise<Step> => {
    await slow.change(BY_HAND[remedy.name] ?? {}, remedy.state === 'applied' ? filesIn(join(folder, 'advice')) : {})
    const step = await measure(remedy)
    await zktune(folder, `diff-${remedy.name}`, [
      'diff',
      'advice',
      slow.site.addresses,
      '--admin-port',
      slow.site.adminPort,
    ])
    return step
  }
  const before = await measure({ name: 'before' })
  // The test servers of recommend need the cores.
  await slow.program.pace(0)
  const startMs = Date.now()
  const { remedies, differences } = await recommend(folder, place.home, ensemble.causes)
  const lines = [
    `recommend took ${Math.round((Date.now() - startMs) / 1_000)} s.`,
    `Remedies: ${remedies.map(({ name, state }) => `${name} (${state})`).join(', ') || 'none'}.`,
    `Changes: ${differences.map(({ key }) => key).join(', ') || 'none'}.`,
  ]
  const checks: boolean[] = []
  if (ensemble.remedies.length === 0) {
    checks.push(
      remedies.length === 0,
      differences.every(({ source }) => source !== 'known' && source !== 'search'),
    )
  } else {
    const figure = ensemble.judgedBy ?? 'meanMs'
    const savingOf = ({ job }: Times): number => before.job[figure] - job[figure]
    for (const delay of remedies.filter(({ name, state }) => name === FLUSH_DELAY && state === 'applied')) {
      checks.push(savingOf(await follow(delay)) > 0)
      await slow.change({}, filesIn(join(folder, 'conf')))
    }
    let last = before
    for (const remedy of remedies.filter(({ name }) => name !== FLUSH_DELAY).slice(0, ensemble.remedies.length))
      last = await follow(remedy)
    await slow.reach(ensemble.remedies.reduce((all, remedy) => ({ ...all, ...remedy })))
    const scripted = savingOf(await measure({ name: 'scripted' }))
    lines.push(
      `The advice gives ${Math.round((100 * savingOf(last)) / scripted)} % of the scripted saving in ${figure}.`,
    )
    checks.push(scripted > 0, savingOf(last) >= SAVING_SHARE_MIN * scripted)
  }
  return { text: `${lines.join('\n')}\n\n${stepTable(steps)}`, isPassed: !checks.includes(false) }
}

async function recommend(folder: string, home: string, causes: readonly string[]): Promise<Advice> {
  const isQuick = causes.some((cause) => WITHOUT_TRIAL.includes(cause))
  const method = isQuick ? ['--quick'] : ['--engine', 'apache', '--zookeeper-home', home]
  const inputs = ['conf/zoo.cfg', '--from', 'readings', ...method]
  // The removal of a limit needs consent by its name.
  const accepted = causes.includes('request-limit') ? 'recommended,no-request-limit' : 'recommended'
  await outputOf(folder, 'recommend', ['recommend', ...inputs, '--accept', accepted, '--output', 'advice'])
  return JSON.parse(readFileSync(join(folder, 'advice', 'result.json'), 'utf8')) as Advice
}

function filesIn(folder: string): Files {
  const names = ['zoo.cfg', 'java.env'].filter((name) => existsSync(join(folder, name)))
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]))
}

function stepTable(steps: readonly Step[]): string {
  return tableText(
    ['', 'mean job', 'p99 of jobs', 'write in the program', 'in mntr', 'for a'],
    steps.map(({ name, job, write, request, countedMs }) => [
      name,
      ...[job.meanMs, job.p99Ms, write.meanMs, countedMs].map((ms) => figureText(ms, 'ms')),
      request,
    ]),
  )
}
