import { expect, test } from 'vitest'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { TreeShape } from '../../../src/tools/learn/tree-shape.ts'
import { KeySet } from '../../../src/harness/load/key-set.ts'
import { plainShape } from '../../../src/plan/workload/workload-shape.ts'

function shapeOf(paths: Iterable<string>): TreeShape {
  const shape = new TreeShape()
  for (const path of paths) {
    const bytes = Buffer.from(path)
    shape.add(bytes, 0, bytes.length, 10)
  }
  return shape
}

test.each([
  { keyCount: 800, folderSize: 40, depth: 1 },
  { keyCount: 1_000, folderSize: 2, depth: 5 },
  { keyCount: 300, folderSize: 300, depth: 2 },
  { keyCount: 200, folderSize: 1, depth: 3 },
])('the tree of a run has the shape of its workload: %o', ({ keyCount, folderSize, depth }) => {
  const workload = {
    name: 'test',
    mix: { get: 1 },
    sessions: 1,
    inFlight: 1,
    valueSizeBytes: 10,
    keyCount,
    shape: { ...plainShape(10), folderSize, depth },
  }
  const keys = new KeySet('/run', workload, new Prng(1))
  const shape = shapeOf([...keys.prepared()].map(({ path }) => path))
  expect([shape.folderSize, shape.depth]).toEqual([folderSize, depth])
  // The empty folder for znodes of the load is a leaf, too.
  expect(shape.leafCount).toBe(keyCount + 1)
})

test('a few small folders beside a large one do not count', () => {
  const large = Array.from({ length: 5_000 }, (_, index) => `/app/items/${index}`)
  const small = Array.from({ length: 50 }, (_, index) => `/app/small-${index}/one`)
  const shape = shapeOf(['/app', '/app/items', ...large, ...small.flatMap((path) => [path.slice(0, -4), path])])
  expect([shape.folderSize, shape.depth]).toEqual([5_000, 1])
})

test('removed znodes do not count, nor those of ZooKeeper itself', () => {
  const shape = shapeOf(['/a', '/a/one', '/a/other', '/zookeeper', '/zookeeper/quota'])
  const removed = Buffer.from('/a/other')
  shape.remove(removed, 0, removed.length)
  expect([shape.znodeCount, shape.folderSize]).toEqual([2, 1])
})

test('the memory for many folders is limited, and the figures stay close', () => {
  function* paths(): Iterable<string> {
    for (let folder = 0; folder < 100_000; folder++) {
      yield `/top/f${folder}`
      for (let leaf = 0; leaf < 3; leaf++) yield `/top/f${folder}/${leaf}`
    }
  }
  const shape = shapeOf(paths())
  expect(shape.folderSize).toBe(3)
  expect(Math.abs(shape.leafCount / 300_000 - 1)).toBeLessThan(0.02)
})
