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

export function originOf({ typedOrigins }: Origins, path: OriginPath): Origin {
  return typedOrigins[path]
}

export function settingOrigin({ typedOrigin }: PlannedSetting): Origin {
  return typedOrigin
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
