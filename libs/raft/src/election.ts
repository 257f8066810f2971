import { appendAsLeader } from './commit';
import { votersOf } from './configuration';
import { maxTermOrIndex } from './entry';
import { invariant } from './errors';
import type { VoteMessage, VoteResponse } from './messages';
import { jointVote } from './quorum';
import type { RaftState } from './raft-state';

/**
 * `pre-vote` checks whether an election could be won (thesis 9.6). `vote` is the real election. `transfer` is an
 * election that the leader requested, so it needs no pre-vote and disrupts no one.
 */
export type CampaignKind = 'pre-vote' | 'vote' | 'transfer';

/** Learners, members that were removed, and members still installing a snapshot do not campaign. */
export function promotable(raft: RaftState): boolean {
  return raft.log.unstable.snapshot === null && raft.history.mayVoteFrom(raft.log.committed, raft.id);
}

export function campaign(raft: RaftState, kind: CampaignKind): void {
  if (raft.role === 'leader' || !promotable(raft)) return;
  invariant(raft.term < maxTermOrIndex, `the term cannot be increased beyond ${raft.term}`);
  if (kind === 'pre-vote') raft.becomePreCandidate();
  else raft.becomeCandidate();
  requestVotes(raft, kind);
}

function requestVotes(raft: RaftState, kind: CampaignKind): void {
  const isPreVote = kind === 'pre-vote';
  const term = isPreVote ? raft.term + 1 : raft.term;
  const lastIndex = raft.log.lastIndex();
  const lastTerm = raft.log.lastTerm();
  // A member's own vote is handled like any other response: it counts once it is durable, and only if the member is a
  // voter.
  raft.sendWhenDurable({
    type: isPreVote ? 'pre-vote-response' : 'vote-response',
    from: raft.id,
    to: raft.id,
    term,
    reject: false,
  });
  for (const to of votersOf(raft.configuration)) {
    if (to === raft.id) continue;
    const type = isPreVote ? 'pre-vote' : 'vote';
    const request = { type, from: raft.id, to, term, lastIndex, lastTerm, transfer: kind === 'transfer' } as const;
    // A vote request states the candidate's term and last log position. If it were sent before those are durable, a
    // crash could bring this member back in the same term with a shorter log, and votes for the first request would
    // elect it.
    if (isPreVote) raft.send(request);
    else raft.sendWhenDurable(request);
  }
}

/** Handles a vote or pre-vote request for the current term, or a pre-vote request for a later one. */
export function onVoteRequest(raft: RaftState, message: VoteMessage): void {
  const isPreVote = message.type === 'pre-vote';
  const canVote = raft.vote === message.from || (raft.vote === null && raft.leader === null);
  const granted =
    (canVote || (isPreVote && message.term > raft.term)) && raft.log.isUpToDate(message.lastIndex, message.lastTerm);
  if (granted && !isPreVote) {
    raft.vote = message.from;
    raft.resetElectionTimer(raft.settings.electionTicks);
  }
  // Members vote regardless of their own configuration, because a learner may have been promoted without knowing it
  // yet.
  raft.sendWhenDurable({
    type: isPreVote ? 'pre-vote-response' : 'vote-response',
    from: raft.id,
    to: message.from,
    // A granted pre-vote carries the requested term. A rejection carries this member's term, so the candidate can catch
    // up.
    term: granted ? message.term : raft.term,
    reject: !granted,
  });
}

/** A member that has recently heard from a leader neither votes nor raises its term (thesis 4.2.3). */
export function inLeaderLease(raft: RaftState, message: VoteMessage): boolean {
  const { checkQuorum, electionTicks } = raft.settings;
  return !message.transfer && checkQuorum && raft.leader !== null && raft.electionElapsed < electionTicks;
}

export function onVoteResponse(raft: RaftState, message: VoteResponse): void {
  const expectedType = raft.role === 'pre-candidate' ? 'pre-vote-response' : 'vote-response';
  if (message.type !== expectedType || (raft.role !== 'pre-candidate' && raft.role !== 'candidate')) return;
  // Ignore a pre-vote granted for a term that this member has already reached.
  if (message.type === 'pre-vote-response' && !message.reject && message.term !== raft.term + 1) return;
  if (!raft.votes.has(message.from)) raft.votes.set(message.from, !message.reject);
  const result = jointVote(raft.configuration, raft.votes);
  if (result === 'lost') raft.becomeFollower(raft.term, null);
  // Wait until this member's own term and vote are durable, even if the configuration does not count its vote.
  if (result !== 'won' || !raft.votes.has(raft.id)) return;
  if (raft.role === 'pre-candidate') campaign(raft, 'vote');
  else assumeLeadership(raft);
}

function assumeLeadership(raft: RaftState): void {
  raft.becomeLeader();
  appendAsLeader(raft, [{ type: 'no-op', index: raft.noOpIndex, term: raft.term }]);
}
