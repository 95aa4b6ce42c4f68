/** The step from the built-in engine to the server that the user runs. */
import { commandAfter, group, type Document } from '../document/document.ts'

/** @param lead without its colon @param hasApache Apache ZooKeeper is installed on this machine */
export function apacheStep(lead: string, command: string, hasApache: boolean): Document {
  if (hasApache) return commandAfter(`${lead}:`, command)
  return group(commandAfter(`${lead}:`, 'zktune install 3.9'), commandAfter('Then:', command))
}
