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
    measures &&
      'Not available for servers on this machine: their process memory, and equal CPU shares. These need Linux.',
    measures &&
      isWindows &&
      'Also not available: the test of a hung leader, because Windows cannot freeze a server. --engine apache needs WSL.',
  ].filter((note) => note !== false)
}
