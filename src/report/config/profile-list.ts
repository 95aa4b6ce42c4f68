import type { Profile } from '../../config/profile/profile.ts'
import type { Style } from '../document/style.ts'
import { strong } from '../document/style.ts'

/** All profiles by concern, with marks for defaults and unsafe ones. Ends with a newline. */
export function profileListText(profiles: readonly Profile[], defaults: readonly string[], style: Style): string {
  const width = Math.max(0, ...profiles.map(({ name }) => name.length))
  const lines: string[] = []
  let concern: string | null = null
  for (const profile of profiles) {
    if (profile.concern !== concern) {
      if (concern !== null) lines.push('')
      concern = profile.concern
      lines.push(strong(concern, style))
    }
    const marks = [
      ...(defaults.includes(profile.name) ? ['default'] : []),
      ...(profile.isUnsafe === true ? ['unsafe'] : []),
    ]
    const mark = marks.length === 0 ? '' : ` (${marks.join(', ')})`
    lines.push(`  ${profile.name.padEnd(width)}  ${profile.description}${mark}`)
  }
  lines.push('', 'Next: zktune profiles NAME (show), zktune bench --profile NAME (run)')
  return `${lines.join('\n')}\n`
}
