/** The heap, and the memory of the container or machine. */
import { MIB } from '../../base/kernel/units.ts'
import { counted, grouped, sizeText } from '../../base/text/numbers.ts'
import { hasLongPauses } from '../../config/production/latency/observed-latency.ts'
import type { Facts } from '../../config/production/production.ts'
import { HEAP_DEFAULT_MIB } from '../../plan/model/jvm-options.ts'
import {
  ASSUMED_ZNODE_DATA_BYTES,
  clientsPerServer,
  liveHeapPerServer,
  treeIn,
  watchesPerServer,
  znodesWithin,
} from '../../advice/sizing/demand.ts'
import {
  fitsMemory,
  HEAP_PER_LIVE,
  heapFor,
  heapWithin,
  isFarTooLarge,
  isHeapFarTooLarge,
  isHeapTooSmall,
  memoryFor,
  memoryNeed,
  WORKING_BYTES,
} from '../../advice/sizing/memory.ts'
import { withValues, type Provision } from '../../advice/sizing/provision.ts'
import { changeTo, CLIENT_FACTS, offerOf, periodsOf, TREE_FACTS } from './advice.ts'
import type { Advice, AdviceInput, SizeChange } from './advice.ts'
import { sizeValue } from './size-text.ts'

const HEAP = 'jvm.heapMiB'
const MEMORY = 'container.memoryMiB'
export const MORE_MEMORY = 'more-memory'
const CAPPED_STEP_MIB = 32
const FILLS_HEAP = 'A JVM fills any heap with garbage, so its memory follows -Xmx and not the data.'

export function heapAdvice(input: AdviceInput): Advice {
  const { production, provision } = input
  const today = provision.values[HEAP]
  const restsOn = periodsOf(production, [...TREE_FACTS, ...CLIENT_FACTS, 'watches', 'liveHeapBytes'])
  const live = liveHeapPerServer(production, provision)
  if (live === null) {
    const why = `The size of the data is unknown.${capacityText(input)}`
    return { size: { key: HEAP, today, calculated: null, verdict: 'unknown', why, restsOn } }
  }
  // The size of pointers, and with it the live heap, depends on the heap.
  const liveAt = (heapMiB: number): number =>
    liveHeapPerServer(production, withValues(provision, { [HEAP]: heapMiB })) ?? 0
  const wantedLive = liveAt(heapFor(liveAt(0)) / MIB)
  const calculated = heapFor(wantedLive) / MIB
  const isTreeKnown = treeIn(production) !== null || production.liveHeapBytes !== undefined
  const size = {
    key: HEAP,
    today,
    calculated,
    isLowerBound: !isTreeKnown,
    why: liveHeapText(input, wantedLive),
    restsOn,
  } as const
  if (isHeapTooSmall((today ?? HEAP_DEFAULT_MIB) * MIB, live) && calculated > (today ?? 0))
    return largerHeap(input, { ...size, verdict: today === null ? 'unknown' : 'too-small' }, wantedLive)
  if (today === null) return { size: { ...size, verdict: 'unknown', why: `${size.why} ${FILLS_HEAP}` } }
  if (!isTreeKnown) return { size: { ...size, verdict: 'unknown', why: `${size.why}${capacityText(input)}` } }
  const memoryMiB = provision.values[MEMORY]
  const isAboveMemory = memoryMiB !== null && provision.heapShare === null && !fitsMemory(today, memoryMiB)
  if (!isHeapFarTooLarge(today * MIB, calculated * MIB) && !(isAboveMemory && calculated < today))
    return { size: { ...size, verdict: 'enough' } }
  if (!isAboveMemory && production.latency?.pauses.some(hasLongPauses) === true) {
    const why = `${size.why} The heap is left unchanged, because the GC log has long pauses, and a smaller heap is collected more often.`
    return { size: { ...size, verdict: 'enough', why } }
  }
  const changes = [...heapChange(input, calculated), ...memoryChange(input, calculated)]
  const gain = `Each server needs ${sizeText(memoryFor(calculated * MIB))} of memory instead of ${sizeText(memoryFor(today * MIB))}.`
  const question = `Does the heap in use after a full collection stay below ${sizeText((calculated * MIB) / 2)}, also at your peaks and with the growth that you expect?`
  return {
    size: { ...size, verdict: 'larger-than-needed', why: `${size.why} ${FILLS_HEAP}` },
    offer: offerOf('smaller-heap', changes, gain, question),
  }
}

