import { sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vitest/config'

// The ids of Vite have slashes on every system.
const SOURCES = fileURLToPath(new URL('../../src/', import.meta.url)).replaceAll(sep, '/')
const BUILT = fileURLToPath(new URL('../../dist/', import.meta.url)).replaceAll(sep, '/')

/**
 * Replaces imports of src/ in tests with the compiled files in dist/. Users run those, and child processes start faster
 * because they need not compile the sources.
 */
export function whatIsBuilt(): Plugin {
  return {
    name: 'what-is-built',
    enforce: 'pre',
    // Node loads these files itself. Vite would rewrite each of them, and slow down every call of an import.
    config: () => ({ test: { server: { deps: { external: [new RegExp(BUILT.replaceAll(/\W/g, '\\$&'))] } } } }),
    async resolveId(source, importer) {
      if (!source.endsWith('.ts')) return null
      const resolved = await this.resolve(source, importer, { skipSelf: true })
      if (resolved === null || !resolved.id.startsWith(SOURCES)) return null
      return BUILT + resolved.id.slice(SOURCES.length).replace(/\.ts$/, '.js')
    },
  }
}
