import { execFileSync } from 'node:child_process'

/** Compiles changed sources, for tests that run the compiled programs. */
export default function build(): void {
  execFileSync(process.execPath, ['build.mjs', '--prepare'], { stdio: 'inherit' })
}
