import type { ByteWriter } from '../../base/kernel/bytes.ts'
import { writeCreate2Response, writeCreateResponse } from '../../protocol/wire/create.ts'
import { writeGetDataResponse } from '../../protocol/wire/get-data.ts'
import { writeMultiResult, type MultiResult } from '../../protocol/wire/multi-result.ts'
import { writeMultiEnd } from '../../protocol/wire/multi.ts'
import { OpCode } from '../../protocol/wire/op-code.ts'
import { writeStat } from '../../protocol/wire/stat.ts'
import { WireError } from '../../protocol/wire/wire-error.ts'
import type { QuotaExcess } from './quota/quota-excess.ts'
import type { Znode } from './znode.ts'

/**
 * The result of one command and the request it belongs to. One object serves all commands of a tree, so read it before
 * the next command.
 */
export class Outcome {
  /** The command's zxid. Failed commands have one too. */
  zxid = 0
  /** One of WireError. For a multi whose operations failed it is `ok`; the errors are in its results. */
  error: number = WireError.ok
  /** The command's op code. */
  type = 0
  origin = 0
  requestNumber = 0
  connection = 0
  sessionHigh = 0
  sessionLow = 0
  /** For a create: the path including its sequence number. Otherwise empty. */
  path = ''
  /** For create, setData, setACL and reconfig: the znode in the tree, valid until the next command. Otherwise null. */
  node: Znode | null = null
  /** For a multi that could be decoded; otherwise null. */
  results: readonly MultiResult[] | null = null
  /** The quota that the command exceeded, or that caused its rejection; otherwise null. */
  quotaExcess: QuotaExcess | null = null
}

/** Writes the response record without a reply header. Writes nothing for an error or an operation without a record. */
export function writeOutcome(out: ByteWriter, outcome: Outcome): void {
  if (outcome.error !== WireError.ok) return
  const { node, results } = outcome
  if (results !== null) {
    for (const result of results) writeMultiResult(out, result)
    writeMultiEnd(out)
  } else if (node !== null) {
    switch (outcome.type) {
      case OpCode.create:
        return writeCreateResponse(out, outcome.path)
      case OpCode.create2:
      case OpCode.createContainer:
      case OpCode.createTTL:
        return writeCreate2Response(out, outcome.path, node)
      case OpCode.setData:
      case OpCode.setACL:
        return writeStat(out, node)
      case OpCode.reconfig:
        return writeGetDataResponse(out, node.data, node)
    }
  }
}
