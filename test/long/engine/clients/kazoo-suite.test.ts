import { expect, test } from 'vitest'
import { PYTHON, requirePackages } from '../../../integration/servers-under-test.ts'
import { runKazooTests } from './kazoo_suite/run-kazoo-tests.ts'

/** Tests of kazoo 2.8 that are skipped (of 479), with the reason. All others pass with Apache ZooKeeper 3.8.0. */
const LEFT_OUT: Readonly<Record<string, string>> = {
  'test_gevent_handler.py':
    'repeats test_client.py with gevent, which doubles the run time; a trial run of 170 tests with both event loops had no failure',
  'test_eventlet_handler.py': 'repeats test_client.py and test_lock.py with eventlet',
  'test_connection.py::TestReadOnlyMode':
    'moves a global session to a server in read-only mode, which Apache 3.8.0 refuses too',
  'test_lock.py::KazooLockTests::test_lock':
    'can miss the short moment in which the lock has no owner and then waits forever, with both engines',
  'test_client.py::TestReconfig::test_add_remove_observer': 'changes the members, which the built-in engine refuses',
}
/**
 * About 300 tests remain. Some skip themselves when an optional package or file descriptors are missing. None passes
 * without a server.
 */
const PASSED_MIN = 290

test("kazoo's own tests pass with three zktune servers", { timeout: 400_000 }, async () => {
  requirePackages()
  const said = await runKazooTests({
    python: PYTHON,
    folder: '/usr/lib/python3/dist-packages/kazoo/tests',
    selected: [],
    leftOut: Object.keys(LEFT_OUT),
    apache: null,
  })
  expect(said).not.toMatch(/still running after|Exit: /)
  const [, failed = '0'] = /(\d+) failed/.exec(said) ?? []
  const [, errors = '0'] = /(\d+) error/.exec(said) ?? []
  const [, passed = '0'] = /(\d+) passed/.exec(said) ?? []
  expect({ failed, errors }, said).toEqual({ failed: '0', errors: '0' })
  expect(Number(passed), said).toBeGreaterThanOrEqual(PASSED_MIN)
})
