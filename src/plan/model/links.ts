/** The simulated network between the servers of a local ensemble, from a profile and flags. */
import { gather } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { parseDurationMs, parsePercent } from '../../base/kernel/quantity.ts'
import type { QuantityRange } from '../../base/kernel/quantity.ts'
import { refuseFlags } from '../profiles/engine-flags.ts'
import type { EngineKind } from './engine.ts'
import type { PlannedLink } from './plan.ts'
import type { Setting } from '../../config/zoocfg/findings.ts'
import type { PlanFlags } from '../profiles/run-flags.ts'

/** The [links] section of a cluster profile. */
export interface LinksPart {
  /** One-way delay for pairs without their own value. */
  readonly delayMs: number
  /** By pair of ids such as `1-2`, lower id first. */
  readonly pairs: ReadonlyMap<string, { readonly delayMs: number; readonly where: string }>
  readonly jitterMs: number
  readonly lossPercent: number
}

/** Null: not set. */
export interface CheckedLinkFlags {
  readonly delayMs: number | null
  readonly jitterMs: number | null
  readonly lossPercent: number | null
  /** The flags that are set. */
  readonly names: readonly string[]
}

const DELAY_MAX_MS = 10_000
/** With more loss, TCP hardly works. */
const LOSS_MAX_PERCENT = 50
const PAIR_KEY = /^delay\.([1-9]\d*)-([1-9]\d*)$/
const SECTION_FIX = 'Use delay=20ms (one way), delay.1-2=20ms (for one pair), jitter=1ms or loss=0.1%.'

/** `delay=20ms`, `delay.1-2=5ms`, `jitter=1ms`, `loss=0.1%`; null without the section. */
export function readLinksSection(
  section: ReadonlyMap<string, Setting> | undefined,
  problems: Problem[],
): LinksPart | null {
  if (section === undefined) return null
  const pairs = new Map<string, { readonly delayMs: number; readonly where: string }>()
  const read = { delay: 0, jitter: 0, loss: 0 }
  for (const { key, value, where } of section.values()) {
    const [, one = '', other = ''] = PAIR_KEY.exec(key) ?? []
    if (one !== other) {
      const pair = [Number(one), Number(other)].sort((a, b) => a - b).join('-')
      const delayMs = gather(problems, () => parseDelayMs(value, where))
      if (delayMs !== null) pairs.set(pair, { delayMs, where })
    } else if (key === 'delay' || key === 'jitter') {
      read[key] = gather(problems, () => parseDelayMs(value, where)) ?? 0
    } else if (key === 'loss') {
      read.loss = gather(problems, () => parseLossPercent(value, { where })) ?? 0
    } else {
      problems.push({ code: 'UnknownName', where, what: `[links] has no key "${key}"`, mend: SECTION_FIX })
    }
  }
  return { delayMs: read.delay, pairs, jitterMs: read.jitter, lossPercent: read.loss }
}

export function readLinkFlags(engine: EngineKind, flags: PlanFlags, problems: Problem[]): CheckedLinkFlags {
  const given: Readonly<Record<string, string | undefined>> = {
    '--link-delay': flags.linkDelay,
    '--link-jitter': flags.linkJitter,
    '--link-loss': flags.linkLoss,
  }
  const names = Object.keys(given).filter((name) => given[name] !== undefined)
  refuseFlags(engine, given, problems)
  const read = <T>(name: string, parse: (text: string) => T): T | null => {
    const text = given[name]
    return text === undefined ? null : gather(problems, () => parse(text))
  }
  return {
    delayMs: read('--link-delay', (text) => parseDelayMs(text, '--link-delay')),
    jitterMs: read('--link-jitter', (text) => parseDelayMs(text, '--link-jitter')),
    lossPercent: read('--link-loss', (text) => parseLossPercent(text, { where: '--link-loss' })),
    names,
  }
}

/**
 * The links with delay, jitter or loss.
 *
 * @param servers number of servers; their ids start at 1
 */
export function plannedLinks(
  part: LinksPart | null,
  flags: CheckedLinkFlags,
  servers: number,
  problems: Problem[],
): readonly PlannedLink[] {
  for (const [pair, { where }] of part?.pairs ?? []) {
    if (pair.split('-').every((id) => Number(id) <= servers)) continue
    const mend = 'Delete the line, or use more servers.'
    problems.push({ code: 'BadConfigValue', where, what: `the ensemble has only ${servers} servers`, mend })
  }
  if (flags.names.length > 0 && servers === 1) {
    const mend = 'Remove the flag, or use a cluster profile with more servers.'
    problems.push({ code: 'UsageConflict', where: flags.names.join(', '), what: 'one server has no links', mend })
  }
  const links: PlannedLink[] = []
  const jitterMs = flags.jitterMs ?? part?.jitterMs ?? 0
  const lossPercent = flags.lossPercent ?? part?.lossPercent ?? 0
  for (let a = 1; a <= servers; a++) {
    for (let b = a + 1; b <= servers; b++) {
      const delayMs = flags.delayMs ?? part?.pairs.get(`${a}-${b}`)?.delayMs ?? part?.delayMs ?? 0
      if (delayMs > 0 || jitterMs > 0 || lossPercent > 0) links.push({ a, b, delayMs, jitterMs, lossPercent })
    }
  }
  return links
}

function parseDelayMs(text: string, where: string): number {
  return parseDurationMs(text, { where, min: 0, max: DELAY_MAX_MS })
}

function parseLossPercent(text: string, { where }: QuantityRange): number {
  return parsePercent(text, { where, min: 0, max: LOSS_MAX_PERCENT })
}
