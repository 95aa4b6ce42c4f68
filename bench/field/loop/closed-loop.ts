import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Case, Outcome } from '../case.ts'
import { Service, writeTree } from '../programs/service.ts'
import { followPlan } from '../rollout/follow-plan.ts'
import { spreadClients } from '../site/failure.ts'
import { loadDuring, WARM_UP_MS, WINDOW_MS, type Load } from '../site/load.ts'
import { countedMeanMs, saveReadings } from '../site/readings.ts'
import { Site } from '../site/site.ts'
import { progress } from '../site/waiting.ts'
import { outputOf, zktune } from '../zktune.ts'
import type { Ensemble } from './ensembles.ts'
import { failureFigures, steadyFigures, type Figures } from './observation.ts'
import { judgePromises, type Promised } from './promises.ts'

const IDS = [1, 2, 3]

/** Measures an ensemble, takes the advice of recommend, follows its plan under load, and measures again. */
export async function closeLoop(ensemble: Ensemble, place: Case, budget: string): Promise<Outcome> {
  const { folder, home } = place
  await using site = await Site.open(home, folder)
  const files = {
    'zoo.cfg': site.zooCfg(IDS, ensemble.settings),
    'java.env': `export SERVER_JVMFLAGS="-Xmx${ensemble.heap} -Xlog:gc*:file=gc.log:time,uptime,level,tags"\n`,
  }
  mkdirSync(join(folder, 'conf'))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, 'conf', name), text)
  await site.start(IDS, files, (data) => writeTree(home, ensemble.tree, data))
  await using program = Service.curator(ensemble.program, await site.connectString())
  const complete = async (name: string, { load, steady }: Period): Promise<Figures> => {
    const figures = { ...steady, ...(await failureFigures(site, program, load, ensemble.pace)) }
    writeFileSync(join(folder, `${name}.json`), JSON.stringify({ load, figures }, null, 2))
    return figures
  }

  await program.pace(ensemble.pace)
  const first = await observe(site, join(folder, 'readings'))
  // The test servers of recommend need the cores.
  await program.pace(0)
  const { predictions, seconds } = await recommend(place, budget)
  const before = await complete('before', first)

  const plan = join(folder, 'advice', 'plan')
  let rollout: Outcome = {
    text: 'The advice has no plan, so one measurement counts as before and after.',
    isPassed: true,
  }
  let last = first
  let after = before
  if (existsSync(plan)) {
    const advised = Object.keys(files).filter((name) => existsSync(join(folder, 'advice', name)))
    const target = Object.fromEntries(advised.map((name) => [name, readFileSync(join(folder, 'advice', name), 'utf8')]))
    rollout = await followPlan(site, program, ensemble.tree, { folder: plan, target })
    await spreadClients(site)
    last = await observe(site, join(folder, 'readings-after'))
    await zktune(folder, 'diff-advice', ['diff', 'advice', site.addresses, '--admin-port', site.adminPort])
    after = await complete('after', last)
  }
  const screen = readFileSync(join(folder, 'recommend.out'), 'utf8').replaceAll(/\s+/g, ' ')
  const promises = judgePromises(
    // The program never runs at full load, and zktune prints no figure for a latency without a verdict.
    predictions.filter(
      ({ metric, unit, effect }) => metric !== 'capacity.used' && (unit !== 'us' || effect !== 'open'),
    ),
    before,
    after,
    /takes up to \S+ \w+ more memory/.test(screen) ? ['memory.peak'] : [],
  )
  const both = (figure: 'requestsPerSecond' | 'machineLoad'): string =>
    `${first.load[figure].toFixed(1)} before and ${last.load[figure].toFixed(1)} after`
  const isInBudget = seconds <= Number.parseFloat(budget) * ({ m: 60, h: 3_600 }[budget.slice(-1)] ?? 1)
  const lines = [
    `recommend took ${seconds} s with a budget of ${budget}, and made ${predictions.length} predictions.`,
    `Requests per second: ${both('requestsPerSecond')}. Load average on ${availableParallelism()} cores: ${both('machineLoad')}.`,
  ]
  return {
    text: [lines.join('\n'), promises.text, rollout.text].join('\n\n'),
    isPassed: promises.isPassed && rollout.isPassed && isInBudget,
  }
}

interface Period {
  readonly load: Load
  readonly steady: Figures
}

/** @param readings gets the answers and GC logs of the servers */
async function observe(site: Site, readings: string): Promise<Period> {
  progress('measuring the load')
  await sleep(WARM_UP_MS)
  const load = await loadDuring(site, () => saveReadings(site, readings, WINDOW_MS))
  // The logs are copied first, because an operator's log lacks the full collection that measures the live heap.
  for (const server of site.running) writeFileSync(join(readings, `zk${server.id}`, 'gc.log'), server.read('gc.log'))
  const inServer = {
    'write.inServer': 1_000 * countedMeanMs(readings, 'update'),
    'read.inServer': 1_000 * countedMeanMs(readings, 'read'),
  }
  return { load, steady: { ...inServer, ...(await steadyFigures(site, load)) } }
}

async function recommend(
  { folder, home }: Case,
  budget: string,
): Promise<{ predictions: Promised[]; seconds: number }> {
  progress(`recommend runs for up to ${budget}`)
  const startMs = Date.now()
  const inputs = ['conf/zoo.cfg', '--from', 'readings', '--engine', 'apache', '--zookeeper-home', home]
  await outputOf(folder, 'recommend', [
    'recommend',
    ...inputs,
    '--accept',
    'recommended',
    '--budget',
    budget,
    '--output',
    'advice',
  ])
  const { predictions } = JSON.parse(readFileSync(join(folder, 'advice', 'result.json'), 'utf8')) as {
    predictions: Promised[]
  }
  return { predictions, seconds: Math.round((Date.now() - startMs) / 1_000) }
}
