import { createPrivateKey } from 'node:crypto'
import { readInputFile } from './input-file.ts'
import { ZktuneError } from '../kernel/errors.ts'
import type { TlsClientOptions, TlsIdentity, TlsVersion } from '../kernel/ports.ts'
import { readKeyStore, readTrustStore, storeFormatOf, storeError } from './key-store.ts'
import { explainSystemError } from './system-error.ts'

/** TLS settings of a client. Certificates and keys are PEM text, or the path of a PEM or PKCS12 file. */
export interface ClientTlsOptions {
  /** CA certificates that the client trusts. Default: Node's built-in CA certificates. */
  readonly ca?: string
  /** Client certificate, followed by its chain. Required by servers that authenticate clients with certificates. */
  readonly cert?: string
  /** Private key of the client certificate. Default: the key in `cert`. */
  readonly key?: string
  /** Password of an encrypted private key, and of PKCS12 files. */
  readonly passphrase?: string
  /** Require that the server's certificate matches the host name. Default true. */
  readonly verifyHost?: boolean
  /** Lowest TLS version. Default TLSv1.2. */
  readonly minVersion?: TlsVersion
  /** Highest TLS version. Default TLSv1.3. */
  readonly maxVersion?: TlsVersion
  /** Cipher suites by their OpenSSL names, in order of preference. Default: Node's list. */
  readonly ciphers?: readonly string[]
}

/** Names of the options in error messages. They differ between the library and the command line. */
export type ClientTlsNames = Readonly<Record<'ca' | 'cert' | 'key' | 'passphrase', string>>

const OPTION_NAMES: ClientTlsNames = {
  ca: 'tls.ca',
  cert: 'tls.cert',
  key: 'tls.key',
  passphrase: 'tls.passphrase',
}

/** @throws ZktuneError BadConfigValue or DiskFailed; the message contains no key and no password */
export function readClientTls(options: ClientTlsOptions, names: ClientTlsNames = OPTION_NAMES): TlsClientOptions {
  return {
    authorityPem: options.ca === undefined ? null : pemOf(options.ca, 'ca', options, names),
    identity: readIdentity(options, names),
    minVersion: options.minVersion ?? 'TLSv1.2',
    maxVersion: options.maxVersion ?? 'TLSv1.3',
    ciphers: options.ciphers ?? null,
    verifiesHost: options.verifyHost ?? true,
  }
}

function readIdentity(options: ClientTlsOptions, names: ClientTlsNames): TlsIdentity | null {
  const { cert, key = cert, passphrase } = options
  if (key === undefined) return null
  if (cert === undefined)
    throw storeError(names.key, 'a private key is set without a certificate', `Set ${names.cert} too.`)
  const chainPem = pemOf(cert, 'cert', options, names)
  const pem = pemOf(key, 'key', options, names)
  try {
    const opened = createPrivateKey(passphrase === undefined ? pem : { key: pem, passphrase })
    return { keyPem: opened.export({ type: 'pkcs8', format: 'pem' }).toString(), chainPem }
  } catch (cause) {
    const mend = `Use a key in PEM format, and set ${names.passphrase} if it is encrypted.`
    throw storeError(names.key, 'cannot read the private key', mend, cause)
  }
}

function pemOf(
  given: string,
  part: 'ca' | 'cert' | 'key',
  { passphrase = '' }: ClientTlsOptions,
  names: ClientTlsNames,
): string {
  const option = names[part]
  const kind = part === 'key' ? 'PRIVATE KEY' : 'CERTIFICATE'
  const isPath = !given.includes('-----BEGIN')
  const text = isPath ? textOf(given, option) : given
  if (new RegExp(`-----BEGIN [A-Z0-9 ]*${kind}-----`).test(text)) return text
  const where = isPath ? `${option} (${given})` : option
  const type = storeFormatOf(Buffer.from(text, 'latin1'))
  if (type === 'PKCS12' || type === 'JKS') {
    const store = { location: given, where: option, password: passphrase, passwordPath: null, type }
    const storeNames = { location: option, passwordPath: names.passphrase, password: null, type: null }
    if (part === 'ca') return readTrustStore(store, storeNames)
    return readKeyStore(store, storeNames)[part === 'key' ? 'keyPem' : 'chainPem']
  }
  throw storeError(
    where,
    `no ${kind.toLowerCase()} in PEM format found`,
    'Use PEM text (-----BEGIN …) or the path of a PEM or PKCS12 file.',
  )
}

function textOf(path: string, option: string): string {
  try {
    return readInputFile(path).toString('latin1')
  } catch (cause) {
    const { what, mend } = explainSystemError(cause)
    const isMissing = cause instanceof Error && 'code' in cause && cause.code === 'ENOENT'
    throw new ZktuneError(isMissing ? 'BadConfigValue' : 'DiskFailed', {
      where: `${option} (${path})`,
      what,
      mend,
      cause,
    })
  }
}
