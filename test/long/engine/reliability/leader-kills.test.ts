import { test } from 'vitest'
import { survivesLeaderKills } from '../../../integration/engine/failover/leader-kills.ts'

test('keeps all acknowledged writes when the leader is killed 20 times under load', () => survivesLeaderKills(20))
