/**
 * Compiles src/ into dist/. `npm run build` starts with an empty dist/. `--prepare` compiles only what has changed. npm
 * runs it after `npm ci`, before `npm pack`, and when npx first uses this folder. It does nothing when no compiler is
 * installed. It skips the type check, which takes half of the time and changes no output.
 *
 * Each program that an ensemble or a load generator starts is bundled into one file. Without bundling, a server of
 * about 200 modules spends most of its start-up time on loading them (docs/contributing/decisions.md).
 *
 * The script and the styles of the report pages are bundled too, with uPlot inside: a page is one file that needs no server.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'

/** A relative path, so that a compiler in a parent folder is never used. */
const COMPILER = 'node_modules/typescript/bin/tsc'
const BUNDLED = ['engine/process/server-main', 'harness/load/generator-main']
const CHUNKS = 'chunks'
const UPLOT = 'node_modules/uplot'
/** Runs in a browser. `src/cli/shell/page-assets.ts` reads the result. */
const PAGE = 'report/document/html/browser/page'

const isPreparing = process.argv.includes('--prepare')

process.exitCode = await build()

async function build() {
  if (isPreparing && !existsSync(COMPILER)) return 0
  if (!isPreparing) rmSync('dist', { recursive: true, force: true })
  const options = ['-p', 'tsconfig.build.json', ...(isPreparing ? ['--noCheck'] : [])]
  const { status } = spawnSync(process.execPath, [COMPILER, ...options], { stdio: 'inherit' })
  if (status === 0) await bundle()
  return status ?? 1
}

/**
 * Bundles the sources, not the compiled files: the bundles overwrite those, and tsc does not compile unchanged sources
 * again.
 */
async function bundle() {
  const { build: esbuild } = await import('esbuild')
  rmSync(`dist/${CHUNKS}`, { recursive: true, force: true })
  await esbuild({
    entryPoints: Object.fromEntries(BUNDLED.map((name) => [name, `src/${name}.ts`])),
    outdir: 'dist',
    chunkNames: `${CHUNKS}/[name]-[hash]`,
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    packages: 'external',
    minifyWhitespace: true,
    logLevel: 'warning',
  })
  if (isPreparing && !existsSync(UPLOT)) {
    process.stderr.write('Report pages are not built: uplot is not installed. Fix: npm ci\n')
    return
  }
  // The licence has to be in every copy of uPlot, so in every page.
  const licence = `/*!\nuPlot ${readFileSync(`${UPLOT}/LICENSE`, 'utf8')}\n*/`
  await esbuild({
    entryPoints: [`src/${PAGE}.ts`, `src/${PAGE}.css`],
    outdir: `dist/${dirname(PAGE)}`,
    bundle: true,
    format: 'iife',
    target: ['chrome109', 'firefox115', 'safari16'],
    minify: true,
    charset: 'utf8',
    legalComments: 'none',
    banner: { js: licence },
    logLevel: 'warning',
  })
}
