/** Compares the zoo.cfg and the JVM options in each pod with the manifest. */
import { findKnob } from '../../config/catalogue/catalogue.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { isSame } from '../../advice/explain/drift.ts'
import { RELEASE_DEFAULT } from '../../advice/lint/lint.ts'
import { isMemberKey } from '../../config/zoocfg/members.ts'

const HEAP = 'the heap'
const COLLECTOR = 'the collector'
/** These can differ between the pods of one manifest, or move to the dynamic file. */
const OWN_KEYS = /lientPort|^dynamicConfigFile$|^peerType$/
/** The start scripts of images add these, depending on their build. */
const IMAGE_KEYS = ['electionPortBindRetry', 'tcpKeepAlive', 'clientTcpKeepAlive']

export interface PodDifference {
  readonly key: string
  readonly running: string
  /** Null: the manifest does not tell it. */
  readonly written: string | null
}

/** @param manifest its servers; the pod is compared with the one that fits best */
export function podDifferences(pod: DeployedServer, manifest: readonly DeployedServer[]): readonly PodDifference[] {
  const all = manifest.map((server) => {
    const release = server.release ?? RELEASE_DEFAULT
    return differences(new ServerView(pod, release), new ServerView(server, release))
  })
  return all.sort((one, other) => one.length - other.length)[0] ?? []
}

function differences(pod: ServerView, manifest: ServerView): readonly PodDifference[] {
  const keys = [pod, manifest].flatMap(({ lines, optionKeys }) => [...lines.map(({ key }) => key), ...optionKeys])
  return [HEAP, COLLECTOR, ...new Set(keys.filter(isComparable))].flatMap((key) => {
    const running = valueOf(pod, key)
    const written = valueOf(manifest, key)
    if (running === null || isSame(key, running, written) || isLeftToImage(key, manifest)) return []
    // The sizes need only the numbers. An unknown text must not cost the edits of the manifest.
    return written === null && !/^\d+( MiB)?$/.test(running) ? [] : { key, running, written }
  })
}

function isLeftToImage(key: string, { lines, files }: ServerView): boolean {
  const variables = files.environment?.reveal().variables ?? []
  const isWritten = lines.some((line) => line.key === key) || variables.some(({ value }) => value.includes(key))
  return IMAGE_KEYS.includes(key) && !isWritten
}

function isComparable(key: string): boolean {
  const knob = findKnob(key)
  return knob !== null && knob.isSecret !== true && !isMemberKey(key) && !OWN_KEYS.test(key)
}

/** @returns null if it is unknown */
function valueOf(view: ServerView, key: string): string | null {
  const { heap, collector } = view.jvm ?? {}
  if (key === HEAP) {
    if (heap?.kind === 'share') return `${heap.percent} % of the memory`
    return heap?.kind === 'known' ? `${Math.round(heap.bytes / 2 ** 20)} MiB` : null
  }
  if (key === COLLECTOR) {
    if (collector === undefined || collector.kind === 'unknown') return null
    return collector.kind === 'known' ? collector.name : 'not set'
  }
  if (view.setting(key).kind === 'unknown') return null
  return view.written(key)?.replaceAll(' ', '') ?? String(view.defaultOf(key) ?? 'not set')
}
