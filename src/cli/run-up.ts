/** The command line for `zktune up` alone. `build.mjs` bundles it without the other commands, which would split it into some 80 chunks. */
export { runProcess } from './run-process.ts'
