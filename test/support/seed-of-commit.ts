import { execFileSync } from 'node:child_process'

/**
 * First seed of a run, from the hash of the commit. Each commit tests new seeds, and its run can be repeated. Without
 * git it is 1.
 */
export function seedOfCommit(): number {
  try {
    const hash = execFileSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })
    return parseInt(hash.slice(0, 7), 16)
  } catch {
    return 1
  }
}
