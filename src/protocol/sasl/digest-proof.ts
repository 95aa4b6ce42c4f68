import { createHash } from 'node:crypto'

/** The names that both sides of an exchange must agree on. */
export interface DigestNames {
  readonly protocol: string
  /** Realm and server name; ZooKeeper uses the same text for both. */
  readonly realm: string
}

/** Between clients and servers. */
export const CLIENT_DIGEST: DigestNames = { protocol: 'zookeeper', realm: 'zk-sasl-md5' }
/** Between the servers of an ensemble. */
export const QUORUM_DIGEST: DigestNames = { protocol: 'zookeeper-quorum', realm: 'zk-quorum-sasl-md5' }

/** The inputs of the two proofs of an exchange. */
export interface DigestFacts {
  readonly user: string
  readonly password: string
  readonly realm: string
  readonly nonce: string
  readonly clientNonce: string
  readonly uri: string
  /** Null: the client authenticates for itself only. */
  readonly authorizationId: string | null
}

/** The only valid nonce count, because each nonce is for one login. */
export const NONCE_COUNT = '00000001'

/** @returns why this process cannot calculate proofs; null if it can. Ask before a login, because `digestProof` would throw */
export function md5Problem(): string | null {
  try {
    createHash('md5')
    return null
  } catch {
    return 'SASL logins (DIGEST-MD5) need MD5, which Node.js refuses in FIPS mode'
  }
}

/** `client` proves that the client knows the password, `server` that the server does. In lower-case hexadecimal. */
export function digestProof(from: 'client' | 'server', facts: DigestFacts): string {
  const { user, realm, password, nonce, clientNonce, uri, authorizationId } = facts
  const secret = md5(Buffer.concat([hashed(user), COLON, hashed(realm), COLON, hashed(password)]))
  const suffix = authorizationId === null ? '' : `:${authorizationId}`
  const session = Buffer.concat([secret, Buffer.from(`:${nonce}:${clientNonce}`, 'latin1'), Buffer.from(suffix)])
  const action = Buffer.from(`${from === 'client' ? 'AUTHENTICATE' : ''}:${uri}`, 'latin1')
  const parts = [hexMd5(session), nonce, NONCE_COUNT, clientNonce, 'auth', hexMd5(action)]
  return hexMd5(Buffer.from(parts.join(':'), 'latin1'))
}

/** Compares in constant time, so that the duration tells nothing about the expected proof. */
export function isSameProof(one: string, other: string): boolean {
  let difference = one.length ^ other.length
  for (let index = 0; index < one.length; index++) difference |= one.charCodeAt(index) ^ other.charCodeAt(index)
  return difference === 0
}

/** @returns unpredictable printable text */
export function newNonce(entropy: { fill(bytes: Uint8Array): void }): string {
  const bytes = Buffer.alloc(30)
  entropy.fill(bytes)
  return bytes.toString('base64')
}

const COLON = Buffer.from(':')

/** ISO 8859-1 if it has all characters, else UTF-8. Source: RFC 2831, section 2.1.2.1. */
function hashed(text: string): Buffer {
  return Buffer.from(text, /^[\0-\xff]*$/.test(text) ? 'latin1' : 'utf8')
}

function md5(bytes: Uint8Array): Buffer {
  return createHash('md5').update(bytes).digest()
}

function hexMd5(bytes: Uint8Array): string {
  return md5(bytes).toString('hex')
}
