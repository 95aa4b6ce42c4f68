import type { ProgramRun } from './program-run.ts'
import { runCurator } from './run-curator.ts'
import { runHBase } from './run-hbase.ts'
import { runKafka } from './run-kafka.ts'
import { runSolr } from './run-solr.ts'

/** A program that uses ZooKeeper, and the shipped profile that is made from its requests. */
export interface Program {
  /** With its version, as in the `.pom.xml` file. */
  readonly title: string
  /** The description of the profile. */
  readonly description: string
  /** Size of the run for the profile. */
  readonly scale: number
  readonly run: (run: ProgramRun, scale: number) => Promise<void>
  /** Entries that differ from the recording. `remarks` explain them. */
  readonly changes: Readonly<Record<string, string | number>>
  readonly remarks: readonly string[]
  /** Line of the section [settings]; null: none. */
  readonly settings: string | null
}

export const PROGRAMS: Readonly<Record<string, Program>> = {
  kafka: {
    title: 'Apache Kafka 3.9.2',
    description: 'Kafka brokers while partition leaders change',
    scale: 100,
    run: runKafka,
    changes: { sessions: 9, inFlight: 10 },
    settings: null,
    remarks: [
      'The mix, the sizes and the znodes are measured. The load is that of nine brokers with ten requests in flight each, which is the limit of a broker (zookeeper.max.in.flight.requests).',
      'Each change of a partition is a multi that first checks the epoch of the controller, and writes one znode.',
    ],
  },
  hbase: {
    title: 'Apache HBase 2.6.4',
    description: 'HBase clients and region servers with replication',
    scale: 5,
    run: runHBase,
    changes: {},
    // Its default for ZooKeeper servers that HBase starts itself
    settings: 'maxClientCnxns=300',
    remarks: [
      'Region servers store how far they have copied their rows, in multis of one operation. The share of these multis varied from 5 to 29 % between three recordings. Clients look up a few znodes when they connect.',
    ],
  },
  solr: {
    title: 'Apache Solr 9.10.1',
    description: 'SolrCloud nodes while collections and leaders change',
    scale: 10,
    run: runSolr,
    changes: {},
    settings: null,
    remarks: [],
  },
  curator: {
    title: 'a service with Apache Curator 5.9.0',
    description: 'services with locks, a leader and cached settings',
    scale: 500,
    run: runCurator,
    changes: {},
    settings: null,
    remarks: ['Almost all of them take and release locks.'],
  },
}
