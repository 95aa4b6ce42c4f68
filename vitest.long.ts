import { defineConfig } from 'vitest/config'
import { tally } from './test/support/tally.ts'
import { whatIsBuilt } from './test/support/what-is-built.ts'

/** Tests that take too long for every commit: see test/long/README.md. `.ci/long` decides which files run together. */
export default defineConfig({
  plugins: [whatIsBuilt(), tally()],
  test: {
    include: ['test/long/**/*.test.ts'],
    globalSetup: ['test/support/own-home.ts', 'test/support/build.ts'],
    setupFiles: 'test/support/property-seed.ts',
    testTimeout: 1_200_000,
    hookTimeout: 120_000,
    fileParallelism: false,
  },
})
