import type { Prng } from '../../base/kernel/prng.ts'

/**
 * A ballot: a round and the proposer's id, ordered as one number. Two proposers never use the same ballot. Paxos Made
 * Simple, §2.2 ("proposal number").
 */
export type Ballot = number & { readonly brand: 'ballot' }

/** The id of a server in the ensemble: 1 to 255. */
export type ReplicaId = number

const PROPOSERS = 256

/**
 * A round is the number of an election followed by 16 random bits. A leader that was restored from an old copy of its
 * disk may repeat the number of an election that it has forgotten. With the same ballot, other replicas would take the
 * logs of both elections for one. Rounds below this value are those of earlier releases, which had no random bits.
 */
const ROUNDS_PER_ELECTION = 2 ** 16

/** Lower than every real ballot; means "none yet". */
export const NO_BALLOT = 0 as Ballot

export function ballotOf(round: number, proposer: ReplicaId): Ballot {
  return (round * PROPOSERS + proposer) as Ballot
}

export function roundOf(ballot: Ballot): number {
  return Math.floor(ballot / PROPOSERS)
}

/** @returns a round above `round`, which another run of the same election would not choose */
export function roundAfter(round: number, prng: Prng): number {
  return (electionOf(round) + 1) * ROUNDS_PER_ELECTION + prng.below(ROUNDS_PER_ELECTION)
}

export function proposerOf(ballot: Ballot): ReplicaId {
  return ballot % PROPOSERS
}

/** Text for logs and messages: `7.3` is the ballot of replica 3 in election 7. */
export function ballotText(ballot: Ballot): string {
  return `${electionOf(roundOf(ballot))}.${proposerOf(ballot)}`
}

function electionOf(round: number): number {
  return round < ROUNDS_PER_ELECTION ? round : Math.floor(round / ROUNDS_PER_ELECTION)
}
