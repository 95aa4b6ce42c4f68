/** The texts of the rules in `checks-machine.ts`. */
import { say, setting } from '../../../config/catalogue/instruction.ts'
import * as fix from '../fix-class.ts'
import type { RuleText } from '../lint-rule.ts'

export const MACHINE_RULES = [
  {
    id: 'one-machine-clash',
    severity: 'error',
    enforcement: 'runtime-failure',
    losesQuorum: true,
    when: 'two servers on one machine (one address in the server list, loopback, or the host network of Docker) have the same client or metrics port, or the same folder',
    why: "Only one server can use the port. Servers that share a folder overwrite each other's files.",
    mend: 'Give each server its own ports and folders.',
    rollout: fix.OWN_PORT_OR_FOLDER,
    source: 'bind calls of each listener; FileTxnSnapLog',
  },
  {
    id: 'admin-port-shared',
    severity: 'warning',
    enforcement: 'warning-log',
    when: 'the AdminServer port of a server is also a port of another server on the same machine',
    why: 'Only the server that starts first gets the port. The others of an ensemble serve clients, but have no AdminServer.',
    mend: say`Give each server its own admin.serverPort, or set ${setting('admin.enableServer', false)}.`,
    message: 'Problem starting AdminServer',
    releases: '>=3.5',
    rollout: fix.MONITORING,
    source: 'QuorumPeer.start',
    tried: '3.9.6',
  },
  {
    id: 'host-port-used-twice',
    severity: 'error',
    enforcement: 'docker-refusal',
    when: 'two servers of a Compose file publish the same port of the host',
    why: 'Only one container can have the port.',
    mend: 'Give each server its own port of the host: the number before the colon.',
    rollout: fix.ROLLING,
    source: 'Compose specification, ports',
  },
] as const satisfies readonly RuleText[]
