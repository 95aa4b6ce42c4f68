/** The result of `zktune recommend --quick`. */
import { dateText } from '../../../base/text/numbers.ts'
import type { ReleaseNotice } from '../../../config/releases/release-notice.ts'
import type { Sizing } from '../../../tools/sizing/sizing.ts'
import {
  commandAfter,
  commands,
  facts,
  group,
  inDepth,
  listing,
  paragraph,
  right,
  section,
  table,
  type Document,
} from '../../document/document.ts'
import { code } from '../../document/text.ts'
import { releaseNoticeDocument } from '../../config/release-document.ts'
import { shownDiff } from '../files/changes-diff.ts'
import type { RecommendedDeployment } from '../files/recommended-deployment.ts'
import { offersSection } from '../offers-section.ts'
import { rolloutSteps, wayBackSteps, type ChangeSet } from '../rollout-section.ts'
import { sizeName, sizeValue } from './size-text.ts'
import { sizingHeadline, sizingSection } from './sizing-section.ts'
import { listedSizeChanges } from '../../../tools/recommend/recommendation.ts'

/** `zktune recommend --quick --json` and its result.json. Every figure is calculated. */
export interface QuickRecommendation extends Sizing {
  readonly schemaVersion: 1
  readonly command: 'recommend'
  readonly basis: 'calculated'
  /** ISO 8601, UTC. */
  readonly startedAt: string
  /** The command as typed, without --output. */
  readonly line: string
  /** The user's file; null without one. */
  readonly startFile: string | null
  /** The known bugs of the user's release; empty if that is unknown. */
  readonly releases: readonly ReleaseNotice[]
  /** The folder of the files; absent in result.json. */
  readonly folder?: string
}

export interface QuickOutput {
  readonly folder: string
  readonly files: readonly { readonly name: string; readonly about: string }[]
  /** Null without a file of the user. */
  readonly changed: RecommendedDeployment | null
  /** Null: there is nothing that `verify` can rehearse. */
  readonly rehearsal: string | null
  /** The same command with a search. */
  readonly searchCommand: string
  readonly acceptCommand: (name: string) => string
}

/** It needs none of the user's files, which may have changed since. */
export function savedQuickDocument(result: QuickRecommendation): Document {
  return [summary(result), section('Changes', changeList(result))]
}

export function quickDocument(result: QuickRecommendation, output: QuickOutput): Document {
  const { folder, files, changed, rehearsal } = output
  const { size: voters, observers } = result.recommended.values
  const servers = voters === null ? null : { voters, observers: observers ?? 0 }
  const rollout: ChangeSet = { changes: listedSizeChanges(result), servers, rehearsal, folder }
  return [
    summary(result),
    section('Changes', changeList(result), changed === null ? null : listing(shownDiff(changed.patched), 'diff')),
    offersSection(result.offers, output.acceptCommand),
    changed === null ? null : section('Rollout', rolloutSteps(rollout, changed)),
    inDepth(
      changed === null ? null : section('The way back', wayBackSteps(rollout, changed)),
      section('Files', facts(files.map(({ name, about }) => [code(name), about]))),
      section('Command', commands(result.line)),
    ),
  ]
}

export function afterQuick({ folder, searchCommand }: QuickOutput): Document {
  return group(commandAfter('Files:', folder), commandAfter('Measure:', searchCommand))
}

function summary(result: QuickRecommendation): Document {
  const subject = `Calculated sizes${result.startFile === null ? '' : ` for ${result.startFile}`}`
  return [
    { kind: 'title', subject, answer: sizingHeadline(result), about: [dateText(result.startedAt)] },
    sizingSection(result),
    section('Known bugs', result.releases.map(releaseNoticeDocument)),
  ]
}

function changeList({ changes, startFile }: QuickRecommendation): Document {
  if (changes.length === 0)
    return startFile === null ? null : paragraph('The calculation changes nothing in your files.')
  const shown = (key: string, value: string | null): string => sizeValue(key, value === null ? null : Number(value))
  return table(
    [startFile === null ? 'check on your servers' : 'change', ...right('from', 'to')],
    changes.map(({ key, from, to }) => [sizeName(key), shown(key, from), shown(key, to)]),
  )
}
