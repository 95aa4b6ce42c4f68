import { startHBase, startKafka, startSolr } from '../programs/clusters.ts'
import { Service, type Program, type Tree } from '../programs/service.ts'

export interface Subject {
  readonly start: (connect: string) => Program | Promise<Program>
  readonly tree: Tree
  /** The high rate as a multiple of the usual one. A program that cannot reach it runs at full speed. */
  readonly highPace: number
}

const NO_TREE = { znodes: 0, valueBytes: 0 }
const TREE = { znodes: 50_000, valueBytes: 200 }

export const SUBJECTS: Readonly<Record<string, Subject>> = {
  tables: { start: (connect) => Service.curator('Tables', connect), tree: TREE, highPace: 4 },
  registry: { start: (connect) => Service.curator('Registry', connect), tree: TREE, highPace: 3 },
  state: { start: (connect) => Service.curator('State', connect), tree: TREE, highPace: 5 },
  kafka: { start: startKafka, tree: NO_TREE, highPace: 20 },
  solr: { start: startSolr, tree: NO_TREE, highPace: 20 },
  hbase: { start: startHBase, tree: NO_TREE, highPace: 20 },
  locks: {
    start: (connect) => Service.curator('Locks', connect),
    tree: { znodes: 10_000, valueBytes: 2_000 },
    highPace: 4,
  },
  queue: {
    start: (connect) => Service.kazoo('task_queue.py', connect),
    tree: { znodes: 30_000, valueBytes: 30 },
    highPace: 4,
  },
}
