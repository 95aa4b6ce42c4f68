import type { Profile } from '../../plan/profiles/profile.ts'
import { commandAfter, facts, group, indented, titled, type Document, type Fact } from '../document/document.ts'
import { marked, strong } from '../document/text.ts'

/** All profiles by concern, with marks for defaults and unsafe ones. */
export function profileList(profiles: readonly Profile[], defaults: readonly string[]): Document {
  const labelWidth = 2 + Math.max(0, ...profiles.map(({ name }) => name.length))
  const rowOf = ({ name, description, isUnsafe }: Profile): Fact => {
    const marks = [...(defaults.includes(name) ? ['default'] : []), ...(isUnsafe === true ? ['unsafe'] : [])]
    return [name, marked('unbroken', marks.length === 0 ? description : `${description} (${marks.join(', ')})`)]
  }
  return [
    [...new Set(profiles.map(({ concern }) => concern))].map((concern) =>
      titled(
        strong(concern),
        indented(2, facts(profiles.filter((each) => each.concern === concern).map(rowOf), labelWidth)),
      ),
    ),
    group(
      commandAfter('Show one:', 'zktune profiles medium-cluster'),
      commandAfter('Next:', 'zktune bench medium-cluster'),
    ),
  ]
}
