/** ClickHouse Keeper speaks ZooKeeper's protocol, so its data and load can be copied. Advice on Apache's settings does not fit it. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import { meanValueBytes } from './derived-figures.ts'
import type { Facts } from './production.ts'

/** The value of the fact `release`. */
export const KEEPER = 'ClickHouse-Keeper'

/** @throws ZktuneError NotSupported */
export function refuseKeeper(facts: Facts): void {
  const { release, znodes, watches } = facts
  if (release?.value !== KEEPER) return
  const valueBytes = meanValueBytes(facts)
  const tree = `--tree ${znodes?.value ?? 'ZNODES'}${valueBytes === null ? '' : `x${valueBytes}B`}`
  throw new ZktuneError('NotSupported', {
    where: release.source,
    what: 'this is ClickHouse Keeper, which has no JVM and other settings than ZooKeeper',
    mend: `To size Apache ZooKeeper for the same data, run: zktune recommend --quick ${tree}${watches === undefined ? '' : ` --watches ${watches.value}`}`,
  })
}
