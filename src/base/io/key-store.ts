import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto'
import { DecodeError } from '../kernel/bytes.ts'
import { DerTag } from '../kernel/der.ts'
import type { StoreSettings } from '../kernel/store-settings.ts'
import { shellWord } from '../text/command-line.ts'
import { hasJksPassword, isJks, readJks } from './jks.ts'
import { readPkcs12, Pkcs12Error } from './pkcs12.ts'
import { readSettingFile } from './setting-file.ts'
import { ZktuneError } from '../kernel/errors.ts'
import type { TlsIdentity } from '../kernel/ports.ts'

type StoreType = 'PEM' | 'PKCS12'

const TYPE_BY_SUFFIX: Readonly<Record<string, string>> = {
  '.pem': 'PEM',
  '.p12': 'PKCS12',
  '.pfx': 'PKCS12',
  '.jks': 'JKS',
  '.bcfks': 'BCFKS',
}
/** The first field of the file: the integer 3. */
const PKCS12_VERSION = Buffer.from([2, 1, 3])
const PEM_BLOCK = /-----BEGIN ([A-Z0-9 ]+)-----[^-]*-----END \1-----/g

/** How messages name the places that a store and its password come from. */
export interface StoreNames {
  readonly location: string
  readonly passwordPath: string
  /** Null: the password cannot be given directly. */
  readonly password: string | null
  /** Null: the file extension always decides about the type. */
  readonly type: string | null
}

/**
 * Reads a server's private key and certificate chain. A PEM file contains one private key (PKCS#8) and the
 * certificates, the server's own first. From a PKCS12 file, the key and the chain of its certificate are used.
 * @param names prefix of the settings in zoo.cfg, `ssl.keyStore`, or other names
 * @throws ZktuneError BadConfigValue or DiskFailed; messages contain no password and no key
 */
export function readKeyStore(store: StoreSettings, names: string | StoreNames): TlsIdentity {
  const known = namesOf(names)
  const { location, type, where } = typedStore(store, known)
  const password = passwordOf(store, known)
  const bytes = readSettingFile(location, where, known.location)
  const { key, certificates } =
    type === 'PEM'
      ? identityInPem(bytes, password, location, known)
      : identityInPkcs12(bytes, password, location, known)
  const [own] = certificates
  if (own === undefined)
    throw storeError(location, 'the file contains no certificate', 'Append the certificate and its chain.')
  if (!own.checkPrivateKey(key)) {
    throw storeError(
      location,
      'the private key does not match the first certificate',
      'Put the certificate of this key first.',
    )
  }
  return {
    keyPem: key.export({ type: 'pkcs8', format: 'pem' }).toString(),
    chainPem: certificates.map((certificate) => certificate.toString()).join(''),
  }
}

/** Reads the CA certificates for client certificates, as PEM. Parameters and errors as for `readKeyStore`. */
export function readTrustStore(store: StoreSettings, names: string | StoreNames): string {
  const known = namesOf(names)
  const { location, type, where } = typedStore(store, known)
  const bytes = readSettingFile(location, where, known.location)
  const certificates =
    type === 'PEM'
      ? certificatesInPem(bytes, location)
      : certificatesOf(openPkcs12(bytes, passwordOf(store, known), location, known).certificates, location)
  if (certificates.length === 0) {
    throw storeError(location, 'the file contains no certificate', 'Add the CA certificates.')
  }
  return certificates.map((certificate) => certificate.toString()).join('')
}

/** By the content: keytool writes PKCS12 under any name, and Java reads it under the type JKS too. Null: no store. */
export function storeFormatOf(bytes: Buffer): StoreType | 'JKS' | null {
  if (isJks(bytes)) return 'JKS'
  if (bytes.includes('-----BEGIN')) return 'PEM'
  return bytes[0] === DerTag.sequence && bytes.subarray(0, 8).includes(PKCS12_VERSION) ? 'PKCS12' : null
}

/** The type that Apache takes from the settings; undefined: none. */
export function declaredType({ location, type }: StoreSettings): string | undefined {
  return type?.toUpperCase() ?? TYPE_BY_SUFFIX[/\.[^./\\]*$/.exec(location ?? '')?.[0].toLowerCase() ?? '']
}

/**
 * The certificates of a store of any format, JKS included. Those of a key store begin with its own.
 *
 * @throws ZktuneError as `readKeyStore`
 */
