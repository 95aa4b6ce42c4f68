import type { Http, HttpHandler, HttpListener, HttpOptions } from '../../../src/base/kernel/ports.ts'
import { HttpServers } from '../../../src/engine/server/admin/http-servers.ts'
import { FakeServer } from './fake-world.ts'

/** HTTP ports without sockets: tests call the handlers directly. */
export class FakeHttp implements Http {
  readonly served: { readonly options: HttpOptions; readonly handler: HttpHandler }[] = []
  /** While set, every attempt to listen fails with this error. */
  refusal: Error | null = null

  serve(options: HttpOptions, handler: HttpHandler): Promise<HttpListener> {
    if (this.refusal !== null) return Promise.reject(this.refusal)
    this.served.push({ options, handler })
    return Promise.resolve({ port: options.port, close: (onClosed) => onClosed() })
  }

  /** Sends a request to the only open port. */
  async ask(path: string, init: RequestInit = {}): Promise<Response> {
    const [only] = this.served
    if (only === undefined || this.served.length > 1)
      throw new Error(`${this.served.length} ports are open, expected one`)
    return await only.handler(new Request(`http://localhost${path}`, init))
  }

  get options(): HttpOptions | null {
    return this.served[0]?.options ?? null
  }
}

/**
 * A server’s client side with its HTTP ports, without a network.
 *
 *
 * @param lines settings in zoo.cfg
 */
export class FakeHttpServer extends FakeServer {
  readonly http = new FakeHttp()
  readonly httpServers: HttpServers

  constructor(lines: Readonly<Record<string, string>>, members: ConstructorParameters<typeof FakeServer>[1] = []) {
    super(lines, members)
    this.httpServers = new HttpServers({ facts: this.admin, http: this.http, onNote: (note) => this.notes.push(note) })
    this.httpServers.start()
  }
}
