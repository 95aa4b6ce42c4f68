/** The sentences for the operator about each trait of a deployment. */
import type { StagedPlan } from '../../../advice/rollout/change-plan.ts'
import { traitsOf, type Trait } from '../../../advice/rollout/traits.ts'

interface TraitTexts {
  /** For the checklist. */
  readonly note?: string
  /** Also for the screen, because the reader could copy the recommended file to all servers. */
  readonly warning?: string
}

const TEXTS: Readonly<Record<Trait, TraitTexts>> = {
  'dynamic-file': {
    note: 'With reconfigEnabled=true, Apache rewrites zoo.cfg: it drops the comments, and replaces the server lines by dynamicConfigFile. Keep that line when you edit the file. Server lines belong only in the dynamic file, and Apache does not start with both.',
    warning: 'The server list is in a dynamic file, so edit the installed zoo.cfg where the checklist says so.',
  },
  'own-address': { warning: 'Each server needs its own addresses.' },
  'shared-machine': { warning: 'Servers on one machine need their own ports and folders.' },
  'no-client-port': {
    note: 'The steps have no commands, because zktune checks a server through its client port, and a server has none. After each start, wait until the log of that server has FOLLOWING, LEADING or OBSERVING.',
  },
  'only-tls': { note: 'A server without a plain port answers only over TLS, also to zkServer.sh status.' },
  observers: {
    note: 'A round also restarts the observers. Their clients reconnect, but the quorum does not need them.',
  },
  'kafka-scripts': {
    note: "Kafka's scripts read no java.env. Put JVM options into KAFKA_OPTS, and the heap into KAFKA_HEAP_OPTS. zookeeper-server-stop.sh stops every ZooKeeper on its machine, and does not wait for the end.",
  },
}

export function traitNotes(plan: StagedPlan): readonly string[] {
  return traitsOf(plan).flatMap((trait) => TEXTS[trait].note ?? [])
}

export function traitWarnings(plan: StagedPlan): readonly string[] {
  return plan.stages.length === 0 ? [] : traitsOf(plan).flatMap((trait) => TEXTS[trait].warning ?? [])
}