export function readCertificates(
  store: StoreSettings & { readonly location: string },
  kind: 'keyStore' | 'trustStore',
  names: string | StoreNames,
): readonly X509Certificate[] {
  const { location } = store
  const known = namesOf(names)
  const bytes = readSettingFile(location, location, known.location)
  const type = storeFormatOf(bytes)
  if (type === null) throw storeError(location, 'the file is neither PEM, PKCS12 nor JKS', 'Create the file again.')
  if (type === 'JKS') return certificatesInJks(bytes, passwordOf(store, known), kind, location, known)
  const typed = { ...store, type }
  const pem = kind === 'keyStore' ? readKeyStore(typed, known).chainPem : readTrustStore(typed, known)
  return certificatesInPem(Buffer.from(pem), location)
}

function certificatesInJks(
  bytes: Buffer,
  password: string,
  kind: 'keyStore' | 'trustStore',
  file: string,
  names: StoreNames,
): readonly X509Certificate[] {
  // Without a password, Java still reads the certificates.
  if ((password !== '' || kind === 'keyStore') && !hasJksPassword(bytes, password))
    throw storeError(file, 'the password is wrong, or the file is damaged', `${checkText(names)}.`)
  try {
    const { chains, trusted } = readJks(bytes)
    const found = [...chains.flat(), ...(kind === 'keyStore' ? [] : trusted)]
    if (found.length > 0) return certificatesOf(found, file)
  } catch (cause) {
    if (cause instanceof DecodeError) throw storeError(file, 'the file is damaged', 'Create the file again.', cause)
    throw cause
  }
  throw storeError(file, `the file contains no ${kind === 'keyStore' ? 'private key' : 'certificate'}`, 'Add it.')
}

function namesOf(names: string | StoreNames): StoreNames {
  if (typeof names !== 'string') return names
  const [location, passwordPath, password, type] = ['location', 'passwordPath', 'password', 'type'].map(
    (key) => `${names}.${key}`,
  ) as [string, string, string, string]
  return { location, passwordPath, password, type }
}

function typedStore(
  store: StoreSettings,
  names: StoreNames,
): { readonly location: string; readonly type: StoreType; readonly where: string } {
  const { location } = store
  const where = store.where ?? names.location
  if (location === null) {
    throw storeError(where, `${names.location} is not set`, 'Set it to the path of the file.')
  }
  const type = declaredType(store)
  switch (type) {
    case 'PEM':
    case 'PKCS12':
      return { location, type, where }
    case 'JKS':
      throw storeError(
        where,
        `${location} is a Java key store (JKS), which zktune cannot read`,
        `Convert it: keytool -importkeystore -srckeystore ${shellWord(location)} -destkeystore ${shellWord(withSuffix(location, '.p12'))} ` +
          `-deststoretype PKCS12. Then use the new file; Apache ZooKeeper supports it too.`,
      )
    case 'BCFKS':
      throw storeError(
        where,
        `${location} is a Bouncy Castle key store (BCFKS), which zktune cannot read`,
        `Convert it with keytool and Bouncy Castle's provider: keytool -importkeystore -srcstoretype BCFKS ` +
          `-srckeystore ${shellWord(location)} -destkeystore ${shellWord(withSuffix(location, '.p12'))} -deststoretype PKCS12 -providerpath ` +
          `bc-fips.jar -provider org.bouncycastle.jcajce.provider.BouncyCastleFipsProvider. Then use the new file.`,
      )
    case undefined:
      throw storeError(
        where,
        `cannot determine the type of ${location} from its name`,
        `Use the suffix .pem or .p12${names.type === null ? '' : `, or set ${names.type}=PEM or ${names.type}=PKCS12`}.`,
      )
    default:
      throw storeError(where, `${names.type} must be PEM or PKCS12, got "${store.type}"`, 'Use PEM or PKCS12.')
  }
}

function withSuffix(location: string, suffix: string): string {
  return `${location.replace(/\.[^./\\]*$/, '')}${suffix}`
}

/** @throws ZktuneError for a password file that cannot be read */
export function passwordOf(store: StoreSettings, { passwordPath }: Pick<StoreNames, 'passwordPath'>): string {
  if (store.passwordPath === null) return store.password
  const [line = ''] = readSettingFile(store.passwordPath, passwordPath, passwordPath)
    .toString('utf8')
    .split(/\r\n|\n|\r/)
  return line
}

interface Identity {
  readonly key: KeyObject
  readonly certificates: readonly X509Certificate[]
}

