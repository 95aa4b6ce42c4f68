/**
 * A zkCli.sh session as a text file: commands, the answers with Apache ZooKeeper 3.8.0, and the resulting watch events.
 * The same file is the input and the expected output of a run.
 *
 * # a comment
 * > a command; several commands with one answer are joined by " ;; "
 * a line of the answer
 * ! an event
 */
interface Step {
  readonly command: string
  readonly answer: readonly string[]
  readonly events: readonly string[]
}

/** The functions of a shell that a transcript needs. */
interface Shell {
  /** @returns the lines of the answer, with values that differ between runs masked */
  ask(command: string): Promise<readonly string[]>
  /** Waits for this number of events. @returns all events received so far, in order */
  events(count: number): Promise<readonly string[]>
}

export function readTranscript(text: string): Step[] {
  const steps: { command: string; answer: string[]; events: string[] }[] = []
  for (const line of text.split('\n')) {
    if (line === '' || line.startsWith('#')) continue
    const step = steps.at(-1)
    if (line.startsWith('> ')) steps.push({ command: line.slice(2), answer: [], events: [] })
    else if (line.startsWith('! ')) step?.events.push(line.slice(2))
    else step?.answer.push(line)
  }
  return steps
}

/** One string per step, so that a difference also shows the command. */
export function asText({ command, answer, events }: Step): string {
  return [`> ${command}`, ...answer, ...events.map((event) => `! ${event}`)].join('\n')
}

/** Runs all commands of the steps. @returns the actual steps, with events assigned as in the given steps */
export async function replay(shell: Shell, steps: readonly Step[]): Promise<Step[]> {
  const went: Step[] = []
  for (const { command, events } of steps) {
    const answer = await shell.ask(command)
    went.push({ command, answer, events: events.length === 0 ? [] : await shell.events(events.length) })
  }
  return went
}
