import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { writeOutputFile } from '../../base/io/output-file.ts'
import type { TlsClientOptions, TlsIdentity } from '../../base/kernel/ports.ts'
import { CertificateAuthority, type CertificateOptions } from './certificate-authority.ts'

/** `mutual`: the servers also require a certificate from their clients. */
export type EnsembleTlsMode = 'server' | 'mutual'

/** TLS settings and files of an ensemble. */
export interface EnsembleTls {
  /** Settings for zktune's own client. Contains a private key, so do not write it to a report. */
  readonly client: TlsClientOptions
  /** PEM files for other clients. */
  readonly files: {
    readonly ca: string
    /** Null when the servers require no client certificate. */
    readonly cert: string | null
    readonly key: string | null
    /** Key and certificate in one file, for Java clients. */
    readonly keyStore: string | null
  }
  /** Files for the servers: key and certificate in one file, and the CA certificate. */
  readonly server: { readonly keyStore: string; readonly trustStore: string }
  /** Contains all of these files. */
  readonly folder: string
}

const FOLDER = 'tls'

/** Files for connections between servers: key and certificate in one file, and the CA certificate. */
export interface PeerStores {
  readonly keyStore: string
  readonly trustStore: string
}

/** Keys and certificates of one run, in a folder that only the current user can read. */
export interface RunCertificates {
  readonly folder: string
  /** Null: clients do not use TLS. */
  readonly clients: EnsembleTls | null
  /** Null: the servers do not use TLS among themselves. */
  readonly peers: PeerStores | null
}

/** The keys and certificates of one run before they are written, for servers on any machine. Contains private keys. */
export interface IssuedCertificates {
  /** Null: clients do not use TLS. */
  readonly clients: {
    readonly authorityPem: string
    readonly server: TlsIdentity
    /** Null when the servers require no client certificate. */
    readonly client: TlsIdentity | null
  } | null
  /** Null: the servers do not use TLS among themselves. */
  readonly peers: { readonly authorityPem: string; readonly peer: TlsIdentity } | null
}

/**
 * @param mode `none`: clients do not use TLS
 * @param altNames names and addresses of the servers; absent: those of this machine
 */
export async function issueRunCertificates(
  mode: EnsembleTlsMode | 'none',
  hasPeerTls: boolean,
  altNames?: CertificateOptions['altNames'],
): Promise<IssuedCertificates> {
  const named = altNames === undefined ? {} : { altNames }
  const forClients = mode === 'none' ? null : await CertificateAuthority.make('zktune throw-away authority')
  // Has its own CA, because a client's certificate must not open the port for servers.
  const forPeers = hasPeerTls ? await CertificateAuthority.make('zktune throw-away authority for servers') : null
  return {
    clients:
      forClients === null
        ? null
        : {
            authorityPem: forClients.certificatePem,
            server: await forClients.issue({ commonName: 'localhost', use: 'server', ...named }),
            client: mode === 'mutual' ? await forClients.issue({ commonName: 'client', use: 'client' }) : null,
          },
    peers:
      forPeers === null
        ? null
        : {
            authorityPem: forPeers.certificatePem,
            peer: await forPeers.issue({ commonName: 'localhost', use: 'peer', ...named }),
          },
  }
}

export function writeRunCertificates(runFolder: string, { clients, peers }: IssuedCertificates): RunCertificates {
  const folder = join(runFolder, FOLDER)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { mode: 0o700 })
  const write = keyWriter(folder)
  return {
    folder,
    clients: clients === null ? null : writeClientTls(clients, folder, write),
    peers:
      peers === null
        ? null
        : {
            keyStore: write('peer.pem', peers.peer.keyPem, peers.peer.chainPem),
            trustStore: write('peer-ca.pem', peers.authorityPem),
          },
  }
}

/** Issues and writes the certificates for servers on this machine. */
export async function makeRunCertificates(
  runFolder: string,
  mode: EnsembleTlsMode | 'none',
  hasPeerTls: boolean,
): Promise<RunCertificates> {
  return writeRunCertificates(runFolder, await issueRunCertificates(mode, hasPeerTls))
}

/** @returns the path of the new file */
type WriteFile = (name: string, ...parts: string[]) => string

/** Writes new files that only the current user can read. */
export function keyWriter(folder: string): WriteFile {
  return (name, ...parts) => {
    const path = join(folder, name)
    writeOutputFile(path, parts.join(''), { isNew: true, sources: [] })
    return path
  }
}

function writeClientTls(
  { authorityPem, server, client }: NonNullable<IssuedCertificates['clients']>,
  folder: string,
  write: WriteFile,
): EnsembleTls {
  const ca = write('ca.pem', authorityPem)
  return {
    client: clientOptions(authorityPem, client),
    files: {
      ca,
      cert: client === null ? null : write('client-cert.pem', client.chainPem),
      key: client === null ? null : write('client-key.pem', client.keyPem),
      keyStore: client === null ? null : write('client.pem', client.keyPem, client.chainPem),
    },
    server: { keyStore: write('server.pem', server.keyPem, server.chainPem), trustStore: ca },
    folder,
  }
}

export function clientOptions(authorityPem: string, identity: TlsIdentity | null): TlsClientOptions {
  return { authorityPem, identity, minVersion: 'TLSv1.2', maxVersion: 'TLSv1.3', ciphers: null, verifiesHost: true }
}
