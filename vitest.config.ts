import { defineConfig } from 'vitest/config'
import { tally } from './test/support/tally.ts'

export default defineConfig({
  plugins: [tally()],
  test: {
    include: ['test/**/*.test.ts'],
    exclude: ['test/integration/**', 'test/long/**', 'node_modules/**'],
    globalSetup: 'test/support/own-home.ts',
    setupFiles: 'test/support/property-seed.ts',
    // In CI, the tests share two cores with other checks.
    testTimeout: 90_000,
    // Files share their modules: nothing here keeps state in one, and a fresh process for each file costs more than the tests.
    isolate: false,
  },
})
