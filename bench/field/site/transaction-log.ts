import { readdir, readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'

const FILE_HEADER_BYTES = 16
/** FileTxnLog writes a checksum of 8 bytes, a length of 4, the transaction, and an end mark of 1. */
const LENGTH_AT = 8
const FRAMING_BYTES = 13
/** The time follows the session, the cxid and the zxid. */
const TIME_AT = 32

/** Counts the transactions of a period in the log files. The size of a file says nothing, because it is preallocated. */
export async function logged(folder: string, fromMs: number, toMs: number): Promise<{ count: number; bytes: number }> {
  const total = { count: 0, bytes: 0 }
  for (const name of (await readdir(folder)).filter((each) => each.startsWith('log.'))) {
    if ((await stat(join(folder, name))).mtimeMs < fromMs) continue
    const file = await readFile(join(folder, name))
    for (let at = FILE_HEADER_BYTES; at + TIME_AT + 8 <= file.length && file.readUInt32BE(at + LENGTH_AT) > 0;) {
      const bytes = FRAMING_BYTES + file.readUInt32BE(at + LENGTH_AT)
      const timeMs = Number(file.readBigInt64BE(at + TIME_AT))
      at += bytes
      if (timeMs < fromMs || timeMs >= toMs) continue
      total.count++
      total.bytes += bytes
    }
  }
  return total
}
