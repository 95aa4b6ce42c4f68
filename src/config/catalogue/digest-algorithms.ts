/** The algorithms of Java's MessageDigest, which DigestAuthenticationProvider.digestAlg can name. Source: the provider SUN of OpenJDK 17. */

interface DigestAlgorithm {
  readonly name: string
  /** Null: node:crypto lacks it. */
  readonly inNode: string | null
  readonly aliases: readonly string[]
}

const NIST = '2.16.840.1.101.3.4.2'

/** The default comes first. */
export const DIGEST_ALGORITHMS: readonly DigestAlgorithm[] = [
  { name: 'SHA-1', inNode: 'sha1', aliases: ['SHA', 'SHA1', '1.3.14.3.2.26'] },
  { name: 'SHA-256', inNode: 'sha256', aliases: ['SHA256', `${NIST}.1`] },
  { name: 'SHA-384', inNode: 'sha384', aliases: ['SHA384', `${NIST}.2`] },
  { name: 'SHA-512', inNode: 'sha512', aliases: ['SHA512', `${NIST}.3`] },
  { name: 'SHA-224', inNode: 'sha224', aliases: ['SHA224', `${NIST}.4`] },
  { name: 'SHA-512/224', inNode: 'sha512-224', aliases: ['SHA512/224', `${NIST}.5`] },
  { name: 'SHA-512/256', inNode: 'sha512-256', aliases: ['SHA512/256', `${NIST}.6`] },
  { name: 'SHA3-224', inNode: 'sha3-224', aliases: [`${NIST}.7`] },
  { name: 'SHA3-256', inNode: 'sha3-256', aliases: [`${NIST}.8`] },
  { name: 'SHA3-384', inNode: 'sha3-384', aliases: [`${NIST}.9`] },
  { name: 'SHA3-512', inNode: 'sha3-512', aliases: [`${NIST}.10`] },
  { name: 'MD5', inNode: 'md5', aliases: [] },
  { name: 'MD2', inNode: null, aliases: [] },
]

/** @returns null if Java has none of this name */
export function findDigestAlgorithm(written: string): DigestAlgorithm | null {
  const wanted = written.toUpperCase().replace(/^OID\.(?=\d)/, '')
  return DIGEST_ALGORITHMS.find(({ name, aliases }) => name === wanted || aliases.includes(wanted)) ?? null
}
