import { expect, test } from 'vitest'
import {
  acceptedChanges,
  acceptedLosses,
  acceptedNames,
  checkAccepted,
  mustBeOffer,
  type Offer,
} from '../../../src/config/deployment/offer.ts'
import { markdownText } from '../../../src/report/document/markdown.ts'
import { offerSections } from '../../../src/report/recommend/page/changes.ts'
import { offerParts, proposalOf } from '../../../src/tools/recommend/decision/proposal.ts'
import { recommendationWith } from '../../report/recommend/recommendation-example.ts'

function offer(name: string, key: string): Offer {
  const changes = [{ key, from: '8', to: '2' }]
  return { name, changes, gain: 'Less.', basis: 'calculated', question: 'Sure?', losses: [key], isAccepted: false }
}

const OFFERS = [offer('smaller-heap', 'jvm.heapMiB'), offer('faster-failover', 'syncLimit')]

test.each([
  ['jvm.heapMiB', 8192, 1024, true],
  ['jvm.heapMiB', 128, 1024, false],
  ['maxClientCnxns', 0, 5000, true],
  ['maxClientCnxns', 60, 0, false],
  ['snapCount', 100_000, 10_000, false],
])('%s from %i to %i must be an offer: %s', (key, from, to, expected) => {
  expect(mustBeOffer(key, from, to)).toBe(expected)
})

test('only an accepted offer has changes and losses, and only an open one is shown', () => {
  const names = acceptedNames([' Smaller-Heap, '])
  const offers = OFFERS.map((offer) => (names.includes(offer.name) ? { ...offer, isAccepted: true } : offer))
  expect(acceptedChanges(offers)).toEqual([{ key: 'jvm.heapMiB', from: '8', to: '2' }])
  expect(acceptedLosses(offers)).toEqual(['jvm.heapMiB'])
  const proposals = offers.map(
    (each) =>
      ({
        ...proposalOf(offerParts(each, 'known'), null),
        position: 'your-choice' as const,
        failure: null,
        decision: each.isAccepted ? 'applied' : 'offered',
      }) as const,
  )
  const text = markdownText(offerSections({ ...recommendationWith(), proposals }, (name) => `again --accept ${name}`))
  expect(text).toContain('again --accept faster-failover')
  expect(text).not.toContain('smaller-heap')
})

test('refuses a name that is no offer, and lists the offers', () => {
  expect(() => checkAccepted(OFFERS, ['heap'])).toThrow(/no optional change "heap".*smaller-heap, faster-failover/s)
})
