import { COMMANDS, EVENTS, testDisturbance } from '../../integration/cli/disturbed-runs.ts'

for (const command of Object.keys(COMMANDS) as (keyof typeof COMMANDS)[])
  for (const kind of Object.keys(EVENTS) as (keyof typeof EVENTS)[]) testDisturbance(command, kind)

testDisturbance('bench', 'killed-server', 'apache')
testDisturbance('compare', 'suspension', 'apache')
testDisturbance('compare', 'full-disk', 'apache')

testDisturbance('recommend', 'killed-server', 'apache')
