import { RELEASE_DEFAULT } from '../../../../src/advice/lint/lint.ts'
import type { searchSpaceOf } from '../../../../src/tools/recommend/space/search-space.ts'

export const DEFAULT_SPACE_OPTIONS: Parameters<typeof searchSpaceOf>[1] = {
  knobs: null,
  pins: [],
  allowUnsafe: [],
  choices: [],
  release: RELEASE_DEFAULT,
}
