/** A measuring command handles SIGINT, and Node runs no handler during a calculation. Ctrl-C must end the calculation all the same. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { written, ZOO_CFG } from '../../files/folder.ts'

const PROMPT_MS = 1_500
/** Reports on stderr that the main thread has been busy for half a second. A worker does that, because the main thread cannot. */
const BUSY_REPORTER = `
  import { Worker } from 'node:worker_threads'
  const turns = new Int32Array(new SharedArrayBuffer(4))
  setInterval(() => Atomics.add(turns, 0, 1), 10).unref()
  const watch = \`
    const { workerData: turns } = require('node:worker_threads')
    for (let seen = 0; seen === 0 || Atomics.wait(turns, 0, seen, 500) !== 'timed-out' || turns[0] !== seen; ) seen = turns[0]
    require('node:fs').writeSync(2, 'BUSY')\`
  new Worker(watch, { eval: true, workerData: turns, execArgv: [] }).unref()`

/** Presses Ctrl-C during a calculation. */
async function interrupted(words: readonly string[]) {
  const reporter = `data:text/javascript,${encodeURIComponent(BUSY_REPORTER)}`
  const child = spawn(process.execPath, ['--import', reporter, ...words], { stdio: ['ignore', 'ignore', 'pipe'] })
  onTestFinished(() => void child.kill('SIGKILL'))
  let stderr = ''
  let pressedMs = NaN
  child.stderr.on('data', (chunk: Buffer) => {
    stderr += chunk.toString()
    if (stderr.includes('BUSY') && Number.isNaN(pressedMs) && child.kill('SIGINT')) pressedMs = performance.now()
  })
  const [code] = (await once(child, 'close')) as [number | null]
  return { code, stderr, tookMs: performance.now() - pressedMs }
}

test.each(['bench FILE', 'compare FILE FILE', 'verify --config FILE', 'recommend FILE --output OUTPUT'])(
  'Ctrl-C ends "%s" while it checks a file with a thousand unknown settings',
  async (line) => {
    const unknown = Array.from({ length: 980 }, (_, index) => `someKey${index}=${'x'.repeat(900)}`)
    const file = written({ 'zoo.cfg': [...ZOO_CFG, ...unknown] })
    const output = join(dirname(file), 'advice')
    const words = line.split(' ').map((word) => ({ FILE: file, OUTPUT: output })[word] ?? word)
    const { code, stderr, tookMs } = await interrupted([resolve('dist/cli/main.js'), ...words])
    expect([code, stderr, existsSync(output)]).toEqual([130, expect.stringContaining('SIGINT: stopping'), false])
    expect(tookMs).toBeLessThan(PROMPT_MS)
  },
)

test('a calculation starts again if the handlers of a program ignore Ctrl-C', async () => {
  const program = `
    import { interruptibly } from '${pathToFileURL(resolve('dist/base/io/interruptibly.js')).href}'
    let isPressed = false
    process.on('SIGINT', () => (isPressed = true))
    await new Promise((resolve) => setTimeout(resolve, 50))
    const calculation = () => { while (!isPressed); return 7 }
    process.exitCode = await interruptibly(calculation, new AbortController().signal)`
  expect((await interrupted(['--input-type=module', '--eval', program])).code).toBe(7)
})
