/** Checks the expected output of the scripts against Apache ZooKeeper 3.8.0. */
import { testScripts } from '../../../integration/engine/clients/script-tests.ts'
import { startApache } from '../../../integration/servers-under-test.ts'

testScripts(startApache)
