import { DecodeError, type ByteReader } from '../../../base/kernel/bytes.ts'
import { isEphemeralMode } from '../../../protocol/wire/create-mode.ts'
import { readCreateRequest } from '../../../protocol/wire/create.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import { readMulti } from '../../tree/operations/multi.ts'

/**
 * Whether a write would create an ephemeral znode, which a local session cannot own.
 *
 *
 * @param from positioned at the request record; false if it cannot be decoded
 */
export function createsEphemeral(type: number, from: ByteReader): boolean {
  try {
    switch (type) {
      case OpCode.create:
      case OpCode.create2:
        return isEphemeralMode(readCreateRequest(from).flags)
      case OpCode.multi:
        return readMulti(from).some(
          (operation) =>
            (operation.kind === 'create' || operation.kind === 'create2') && isEphemeralMode(operation.request.flags),
        )
      default:
        return false
    }
  } catch (error) {
    if (error instanceof DecodeError) return false
    throw error
  }
}
