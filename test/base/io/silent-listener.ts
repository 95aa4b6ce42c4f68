import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'

const HOST = '127.0.0.1'
/** Linux completes one handshake more than the backlog; the next one gets no answer. */
const BACKLOG = 1
const SCRIPT = `require('node:net').createServer().listen({ host: '${HOST}', port: 0, backlog: ${BACKLOG} }, function () {
  process.send(this.address().port)
})`

/** A port on loopback whose listener answers no connection attempt: its process is stopped and its backlog full. */
export async function silentListener(): Promise<AsyncDisposable & { readonly port: number }> {
  const child = spawn(process.execPath, ['-e', SCRIPT], { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] })
  const [port] = (await once(child, 'message')) as [number]
  child.kill('SIGSTOP')
  const fillers: Socket[] = []
  for (let filled = 0; filled <= BACKLOG; filled++) {
    const socket = connect({ host: HOST, port })
    socket.on('error', () => undefined)
    fillers.push(socket)
    await once(socket, 'connect')
  }
  return {
    port,
    async [Symbol.asyncDispose]() {
      for (const socket of fillers) socket.destroy()
      const ended = once(child, 'exit')
      child.kill('SIGKILL')
      await ended
    },
  }
}
