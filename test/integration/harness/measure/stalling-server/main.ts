import { ProcessCosts } from '../../../../../src/harness/load/process-costs.ts'
import type { FromServer, ToServer } from './running-server.ts'
import { Script } from './script.ts'
import { StallingServer } from './stalling-server.ts'

/** Runs in its own process, so that the tests do not delay its replies. Ends with its parent. */
const server = new StallingServer()
const costs = new ProcessCosts()

process.on('SIGINT', () => undefined)
process.once('disconnect', () => process.exit(0))
process.on('message', (message: ToServer) => {
  if (message.kind === 'play') {
    server.play(new Script(message.delays))
    costs.start()
    tell({ kind: 'playing' })
  } else {
    tell({ kind: 'noise', lateMsMax: costs.stop().eventLoopDelayMs.max })
  }
})
server.listen((port) => tell({ kind: 'listening', port }))

function tell(message: FromServer): void {
  process.send?.(message)
}
