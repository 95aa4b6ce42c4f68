const MEASURING = ['bench', 'compare', 'recommend']
/** These print no command that depends on the shell. */
const SILENT = ['agent', 'clean', 'completion', 'lint', 'server']

/** The limits of a system other than Linux. @param isCalculation the command starts no server */
export function systemNotes(command: string, isCalculation: boolean): readonly string[] {
  if (process.platform === 'linux' || SILENT.includes(command)) return []
  const isWindows = process.platform === 'win32'
  const measures = MEASURING.includes(command) && !isCalculation
  return [
    isWindows && 'Printed commands are for a POSIX shell, such as Git Bash.',
    measures && 'Left out for servers on this machine: their process memory, and shares of CPU. These need Linux.',
    measures &&
      isWindows &&
      'Left out too: the costs of a hang, because Windows cannot freeze a server. --engine apache needs WSL.',
  ].filter((note) => note !== false)
}
