/** Events that break into a measurement, and the one rule for them. */
import { durationText } from './duration-text.ts'
import { type ErrorFacts, ZktuneError } from './errors.ts'

export type DisturbingEvent =
  | { readonly kind: 'signal'; readonly signal: string }
  /** `aborted`: by a program that uses the package. `resume`: a search continues from its journal. */
  | { readonly kind: 'closed-terminal' | 'closed-pipe' | 'ended-parent' | 'aborted' | 'resume' }
  | { readonly kind: 'suspension'; readonly durationMs: number }
  | { readonly kind: 'killed-server'; readonly server: number; readonly signal: string }
  | { readonly kind: 'killed-generator'; readonly signal: string }
  /** By its own fault, so it is the only event that counts against a configuration. */
  | { readonly kind: 'crashed-server'; readonly server: number; readonly exit: string }
  | { readonly kind: 'full-disk'; readonly folder: string }

export interface Disturbance {
  readonly event: DisturbingEvent
  /** When zktune dealt with it: ISO 8601, UTC. */
  readonly at: string
  /**
   * - `repeated`: the run, pair or round was measured again, so no result includes the event
   * - `ended`: the result has the measurements until then
   * - `continued`: the results of `bench` include the event
   */
  readonly effect: 'repeated' | 'ended' | 'continued'
}

/** A measurement has ended for a reason that says nothing about its configuration. */
export class Disturbed extends ZktuneError {
  readonly event: DisturbingEvent

  constructor(event: DisturbingEvent, facts: Partial<ErrorFacts> = {}) {
    const failure = event.kind === 'full-disk' ? 'DiskFailed' : 'ServerFailed'
    super(KINDS[event.kind].nature === 'request' ? 'Interrupted' : failure, {
      where: 'zktune',
      what: eventText(event),
      mend: eventFix(event),
      ...facts,
    })
    this.event = event
  }
}

const AGAIN = 'Run the command again.'
const KILLER = 'Find the program that ends the processes, then run the command again.'

/** After a `passing` event, the measurement can be repeated. A `request` to stop and a `lasting` event end the command. */
const KINDS: Readonly<Record<DisturbingEvent['kind'], { nature: 'request' | 'passing' | 'lasting'; fix: string }>> = {
  signal: { nature: 'request', fix: AGAIN },
  'closed-terminal': { nature: 'request', fix: 'Run the command again with nohup.' },
  'closed-pipe': { nature: 'request', fix: AGAIN },
  'ended-parent': { nature: 'request', fix: AGAIN },
  aborted: { nature: 'request', fix: AGAIN },
  resume: { nature: 'passing', fix: AGAIN },
  suspension: { nature: 'passing', fix: 'Run the command again, and keep the machine awake.' },
  'killed-server': { nature: 'passing', fix: KILLER },
  'killed-generator': { nature: 'passing', fix: KILLER },
  'crashed-server': { nature: 'lasting', fix: 'Read its log in the saved run.' },
  'full-disk': { nature: 'lasting', fix: 'Free space on this disk, or use --data-dir for a folder on another disk.' },
}

export function isPassing({ kind }: DisturbingEvent): boolean {
  return KINDS[kind].nature === 'passing'
}

/** Whether the command has ended early although nobody asked for it. */
export function endedByFailure(disturbances: readonly Disturbance[] = []): boolean {
  return disturbances.some(({ event, effect }) => effect === 'ended' && KINDS[event.kind].nature !== 'request')
}

function eventFix({ kind }: DisturbingEvent): string {
  return KINDS[kind].fix
}

/** A clause. */
export function eventText(event: DisturbingEvent): string {
  switch (event.kind) {
    case 'signal':
      return `zktune received ${event.signal}`
    case 'closed-terminal':
      return 'the terminal was closed'
    case 'closed-pipe':
      return 'the output pipe is closed'
    case 'ended-parent':
      return 'npm, the parent process, has ended'
    case 'aborted':
      return 'the calling program stopped the run'
    case 'resume':
      return 'the search was resumed after an interruption'
    case 'suspension':
      return `the run was suspended for ${durationText(event.durationMs, 2)}`
    case 'killed-server':
      return `server ${event.server} was ended from outside (${event.signal})`
    case 'killed-generator':
      return `a load generator was ended from outside (${event.signal})`
    case 'crashed-server':
      return `server ${event.server} crashed (${event.exit})`
    case 'full-disk':
      return `the disk is full (${event.folder})`
  }
}

/** The warning of a partial result. @param covered `the completed pairs` @param fix after a request to stop; null: never any */
export function endWarning(
  disturbances: readonly Disturbance[] | undefined,
  covered: string,
  fix?: string | null,
): string {
  const event = disturbances?.find(({ effect }) => effect === 'ended')?.event
  const mend = fix === null || event === undefined || eventFix(event) === AGAIN ? fix : eventFix(event)
  const cause = event === undefined ? '' : `, because ${eventText(event)}`
  return `interrupted; the results cover ${covered}${cause}.${!mend ? '' : ` Fix: ${mend}`}`
}

/** The warnings for events that did not end the command. @param unit the part that is repeated: `pair` */
export function disturbanceWarnings(disturbances: readonly Disturbance[] | undefined, unit: string): readonly string[] {
  return (['continued', 'repeated'] as const).flatMap((effect) => {
    const events = (disturbances ?? []).flatMap((each) => (each.effect === effect ? each.event : []))
    const [first] = events
    if (first === undefined) return []
    const kinds = new Map(events.map((event) => [event.kind, eventText(event)]))
    const what =
      [...kinds.values()].join(', and ') + (events.length > kinds.size ? ` (${events.length} events in all)` : '')
    if (kinds.has('resume'))
      return `${what}. Both trials of each pair ran without a break, but the speed of the machine may have changed.`
    if (effect === 'repeated') return `${what}; the unfinished ${unit} was measured again.`
    return `${what}, so the results are disturbed. Fix: ${eventFix(first)}`
  })
}