/** How much data the heap, or the largest heap for the memory, is enough for; empty if both are unknown. */
function capacityText({ provision }: AdviceInput): string {
  const heapMiB = provision.values[HEAP]
  const memoryMiB = provision.values[MEMORY]
  if (heapMiB === null && memoryMiB === null) return ''
  const heapBytes = heapMiB === null ? heapWithin((memoryMiB ?? 0) * MIB) : heapMiB * MIB
  const subject = heapMiB === null ? `The memory allows a heap of ${sizeText(heapBytes)}, which` : 'This heap'
  const znodes = roughly(znodesWithin(heapBytes, provision))
  return ` ${subject} holds ${znodes} znodes of ${sizeText(ASSUMED_ZNODE_DATA_BYTES)}, without watches.`
}

function roughly(count: number): string {
  return `about ${grouped(Number(count.toPrecision(2)))}`
}

function largerHeap(input: AdviceInput, size: Advice['size'] & { readonly calculated: number }, live: number): Advice {
  const { values, isMemoryLimit } = input.provision
  const machineMiB = isMemoryLimit ? null : values[MEMORY]
  if (machineMiB === null || fitsMemory(size.calculated, machineMiB)) {
    const [change = shareChange(input, size.calculated)] = heapChange(input, size.calculated)
    return { size, change }
  }
  const mostMiB = Math.floor(heapWithin(machineMiB * MIB) / MIB / CAPPED_STEP_MIB) * CAPPED_STEP_MIB
  if (!isHeapTooSmall(mostMiB * MIB, live)) {
    const why = `${size.why} The memory allows less than these ${sizeText(size.calculated * MIB)}, so there is little headroom for growth.`
    return { size: { ...size, calculated: mostMiB, why }, change: changeTo(input, HEAP, mostMiB) }
  }
  const neededBytes = memoryFor(size.calculated * MIB)
  const changes = [changeTo(input, HEAP, size.calculated), changeTo(input, MEMORY, neededBytes / MIB)]
  const gain = `This much data needs a heap of ${sizeValue(HEAP, size.calculated)}, which does not fit into ${sizeValue(MEMORY, machineMiB)} of memory.`
  return {
    size,
    offer: offerOf(
      MORE_MEMORY,
      changes,
      gain,
      `Can each server get ${sizeValue(MEMORY, neededBytes / MIB)} of memory?`,
    ),
  }
}

/** True if the user sizes the heap through the limit, with -XX:MaxRAMPercentage. */
function followsLimit({ provision: { heapShare, isMemoryLimit } }: AdviceInput): boolean {
  return isMemoryLimit && heapShare !== null && heapShare >= 0.5
}

function heapChange(input: AdviceInput, heapMiB: number): readonly SizeChange[] {
  return followsLimit(input) ? [] : [changeTo(input, HEAP, heapMiB)]
}

function shareChange(input: AdviceInput, heapMiB: number): SizeChange {
  const limitMiB = Math.max(memoryFor(heapMiB * MIB) / MIB, Math.ceil(heapMiB / (input.provision.heapShare ?? 1)))
  return changeTo(input, MEMORY, limitMiB)
}

function memoryChange(input: AdviceInput, heapMiB: number): readonly SizeChange[] {
  if (followsLimit(input)) return [shareChange(input, heapMiB)]
  const { values, isMemoryLimit } = input.provision
  const limitMiB = memoryFor(heapMiB * MIB) / MIB
  return isMemoryLimit && values[MEMORY] !== limitMiB ? [changeTo(input, MEMORY, limitMiB)] : []
}

function treeText(production: Facts, { znodes, dataBytes }: NonNullable<ReturnType<typeof treeIn>>): string {
  const count = production.znodes === undefined ? `${roughly(znodes)} znodes` : counted(znodes, 'znode')
  return `${count} with ${production.dataBytes === undefined ? 'about ' : ''}${sizeText(dataBytes)}`
}

