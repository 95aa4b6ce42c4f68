/** Commands that start no server also know release 3.4, which test servers cannot run. */
import { parseRelease, releaseText, type Release } from '../../config/catalogue/release.ts'

/** @param text the value of --zookeeper-version @returns null for any other release, which `releaseOf` reads or refuses */
export function releaseOf34(text: string | undefined): Release | null {
  const release = parseRelease(text ?? '')
  return release !== null && releaseText(release) === '3.4' ? release : null
}
