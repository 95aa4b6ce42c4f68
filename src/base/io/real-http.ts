import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { Server as NetServer, Socket } from 'node:net'
import { ZktuneError } from '../kernel/errors.ts'
import type { Http, HttpHandler, HttpListener, HttpOptions, TlsRefusal, TlsServerOptions } from '../kernel/ports.ts'
import { errnoOf, explainSystemError } from './system-error.ts'

/** Methods that a Fetch `Request` does not support. The server answers them with status 405. */
const UNSUPPORTED_METHODS = new Set(['TRACE', 'TRACK', 'CONNECT'])

type NodeListener = (request: IncomingMessage, response: ServerResponse) => void | Promise<void>

/**
 * HTTP with Node's server. Modules are loaded on demand: the server with the first port, the adapter to the Fetch API
 * with the first request. An unused port therefore costs only a few milliseconds.
 */
export class RealHttp implements Http {
  async serve(options: HttpOptions, handler: HttpHandler): Promise<HttpListener> {
    const { createServer } = await import('node:http')
    let ready: NodeListener | null = null
    const load = async (): Promise<NodeListener> => {
      const { getRequestListener } = await import('@hono/node-server')
      return (ready ??= getRequestListener(handler, { overrideGlobalObjects: false }))
    }
    const server = createServer((request, response) => {
      if (UNSUPPORTED_METHODS.has(request.method ?? '')) {
        response.writeHead(405).end()
        return
      }
      const answered =
        ready === null ? load().then((listener) => listener(request, response)) : ready(request, response)
      Promise.resolve(answered).catch(() => response.destroy())
    })
    server.keepAliveTimeout = options.idleTimeoutMs
    server.timeout = options.idleTimeoutMs
    const { listener, drop } =
      options.tls === undefined
        ? { listener: server, drop: () => server.closeAllConnections() }
        : await withTlsAcceptor(server, options.tls, options.onTlsRefusal ?? null)
    await listening(listener, options)
    return {
      port: portOf(listener),
      close: (onClosed) => {
        listener.close(() => onClosed())
        drop()
      },
    }
  }
}

/**
 * Puts a TLS acceptor in front of an HTTP server, which receives each connection after its handshake.
 * @returns the listener to open instead of the server, and a function that closes all connections
 */
async function withTlsAcceptor(
  server: Server,
  tls: TlsServerOptions,
  onRefusal: ((refusal: TlsRefusal) => void) | null,
): Promise<{ readonly listener: NetServer; readonly drop: () => void }> {
  const [{ createServer }, { TlsAcceptor }] = await Promise.all([import('node:net'), import('./tls-acceptor.ts')])
  const open = new Set<Socket>()
  const acceptor = new TlsAcceptor(tls, (socket) => server.emit('connection', socket), onRefusal)
  const listener = createServer((socket) => {
    open.add(socket)
    socket.once('close', () => open.delete(socket))
    acceptor.accept(socket)
  })
  return {
    listener,
    drop: () => {
      for (const socket of open) socket.destroy()
    },
  }
}

function listening(server: NetServer, { host, port }: HttpOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', (error) => {
      const code = errnoOf(error) === 'EADDRINUSE' ? 'PortInUse' : 'CannotListen'
      reject(new ZktuneError(code, { where: `${host}:${port}`, ...explainSystemError(error), cause: error }))
    })
    server.listen({ host, port }, () => resolve())
  })
}

function portOf(server: NetServer): number {
  const address = server.address()
  if (address === null || typeof address === 'string') throw new TypeError('a listening HTTP server must have a port')
  return address.port
}