function liveHeapText({ production, provision }: AdviceInput, live: number): string {
  const tree = treeIn(production)
  const watches = watchesPerServer(production, provision)
  const clients = clientsPerServer(production, provision)
  const parts = [
    ...(tree === null ? [] : [treeText(production, tree)]),
    ...(watches === null ? [] : [`${grouped(watches)} ${watches === 1 ? 'watch' : 'watches'}`]),
    ...(clients === null ? [] : [counted(clients, 'client')]),
    ...(production.liveHeapBytes === undefined ? [] : [`measured: ${sizeText(production.liveHeapBytes.value)}`]),
  ]
  return `The live heap is ${sizeText(live)} (${parts.join('; ')}). The heap is ${HEAP_PER_LIVE} times that plus ${sizeText(WORKING_BYTES)}, rounded up.`
}

export function neededMemoryMiB(heapMiB: number, provision: Provision | undefined): number {
  const memoryMiB = provision?.values[MEMORY] ?? null
  return memoryNeed(heapMiB * MIB, memoryMiB === null ? null : memoryMiB * MIB) / MIB
}

/** @param heap the advice on the heap */
export function memoryAdvice(input: AdviceInput, heap: Advice): Advice {
  const { provision } = input
  const today = input.today.values[MEMORY]
  const memoryMiB = provision.values[MEMORY]
  const heapMiB = provision.values[HEAP] ?? heap.size.calculated
  const { restsOn } = heap.size
  if (heapMiB === null)
    return { size: { key: MEMORY, today, calculated: null, verdict: 'unknown', why: 'The heap is unknown.', restsOn } }
  const calculated = neededMemoryMiB(heapMiB, provision)
  const why = `Beside a heap of ${sizeText(heapMiB * MIB)}, the JVM needs memory for its collector, classes, threads and buffers.`
  const isLowerBound = provision.values[HEAP] === null && heap.size.isLowerBound === true
  const size = { key: MEMORY, today, calculated, isLowerBound, why, restsOn } as const
  if (today === null || memoryMiB === null) return { size: { ...size, verdict: 'unknown' } }
  if (memoryMiB !== today) return { size: { ...size, verdict: memoryMiB > today ? 'too-small' : 'larger-than-needed' } }
  if (heap.offer?.name === MORE_MEMORY)
    return { size: { ...size, calculated: null, verdict: 'too-small', why: heap.offer.gain } }
  if (provision.heapShare === null && !fitsMemory(heapMiB, memoryMiB)) {
    const tooSmall = { ...size, verdict: 'too-small' } as const
    if (provision.isMemoryLimit) return { size: tooSmall, change: changeTo(input, MEMORY, calculated) }
    if (heap.offer !== undefined && provision.values[HEAP] === heap.size.today) return { size: tooSmall }
    const gain = 'The server does not swap, and the kernel does not kill it, when the JVM has filled its heap.'
    const question = `Can each server get ${sizeValue(MEMORY, calculated)} of memory?`
    return { size: tooSmall, offer: offerOf(MORE_MEMORY, [changeTo(input, MEMORY, calculated)], gain, question) }
  }
  // The memory of a heap that zktune has not seen may be larger.
  if (provision.values[HEAP] === null) return { size: { ...size, verdict: 'unknown' } }
  // A heap that takes a very large share of the memory leaves the JVM less than the calculation allows for.
  if (memoryMiB < calculated) return { size: { ...size, verdict: 'unknown' } }
  const canShrink = provision.isMemoryLimit && provision.heapShare === null && heap.size.verdict !== 'unknown'
  if (!canShrink || heap.offer !== undefined || !isFarTooLarge(memoryMiB, calculated))
    return { size: { ...size, verdict: 'enough' } }
  const gain = `Each server reserves ${sizeText((memoryMiB - calculated) * MIB)} less.`
  const question = `Does the server run alone in its container, and stay below ${sizeText(calculated * MIB)} of resident memory at your peaks?`
  const offer = offerOf('smaller-memory-limit', [changeTo(input, MEMORY, calculated)], gain, question)
  return { size: { ...size, verdict: 'larger-than-needed' }, offer }
}
