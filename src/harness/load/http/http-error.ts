/** Error codes for HTTP: a status code, or one of these. Protocol errors are negative. */
export const HttpErrorCode = {
  /** The server answered that it could not execute the command. */
  refused: 1_000,
} as const

/** @returns null when the code is not an HTTP error */
export function httpErrorName(code: number): string | null {
  if (code === HttpErrorCode.refused) return 'REFUSED'
  return code >= 100 && code < 600 ? `HTTP${code}` : null
}
