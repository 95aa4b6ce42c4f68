/** The forms of stores that zktune's own reader opens, but that Apache refuses in all or in some releases. */
import type { X509Certificate } from 'node:crypto'
import { readInputFile } from '../../base/io/input-file.ts'
import { opensJksKey, readJks } from '../../base/io/jks.ts'
import { declaredType, passwordOf, storeFormatOf } from '../../base/io/key-store.ts'
import { readPkcs12 } from '../../base/io/pkcs12.ts'
import { DerError } from '../../base/kernel/der.ts'
import { shellWord } from '../../base/text/command-line.ts'
import type { ServerStore } from '../../files/server-stores.ts'
import { doubt, problem, type StoreFinding } from './store-finding.ts'

const USUAL_CURVES = ['prime256v1', 'secp384r1', 'secp521r1']
const RSA_BITS_MIN = 2_048
const BY_FORMAT = {
  keyStore: { PEM: pemKey, PKCS12: pkcs12Key, JKS: jksKey },
  trustStore: { PEM: pemTrust, PKCS12: pkcs12Trust, JKS: () => null },
}

interface OpenedStore extends ServerStore {
  readonly bytes: Buffer
  readonly password: string
  readonly certificates: readonly X509Certificate[]
}

/** @returns null for a form with which every tested release works */
export function formFinding(store: ServerStore, certificates: readonly X509Certificate[]): StoreFinding | null {
  const { prefix, kind, settings } = store
  const bytes = readInputFile(settings.location)
  const format = storeFormatOf(bytes)
  const declared = settings.type === null && /\.pfx$/i.test(settings.location) ? undefined : declaredType(settings)
  if (
    declared === undefined ||
    !['PEM', 'PKCS12', 'JKS'].includes(declared) ||
    (declared === 'PEM') !== (format === 'PEM')
  )
    return problem(`Apache does not take it for a ${format} file. Fix: Set ${prefix}${kind}.type=${format}.`)
  const password = passwordOf(settings, { passwordPath: `${prefix}${kind}.passwordPath` })
  const opened = { ...store, bytes, password, certificates }
  const finding = format === null ? null : BY_FORMAT[kind][format](opened)
  return finding ?? (kind === 'keyStore' ? keyType(opened) : null)
}

/** Source: PemReader.loadTrustStore, which takes the subject as the alias. */
function pemTrust({ prefix, settings, certificates }: OpenedStore): StoreFinding | null {
  const twin = certificates.find((one) =>
    certificates.some((other) => other.subject === one.subject && !other.raw.equals(one.raw)),
  )
  if (twin === undefined) return null
  return doubt(
    `two of its CAs have the same name, and some releases trust only the last one. Fix: ${importText(prefix, settings.location)}`,
  )
}

/** Source: PKCS12KeyStore.engineLoad. */
function pkcs12Trust({ prefix, settings, bytes, password }: OpenedStore): StoreFinding | null {
  const { keys, certificates, markedAsTrusted } = readPkcs12(bytes, password)
  if (markedAsTrusted.length === certificates.length) return null
  const fix = `Fix: ${importText(prefix, settings.location)}`
  return keys.length === 0
    ? problem(`Java trusts a certificate in PKCS12 only if keytool has imported it. ${fix}`)
    : doubt(`Java trusts the certificate of its key, but a CA only if keytool has imported it. ${fix}`)
}

function importText(prefix: string, location: string): string {
  const next = `${location.replace(/\.[^./]*$/, '')}-cas.p12`
  return `For each CA, run keytool -importcert -alias NAME -file CA.pem -keystore ${shellWord(next)}. Then set ${prefix}trustStore.location and its password.`
}

/** Source: PemReader.loadPrivateKey, which decrypts whenever a password is set. */
function pemKey({ prefix, settings, bytes, password }: OpenedStore): StoreFinding | null {
  if (bytes.includes('ENCRYPTED PRIVATE KEY-----'))
    return doubt(`Apache reads only some encryptions of a PEM key. Fix: ${exportText(prefix, settings.location)}`)
  if (password === '') return null
  const key = `${prefix}keyStore.${settings.passwordPath === null ? 'password' : 'passwordPath'}`
  return problem(`the key is not encrypted, but Apache decrypts it because a password is set. Fix: Delete ${key}.`)
}

function exportText(prefix: string, location: string): string {
  const next = `${location.replace(/\.[^./]*$/, '')}.p12`
  return `Run openssl pkcs12 -export -in ${shellWord(location)} -out ${shellWord(next)}. Then set ${prefix}keyStore.location and its password.`
}

/** Source: X509Util.createKeyManager, which has one password for both. */
function jksKey({ settings, bytes, password }: OpenedStore): StoreFinding | null {
  try {
    const { keys } = readJks(bytes)
    if (keys.every((key) => opensJksKey(key, password))) return keys.length === 1 ? null : severalKeys()
  } catch (error) {
    if (!(error instanceof DerError)) throw error
    return problem('its key is damaged. Fix: Create the file again.')
  }
  return problem(
    `the key has another password than the store, and Apache has only one. Fix: Set that of the store with keytool -keypasswd -alias NAME -keystore ${shellWord(settings.location)}.`,
  )
}

function pkcs12Key({ prefix, bytes, password }: OpenedStore): StoreFinding | null {
  if (password === '') return doubt(`it has no password. Fix: Export it with one, and set ${prefix}keyStore.password.`)
  return readPkcs12(bytes, password).keys.length === 1 ? null : severalKeys()
}

function severalKeys(): StoreFinding {
  return doubt('it has several keys, and Java chooses one. Fix: Delete the others with keytool -delete.')
}

function keyType({ certificates: [own] }: OpenedStore): StoreFinding | null {
  const { asymmetricKeyType: type, asymmetricKeyDetails: { namedCurve = '', modulusLength = 0 } = {} } =
    own?.publicKey ?? {}
  if ((type === 'rsa' && modulusLength >= RSA_BITS_MIN) || USUAL_CURVES.includes(namedCurve)) return null
  const name = type === 'rsa' ? `RSA with ${modulusLength} bits` : namedCurve || type
  return doubt(
    `its key is of the type ${name}, which not every release can use. Fix: Use RSA with ${RSA_BITS_MIN} bits or more, or EC with P-256.`,
  )
}
