import type { Configuration, MemberId, Message } from '@config-guardian/raft';
import type { MemberView } from './member-view';
import { require } from './violation';

/**
 * Checks that a member sends votes and acknowledgements only after the state behind them is on disk (Raft thesis, 3.8).
 */
export class MessageChecker {
  /** The candidate each member voted for, by term. Includes only votes that were on disk when sent. */
  private readonly votes = new Map<number, Map<MemberId, MemberId>>();

  constructor(private readonly views: ReadonlyMap<MemberId, MemberView>) {}

  checkOutgoing(view: MemberView, message: Message): void {
    switch (message.type) {
      case 'vote':
        return this.checkVoteRequest(view, message.term);
      case 'vote-response':
        return message.reject ? undefined : this.checkVote(view, message.to, message.term);
      case 'append-response':
        return message.reject || message.index === 0 ? undefined : this.checkAcknowledgement(view, message.to, message);
      default:
        return;
    }
  }

  /**
   * A leader's votes, including its own, must be on the disks of a majority of both the incoming and the outgoing
   * voters.
   */
  elected(view: MemberView): void {
    const { durable, id, term } = view;
    require(durable.term === term && durable.vote === id, 'Promised Is Durable', () =>
      `${id} leads term ${term}, but its disk has a vote for ${durable.vote} in term ${durable.term}`);
    this.recordVote(term, id, id);
    const termVotes = this.votes.get(term)!;
    const { voters, outgoing }: Configuration = view.configuration;
    for (const group of [voters, outgoing]) {
      const granted = group.filter((voter) => termVotes.get(voter) === id);
      require(group.length === 0 || granted.length > group.length / 2, 'Election Safety', () =>
        `${id} leads term ${term} with the votes of ${granted.join(' ') || 'nobody'} among ${group.join(' ')}`);
    }
  }

  private checkVoteRequest({ durable, id }: MemberView, term: number): void {
    require(durable.term >= term, 'Promised Is Durable', () =>
      `${id} requests votes in term ${term}, but its disk has term ${durable.term}`);
  }

  private checkVote({ durable, id }: MemberView, candidate: MemberId, term: number): void {
    require(durable.term > term || (durable.term === term && durable.vote === candidate), 'Promised Is Durable', () =>
      `${id} votes for ${candidate} in term ${term}, but its disk has a vote for ${durable.vote} in term ${durable.term}`);
    this.recordVote(term, id, candidate);
  }

  private recordVote(term: number, voter: MemberId, candidate: MemberId): void {
    let termVotes = this.votes.get(term);
    if (termVotes === undefined) this.votes.set(term, (termVotes = new Map()));
    const other = termVotes.get(voter) ?? candidate;
    require(other === candidate, 'One Vote Per Term', () =>
      `${voter} votes for ${other} and ${candidate} in term ${term}`);
    termVotes.set(voter, candidate);
  }

  private checkAcknowledgement(
    { durable, id }: MemberView,
    to: MemberId,
    { term, index }: { term: number; index: number },
  ): void {
    require(durable.term >= term, 'Promised Is Durable', () =>
      `${id} responds in term ${term}, but its disk has term ${durable.term}`);
    const leader = this.views.get(to);
    if (durable.term > term || leader?.role !== 'leader' || leader.term !== term) return;
    if (index <= Math.max(leader.log.base, durable.log.base)) return;
    const [leaderTerm, localTerm] = [leader.log.termAt(index), durable.log.termAt(index)];
    require(localTerm !== undefined && localTerm === leaderTerm, 'Promised Is Durable', () =>
      `${id} acknowledges ${index} (term ${leaderTerm}) to ${to}, but its disk has term ${localTerm} there and ends at ` +
      `${durable.log.lastIndex}`);
  }
}
