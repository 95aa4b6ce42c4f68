import { availableParallelism } from 'node:os'
import { defineConfig } from 'vitest/config'
import { tally } from './test/support/tally.ts'
import { whatIsBuilt } from './test/support/what-is-built.ts'

/** These replace exported functions, which works only in modules that Vite has rewritten. */
const ON_SOURCES = ['test/cli/recommend/{one-pipeline,resume}.test.ts']
const SHARED = {
  setupFiles: 'test/support/property-seed.ts',
  // In CI, the tests share two cores with other checks.
  testTimeout: 90_000,
  // Files share their modules: nothing here keeps state in one, and a fresh process for each file costs more than the tests.
  isolate: false,
  // Most objects of a test die young.
  execArgv: ['--max-semi-space-size=64'],
}

export default defineConfig({
  test: {
    globalSetup: ['test/support/own-home.ts', 'test/support/build.ts'],
    // The default leaves one core unused.
    maxWorkers: availableParallelism(),
    projects: [
      {
        plugins: [whatIsBuilt(), tally()],
        test: {
          ...SHARED,
          name: 'dist',
          include: ['test/**/*.test.ts'],
          exclude: ['test/{integration,long}/**', ...ON_SOURCES],
        },
      },
      { test: { ...SHARED, name: 'src', include: ON_SOURCES } },
    ],
  },
})
