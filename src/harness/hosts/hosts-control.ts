import { addAbortListener } from 'node:events'

import type { DiskDisturbance, ServerControl } from '../ensemble/ensemble.ts'
import type { HostServers } from './host-servers.ts'

/** Stops, starts and disturbs servers on their hosts. */
export function hostsControl(parts: readonly HostServers[]): ServerControl {
  const of = (id: number): HostServers => {
    const part = parts.find(({ ids }) => ids.includes(id))
    if (part === undefined) throw new RangeError(`there is no server ${id}`)
    return part
  }
  const disturbanceOf = (id: number): DiskDisturbance => ({ end: () => of(id).callOr(undefined, 'endDisk', id) })
  return {
    stop: (id) => of(id).call('stopServer', id),
    kill: (id) => of(id).call('killServer', id),
    isRunning: (id) => of(id).callOr(false, 'isRunning', id),
    probe: (id, kind) => of(id).call('probe', id, kind),
    footprint: (id) => of(id).call('footprint', id),
    flushSnapshots: (id) => of(id).call('flushSnapshots', id),
    allowExit: (id) => of(id).tell('allowExit', id),
    pause: (id) => of(id).call('pause', id),
    resume: (id) => of(id).callOr(undefined, 'resume', id),
    loseData: (id) => of(id).call('loseData', id),
    async ask(word, timeoutMs) {
      const answers = parts.map((part) => {
        const silence = part.ids.map((id) => [id, ''] as const)
        return part.callOr(silence, 'ask', word, timeoutMs)
      })
      return new Map((await Promise.all(answers)).flat())
    },
    disturbLink() {
      throw new RangeError('the plan refuses simulated links between hosts')
    },
    async slowDisk(id, delayMs) {
      await of(id).call('slowDisk', id, delayMs)
      return disturbanceOf(id)
    },
    async fillDisk(id) {
      await of(id).call('fillDisk', id)
      return disturbanceOf(id)
    },
    async start(id, { timeoutMs, signal }) {
      const started = of(id).call('startServer', id, timeoutMs)
      using _cancel = signal && addAbortListener(signal, () => of(id).tell('cancelStart', id))
      return await started
    },
  }
}
