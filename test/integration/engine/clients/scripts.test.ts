import { startZktune } from '../../servers-under-test.ts'
import { testScripts } from './script-tests.ts'

testScripts(startZktune)
