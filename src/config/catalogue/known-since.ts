import { findKnob } from './catalogue.ts'
import type { KnobText } from './knob-record.ts'
import { isBefore, parseRelease, releaseText, versionText } from './release.ts'
import type { Release } from './release.ts'

/** Null for a key of the built-in engine. */
function textOf(key: string): KnobText | null {
  const knob = findKnob(key)
  return knob?.key === key ? (knob.apache ?? null) : null
}

/** Whether a release supports the key; without a patch number, whether its line does. True for keys of the built-in engine. */
export function isKnownTo(key: string, release: Release): boolean {
  return ignoredBy(key, release) === null
}

/** Why a release ignores the key, as a clause; null when it supports the key. */
export function ignoredBy(key: string, release: Release): string | null {
  const text = textOf(key)
  const since = parseRelease(text?.since ?? '')
  if (text === null || since === null) return null
  const added = `added in ${text.since}`
  if (isBefore(release, since)) return `not supported by ZooKeeper ${releaseText(release)}; ${added}`
  const version = versionText(release)
  if (text.missingIn?.includes(version) === true) return `not supported by ZooKeeper ${version}`
  const isEarlierPatch = !isBefore(since, release) && (release.patch ?? Infinity) < (since.patch ?? 0)
  return isEarlierPatch ? `not supported by ZooKeeper ${version}; ${added}` : null
}

/** Before 3.6, only `snapCount` ends a log. An unknown release counts as a recent one. */
export function limitsLogSize(release: Release | null): boolean {
  return release === null || isKnownTo('snapSizeLimitInKb', release)
}
