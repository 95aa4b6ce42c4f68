import type tls from 'node:tls'

/** Loads the module at its first use. That takes several milliseconds, and most runs have no TLS. */
export function nodeTls(): typeof tls {
  return process.getBuiltinModule('node:tls')
}
