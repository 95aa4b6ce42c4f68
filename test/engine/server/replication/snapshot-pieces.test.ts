import { expect, test } from 'vitest'

import { SnapshotPieces } from '../../../../src/engine/server/replication/snapshot-pieces.ts'

const CHUNK = Buffer.alloc(10, 'c')

/** Creates chunks that take `chunkMs` each, on a clock that otherwise stands still. */
function pieces(chunkMs: number, count = 1_000_000, chunk = CHUNK) {
  let nowMs = 1000
  function* chunks(): Generator<Buffer> {
    for (let index = 0; index < count; index++) {
      nowMs += chunkMs
      yield chunk
    }
  }
  const made = new SnapshotPieces(chunks(), { nowMs: () => nowMs })
  return {
    made,
    pass: (ms: number) => {
      nowMs += ms
    },
    /**
     * Runs one turn.
     *
     *
     * @returns the duration of the slice, in milliseconds
     */
    makeSome: () => {
      const beganMs = nowMs
      made.makeSome()
      return nowMs - beganMs
    },
  }
}

test('an idle server creates one chunk per turn', () => {
  const { made, makeSome } = pieces(0.2, 3)
  makeSome()
  expect(made.take()?.length).toBe(10)
  makeSome()
  makeSome()
  expect(made.isAtEnd).toBe(false)
  makeSome()
  expect(made.isAtEnd).toBe(true)
  expect(made.take()?.length).toBe(20)
  expect(made.take()).toBeNull()
})

test.each([0.3, 2, 40])(
  'a busy server with turns of %d ms spends at most the fixed share of time on a snapshot',
  (turnMs) => {
    const { makeSome, pass } = pieces(0.2)
    let allMs = 0
    let spentMs = 0
    for (let turn = 0; turn < 2_000; turn++) {
      pass(turnMs)
      const sliceMs = makeSome()
      allMs += turnMs + sliceMs
      spentMs += sliceMs
    }
    expect(spentMs / allMs).toBeLessThan(0.16)
    expect(spentMs / allMs).toBeGreaterThan(turnMs > 10 ? 0.02 : 0.14)
  },
)

test('a snapshot delays a turn by little more than a millisecond', () => {
  const { makeSome, pass } = pieces(0.2)
  for (const turnMs of [5, 100, 10_000]) {
    pass(turnMs)
    expect(makeSome()).toBeLessThan(1.3)
  }
})

test('limits the data that is prepared ahead of the disk', () => {
  const { made, makeSome } = pieces(0.01, 1_000_000, Buffer.alloc(400_000))
  while (!made.isFull) makeSome()
  expect(made.take()?.length).toBe(1_200_000)
  expect(made.isFull).toBe(false)
})

test('returns all chunks in order for any duration of the turns', () => {
  let nowMs = 0
  const all = Array.from({ length: 50 }, (_, index) => Buffer.from(`${index},`))
  const made = new SnapshotPieces(all.values(), { nowMs: () => (nowMs += (nowMs * 7) % 90) + 1 })
  const got: Buffer[] = []
  for (let turn = 0; !made.isAtEnd && turn < 10_000; turn++) {
    made.makeSome()
    got.push(made.take() ?? Buffer.alloc(0))
  }
  expect(Buffer.concat(got).toString()).toBe(Buffer.concat(all).toString())
})
