import { statSync } from 'node:fs'

import type { TlsSettings } from '../../config/zoocfg/settings/tls-settings.ts'

const CHECK_INTERVAL_MS = 1_000

/** Checks the files of a key store and a trust store regularly. @returns ends the watch */
export function watchStores(
  { keyStore, trustStore }: Pick<TlsSettings, 'keyStore' | 'trustStore'>,
  onChange: () => void,
): () => void {
  const paths = [keyStore, trustStore].flatMap(({ location, passwordPath }) => [location, passwordPath])
  let last = paths.map(fingerprintOf).join()
  const timer = setInterval(() => {
    const before = last
    last = paths.map(fingerprintOf).join()
    if (last !== before) onChange()
  }, CHECK_INTERVAL_MS).unref()
  return () => clearInterval(timer)
}

/** @returns file properties that change with every modification, also when the file is replaced */
function fingerprintOf(path: string | null): string {
  const file = path === null ? undefined : statSync(path, { throwIfNoEntry: false })
  return file === undefined ? 'none' : `${file.ino} ${file.size} ${file.mtimeMs}`
}
