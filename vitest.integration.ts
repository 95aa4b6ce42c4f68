import { defineConfig } from 'vitest/config'
import { tally } from './test/support/tally.ts'
import { whatIsBuilt } from './test/support/what-is-built.ts'

/** Real processes, sockets and third-party clients: one file at a time, for they share two cores and the default ports. */
export default defineConfig({
  plugins: [whatIsBuilt(), tally()],
  test: {
    include: ['test/integration/**/*.test.ts'],
    globalSetup: ['test/support/own-home.ts', 'test/support/build.ts'],
    setupFiles: 'test/support/property-seed.ts',
    testTimeout: 180_000,
    hookTimeout: 120_000,
    fileParallelism: false,
  },
})