function identityInPem(bytes: Buffer, password: string, file: string, names: StoreNames): Identity {
  const text = bytes.toString('latin1')
  const keys = [...text.matchAll(PEM_BLOCK)].filter(([, label = '']) => label.endsWith('PRIVATE KEY'))
  const [block] = keys
  if (block === undefined) {
    throw storeError(
      file,
      'the file contains no private key',
      'Put the key (BEGIN PRIVATE KEY) before the certificates.',
    )
  }
  const [pem, label = ''] = block
  if (label !== 'PRIVATE KEY' && label !== 'ENCRYPTED PRIVATE KEY') {
    const mend = `Convert the key: openssl pkcs8 -topk8 -nocrypt -in ${file} -out key.pem`
    throw storeError(
      file,
      `the private key has the format "${label}", but only PKCS#8 is supported, as in Apache ZooKeeper`,
      mend,
    )
  }
  if (label === 'ENCRYPTED PRIVATE KEY' && password === '') throw passwordMissing(file, names)
  return {
    key: openKey({ key: pem, format: 'pem', passphrase: password }, file, names),
    certificates: certificatesInPem(bytes, file),
  }
}

function certificatesInPem(bytes: Buffer, file: string): readonly X509Certificate[] {
  const blocks = [...bytes.toString('latin1').matchAll(PEM_BLOCK)]
  const wanted = blocks.filter(([, label]) => label === 'CERTIFICATE' || label === 'X509 CERTIFICATE')
  return certificatesOf(
    wanted.map(([pem]) => Buffer.from(pem)),
    file,
  )
}

/** @param encoded certificates, each as DER or PEM */
function certificatesOf(encoded: readonly Buffer[], file: string): readonly X509Certificate[] {
  return encoded.map((bytes, index) => {
    try {
      return new X509Certificate(bytes)
    } catch (cause) {
      throw storeError(file, `certificate ${index + 1} in the file is invalid`, 'Create the file again.', cause)
    }
  })
}

function identityInPkcs12(bytes: Buffer, password: string, file: string, names: StoreNames): Identity {
  const content = openPkcs12(bytes, password, file, names)
  const [entry] = content.keys
  if (entry === undefined)
    throw storeError(file, 'the file contains no private key', 'Use the key store that contains the key.')
  const key = openKey({ key: entry, format: 'der', type: 'pkcs8', passphrase: password }, file, names)
  const all = certificatesOf(content.certificates, file)
  const own = all.find((certificate) => certificate.checkPrivateKey(key))
  return { key, certificates: own === undefined ? all : chainFrom(own, all) }
}

/** @returns the certificate followed by its issuers, as far as the file contains them */
function chainFrom(own: X509Certificate, all: readonly X509Certificate[]): X509Certificate[] {
  const chain = [own]
  for (let last = own; ;) {
    const issuer = all.find((each) => !chain.includes(each) && last.checkIssued(each))
    if (issuer === undefined) return chain
    chain.push(issuer)
    last = issuer
  }
}

function openPkcs12(bytes: Buffer, password: string, file: string, names: StoreNames): ReturnType<typeof readPkcs12> {
  try {
    return readPkcs12(bytes, password)
  } catch (cause) {
    if (!(cause instanceof Pkcs12Error)) throw cause
    const mend =
      `${checkText(names)}; test it with keytool -list -keystore ${shellWord(file)}. ` +
      'Convert an old file with keytool -importkeystore.'
    throw storeError(file, `the file ${cause.message}`, mend, cause)
  }
}

function openKey(input: Parameters<typeof createPrivateKey>[0], file: string, names: StoreNames): KeyObject {
  try {
    return createPrivateKey(input)
  } catch (cause) {
    const mend = `${checkText(names)}.`
    // The message omits OpenSSL's error, which may reveal the structure of the key.
    throw storeError(file, 'cannot decrypt the private key with the configured password', mend, cause)
  }
}

function checkText({ password, passwordPath }: StoreNames): string {
  return password === null
    ? `Check the password in the file of ${passwordPath}`
    : `Check ${password} and ${passwordPath}`
}

function passwordMissing(file: string, { password, passwordPath }: StoreNames): ZktuneError {
  const mend = `Set ${passwordPath} to a file with the password${password === null ? '' : `, or set ${password}`}.`
  return storeError(file, 'the private key is encrypted, but no password is configured', mend)
}

export function storeError(where: string, what: string, mend: string, cause?: unknown): ZktuneError {
  return new ZktuneError('BadConfigValue', { where, what, mend, ...(cause === undefined ? {} : { cause }) })
}
