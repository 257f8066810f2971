import type { MemberId } from './identity';
import type { Configuration } from './configuration';

export type VoteResult = 'won' | 'lost' | 'pending';

/**
 * The result for an empty voter set. An empty set must never limit the commit index, because the outgoing half is
 * empty outside a joint configuration.
 */
const unlimitedIndex = Number.MAX_SAFE_INTEGER;

export function majorityOf(size: number): number {
  return Math.floor(size / 2) + 1;
}

/** The highest index that a majority of `voters` has acknowledged. */
export function majorityIndex(voters: readonly MemberId[], acked: (member: MemberId) => number): number {
  if (voters.length === 0) return unlimitedIndex;
  const indexes = voters.map(acked).sort((a, b) => a - b);
  return indexes[voters.length - majorityOf(voters.length)]!;
}

/** Tallies votes. Voters that have not responded may still go either way, and votes from non-voters are ignored. */
export function majorityVote(voters: readonly MemberId[], votes: ReadonlyMap<MemberId, boolean>): VoteResult {
  if (voters.length === 0) return 'won';
  let granted = 0;
  let missing = 0;
  for (const voter of voters) {
    const vote = votes.get(voter);
    if (vote === undefined) missing++;
    else if (vote) granted++;
  }
  const needed = majorityOf(voters.length);
  if (granted >= needed) return 'won';
  return granted + missing >= needed ? 'pending' : 'lost';
}

type JointVoters = Pick<Configuration, 'voters' | 'outgoing'>;

/** In a joint configuration, agreement requires a separate majority of each half (Raft 6). */
export function jointIndex(config: JointVoters, acked: (member: MemberId) => number): number {
  return Math.min(majorityIndex(config.voters, acked), majorityIndex(config.outgoing, acked));
}

export function jointVote(config: JointVoters, votes: ReadonlyMap<MemberId, boolean>): VoteResult {
  const incoming = majorityVote(config.voters, votes);
  const outgoing = majorityVote(config.outgoing, votes);
  if (incoming === outgoing) return incoming;
  return incoming === 'lost' || outgoing === 'lost' ? 'lost' : 'pending';
}
