/** A promise with separate functions to settle it. A rejection that is not awaited is not reported as unhandled. */
export class Deferred {
  resolve: () => void = () => undefined
  reject: (error: Error) => void = () => undefined
  readonly promise = new Promise<void>((resolve, reject) => {
    this.resolve = resolve
    this.reject = reject
  })

  constructor() {
    this.promise.catch(() => undefined)
  }
}
