import { headlineSentences } from '../../../src/report/recommend/screen/headline.ts'

/** The title and the sentences below it, without the last full stop. */
export function adviceHeadline(...given: Parameters<typeof headlineSentences>): string {
  return headlineSentences(...given).join('. ')
}
