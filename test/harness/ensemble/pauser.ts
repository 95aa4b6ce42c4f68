/** Pauses a process and waits, so that a test can kill this process. */
import { PausedProcess } from '../../../src/harness/ensemble/paused-process.ts'

new PausedProcess(Number(process.argv[2]))
process.stdout.write('paused')
