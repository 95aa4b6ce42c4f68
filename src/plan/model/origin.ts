/** Where a value of a plan came from. A plan has each origin as a value for the code, and as its text for people. */
import type { OriginPath, RunPlan, PlannedSetting, Origin } from './plan.ts'

type Origins = Pick<RunPlan, 'origins' | 'typedOrigins'>

export const BY_DEFAULT: Origin = { kind: 'default' }

/** A saved plan can name a line of zktune.ini without its flag. */
export const UNKNOWN_FLAG = ''

export function byFlag(flag: string): Origin {
  return { kind: 'flag', flag }
}

export function byAll(parts: readonly Origin[]): Origin {
  return parts.length > 1 ? { kind: 'several', parts } : (parts[0] ?? BY_DEFAULT)
}

export function originParts(origin: Origin): readonly Origin[] {
  return origin.kind === 'several' ? origin.parts : [origin]
}

export function isByFlag(origin: Origin, ...flags: readonly string[]): boolean {
  return originParts(origin).some((part) => part.kind === 'flag' && flags.includes(part.flag))
}

export function originText(origin: Origin): string {
  switch (origin.kind) {
    case 'default':
      return 'default'
    case 'profile':
      return `profile ${origin.name}`
    case 'flag':
      return origin.setIn ?? origin.flag
    case 'file':
      return origin.file
    case 'line':
      return origin.property === undefined ? origin.where : `-D${origin.property} in ${origin.where}`
    case 'usual':
      return `usual value; unknown in ${origin.file}`
    case 'step':
      return origin.name
    case 'several':
      return origin.parts.map(originText).join(', ')
  }
}

export function originOf(plan: Origins & Partial<Pick<RunPlan, 'profiles'>>, path: OriginPath): Origin {
  const typed = plan.typedOrigins?.[path]
  if (typed !== undefined) return typed
  const text = plan.origins[path]
  const file: Origin = { kind: 'file', file: text }
  // The name of a file can read like any other origin.
  return text === plan.profiles?.cluster ? file : savedOrigin(text, () => file)
}

export function settingOrigin({ origin, typedOrigin }: PlannedSetting): Origin {
  return typedOrigin ?? savedOrigin(origin, (name) => ({ kind: 'step', name }))
}

/** Both fields of a plan for these origins. */
export function plannedOrigins(typedOrigins: Readonly<Record<OriginPath, Origin>>): Origins {
  const texts = Object.entries(typedOrigins).map(([path, origin]) => [path, originText(origin)])
  return { origins: Object.fromEntries(texts) as RunPlan['origins'], typedOrigins }
}

export function withOriginsMapped(plan: RunPlan, map: (origin: Origin, path: OriginPath) => Origin): RunPlan {
  const paths = Object.keys(plan.origins) as OriginPath[]
  const mapped = paths.map((path) => [path, map(originOf(plan, path), path)])
  return { ...plan, ...plannedOrigins(Object.fromEntries(mapped) as Record<OriginPath, Origin>) }
}

export function withOrigins(plan: RunPlan, changed: Partial<Record<OriginPath, Origin>>): RunPlan {
  return withOriginsMapped(plan, (origin, path) => changed[path] ?? origin)
}

/** Plans that release 0.1.0 saved have only the texts. This reads the texts of that release, whatever `originText` writes. */
function savedOrigin(text: string, otherwise: (text: string) => Origin): Origin {
  if (text === 'default') return BY_DEFAULT
  const parts = text.split(/, (?=--|ZKTUNE_)/)
  if (parts.length > 1) return byAll(parts.map((part) => savedOrigin(part, otherwise)))
  if (text.startsWith('--')) return byFlag(text)
  const variable = /^ZKTUNE_([A-Z_]+)$/.exec(text)?.[1]
  if (variable !== undefined)
    return { kind: 'flag', flag: `--${variable.toLowerCase().replaceAll('_', '-')}`, setIn: text }
  if (/zktune\.ini(:\d+)?$/.test(text)) return { kind: 'flag', flag: UNKNOWN_FLAG, setIn: text }
  const name = /^profile ([^/\\]+)$/.exec(text)?.[1]
  if (name !== undefined) return { kind: 'profile', name }
  const [, property, where, file] = /^(?:-D(\S+) in )?((.+):\d+)$/.exec(text) ?? []
  if (where === undefined || file === undefined) return otherwise(text)
  return { kind: 'line', file, where, ...(property === undefined ? {} : { property }) }
}
