const ANY_VERSION = -1

/** @param expected sent by the client; -1 matches any version, other negative numbers are compared normally */
export function versionMatches(expected: number, version: number): boolean {
  return expected === ANY_VERSION || expected === version
}

/** The next version as a wrapping int32. It skips -1, which would match any version. */
export function nextVersion(version: number): number {
  const next = (version + 1) | 0
  return next === ANY_VERSION ? 0 : next
}
