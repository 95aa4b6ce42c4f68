import type { ProgramContext } from './program-context.ts'

export function addAgentCommand({ program, shell, onDone }: ProgramContext): void {
  program
    .command('agent')
    .summary('Run servers and load for a zktune on another machine.')
    .description(
      'Run servers and load for a zktune on another machine. The run command of a hosts file starts it, for example by SSH. ' +
        'It reads requests from standard input and answers on standard output. When its input ends, it stops everything that ' +
        'it has started and removes the files.',
    )
    .action(async () => {
      const command = await import('../hosts/agent-command.ts')
      onDone(await command.agent(shell))
    })
}
