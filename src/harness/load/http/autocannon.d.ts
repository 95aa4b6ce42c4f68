/** Types for the used parts of autocannon 9, which has no type declarations. */
declare module 'autocannon' {
  export interface Request {
    readonly method?: string
    readonly path?: string
    readonly headers?: Readonly<Record<string, string>>
    readonly body?: Buffer
    /** Called before each request, with the defaults already applied. */
    readonly setupRequest?: (request: Request) => Request
    /** Called immediately before the event `response` of the same reply. */
    readonly onResponse?: (status: number, body: string) => void
  }

  export interface Options {
    /** Used by the connections in turn. */
    readonly url: readonly string[]
    readonly connections: number
    readonly pipelining: number
    /** Maximum duration in seconds. */
    readonly duration: number
    /** Interval in milliseconds for checking whether to stop. */
    readonly sampleInt?: number
    readonly requests: readonly Request[]
  }

  export interface Instance extends PromiseLike<{ readonly non2xx: number; readonly errors: number }> {
    on(event: 'response', onResponse: (client: unknown, status: number, bytes: number, ms: number) => void): void
    on(event: 'reqError', onError: (error: Error) => void): void
    stop(): void
  }

  export default function autocannon(options: Options): Instance
}
