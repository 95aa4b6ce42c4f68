/** Source: QuorumPeerConfig and the classes that read the `zookeeper.*` properties (release 3.10.0). */
import { ACCESS_SETTINGS } from './access.ts'
import { ADMIN_SETTINGS } from './admin.ts'
import { CLIENT_SIDE_SETTINGS } from './client-side.ts'
import { CONNECTIONS_SETTINGS } from './connections.ts'
import { ENSEMBLE_SETTINGS } from './ensemble.ts'
import { METRICS_SETTINGS } from './metrics.ts'
import { PEERS_SETTINGS } from './peers.ts'
import { REQUESTS_SETTINGS } from './requests.ts'
import { SESSIONS_SETTINGS } from './sessions.ts'
import { SNAPSHOT_SETTINGS } from './snapshots.ts'
import { STORAGE_SETTINGS } from './storage.ts'
import { THREADS_SETTINGS } from './threads.ts'
import { THROTTLING_SETTINGS } from './throttling.ts'
import { TLS_SETTINGS } from './tls.ts'
import { x509Settings } from './x509.ts'

/** In the order in which `explain` lists them. */
export const APACHE_SETTINGS = [
  ...ENSEMBLE_SETTINGS,
  ...PEERS_SETTINGS,
  ...STORAGE_SETTINGS,
  ...SNAPSHOT_SETTINGS,
  ...CONNECTIONS_SETTINGS,
  ...THREADS_SETTINGS,
  ...THROTTLING_SETTINGS,
  ...REQUESTS_SETTINGS,
  ...SESSIONS_SETTINGS,
  ...ACCESS_SETTINGS,
  ...TLS_SETTINGS,
  ...x509Settings('ssl'),
  ...x509Settings('ssl.quorum'),
  ...ADMIN_SETTINGS,
  ...METRICS_SETTINGS,
  ...CLIENT_SIDE_SETTINGS,
]
