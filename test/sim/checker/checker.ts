import type { WriteAheadLog } from '../../../libs/raft-node/src/wal/write-ahead-log';
import type { Configuration, Entry, MemberId, MemberStatus, Ready, Status } from '@config-guardian/raft';
import { CommittedHistory } from './committed-history';
import { DurableLog } from './durable-log';
import { EntryRegistry } from './entries';
import { MemberView } from './member-view';
import { MessageChecker } from './message-checker';
import { ReadOrder } from './read-order';
import { require } from './violation';

/** A member's initial state, as read from its storage. */
export interface BootState {
  readonly term: number;
  readonly vote: MemberId | null;
  readonly commit: number;
  readonly applied: number;
  readonly configuration: Configuration;
  readonly base: { readonly index: number; readonly term: number };
  readonly entries: readonly Entry[];
}

/** Observes every step of every member at the driver and the disk, and throws when a Raft invariant is violated. */
export class Checker {
  readonly entries = new EntryRegistry();
  readonly committed: CommittedHistory;
  readonly reads = new ReadOrder();
  readonly views = new Map<MemberId, MemberView>();
  private readonly leaders = new Map<number, MemberId>();
  private readonly messageChecker = new MessageChecker(this.views);

  constructor(initialConfiguration: Configuration) {
    this.committed = new CommittedHistory(this.entries, initialConfiguration);
  }

  get elections(): number {
    return this.leaders.size;
  }

  /** Registers a member with an empty disk. */
  newMember(id: MemberId): MemberView {
    const view = new MemberView(id, new DurableLog());
    this.views.set(id, view);
    return view;
  }

  booted(view: MemberView, bootState: BootState): void {
    view.role = 'follower';
    ({ term: view.term, vote: view.vote, commit: view.commit } = bootState);
    view.deliveredIndex = bootState.applied;
    view.applied = bootState.applied;
    view.log.restart(bootState.base);
    view.configurations = [{ index: bootState.applied, configuration: bootState.configuration }];
    for (const entry of bootState.entries) {
      if (entry.type === 'configuration' && entry.index <= bootState.applied) view.log.put(entry);
      else view.put(entry);
    }
  }

  /** Checks one Ready before the driver processes it. */
  ready(view: MemberView, ready: Ready): void {
    const { hardState, softState, snapshot, entries } = ready;
    const configurationBefore = view.configuration;
    const configurationIndexBefore = view.configurationIndex;
    const isLeader = (softState?.role ?? view.role) === 'leader';
    const wasLeader = view.role === 'leader' && isLeader && !(hardState !== null && hardState.term > view.term);
    if (hardState !== null) this.updateTerm(view, hardState.term, hardState.vote);
    if (snapshot !== null) this.checkSnapshot(view, ready, wasLeader);
    if (entries.length > 0) this.append(view, entries, wasLeader);
    if (isLeader && !wasLeader) this.elected(view);
    if (softState !== null) view.role = softState.role;
    if (hardState !== null) this.commit(view, hardState.commit, configurationBefore, configurationIndexBefore);
    const changesConfiguration = wasLeader && view.configurationIndex !== configurationIndexBefore;
    require(!changesConfiguration || view.commit >= view.termStartIndex, 'Single Pending Change', () =>
      `${view.id} changes the configuration at ${view.configurationIndex} before committing an entry in its term`);
    require(view.uncommittedChanges(this.committed.lastIndex) <= 1, 'Single Pending Change', () =>
      `${view.id} has ${view.uncommittedChanges(this.committed.lastIndex)} uncommitted configurations`);
    if (ready.committed.length > 0) this.checkDelivery(view, ready.committed);
    for (const message of ready.messages) this.messageChecker.checkOutgoing(view, message);
  }

  /** After applying entries, the state machine must match the expected state at that index. */
  applied(view: MemberView, index: number, state: number): void {
    require(index >= view.applied, 'Monotone Applied', () => `${view.id} went from ${view.applied} back to ${index}`);
    view.applied = index;
    require(state === this.committed.stateAt(index), 'State Machine Safety', () =>
      `${view.id} has diverged from the committed state at ${index}`);
  }

  private updateTerm(view: MemberView, term: number, vote: MemberId | null): void {
    require(term >= view.term, 'One Vote Per Term', () => `${view.id} went from term ${view.term} back to ${term}`);
    require(term > view.term || view.vote === null || vote === view.vote, 'One Vote Per Term', () =>
      `${view.id} voted for ${view.vote} and then for ${vote} in term ${term}`);
    view.term = term;
    view.vote = vote;
  }

  private checkSnapshot(view: MemberView, { snapshot }: Ready, wasLeader: boolean): void {
    const { index, term, configuration } = snapshot!;
    require(!wasLeader, 'Leader Append-Only', () => `leader ${view.id} replaces its log with a snapshot`);
    require(this.committed.termAt(index) === term, 'State Machine Safety', () =>
      `${view.id} installs a snapshot at (${index}, term ${term}), but the committed term is ${this.committed.termAt(index)}`);
    view.log.restart({ index, term });
    view.configurations = [{ index, configuration }];
    view.deliveredIndex = index;
  }

  private append(view: MemberView, entries: readonly Entry[], wasLeader: boolean): void {
    const first = entries[0]!.index;
    require(!wasLeader || first === view.log.lastIndex + 1, 'Leader Append-Only', () =>
      `leader ${view.id} overwrites ${first}, its log ends at ${view.log.lastIndex}`);
    require(first > view.log.base && first <= view.log.lastIndex + 1, 'Log Matching', () =>
      `${view.id} writes ${first} into a log of ${view.log.base + 1} to ${view.log.lastIndex}`);
    for (const entry of entries) {
      this.entries.record(entry, view.log.termAt(entry.index - 1)!, view.id);
      view.put(entry);
    }
  }

  private elected(view: MemberView): void {
    const { term, id } = view;
    const other = this.leaders.get(term);
    require(other === undefined, 'Election Safety', () => `${other} and ${id} both lead term ${term}`);
    this.leaders.set(term, id);
    this.messageChecker.elected(view);
    view.termStartIndex = view.log.lastIndex;
    this.checkLeaderHas(view, this.committed.lastBefore(term));
  }

  private commit(view: MemberView, commit: number, before: Configuration, beforeIndex: number): void {
    require(commit >= view.commit, 'Monotone Commit', () => `${view.id} went from ${view.commit} back to ${commit}`);
    if (commit === view.commit) return;
    view.commit = commit;
    const knownCommitIndex = this.committed.lastIndex;
    require(commit <= view.log.lastIndex, 'State Machine Safety', () =>
      `${view.id} commits ${commit}, its log ends at ${view.log.lastIndex}`);
    if (!this.committed.extend(view.log, commit, view.term, view.id)) return;
    require(view.log.termAt(commit) === view.term, 'Own Term Commits', () =>
      `${view.id} commits up to ${commit} of term ${view.log.termAt(commit)} by counting replicas in term ${view.term}`);
    // A leader that commits and appends a configuration in the same step has counted with the old configuration first,
    // then the new one.
    const changed = view.configurationIndex !== beforeIndex;
    if (changed && beforeIndex > knownCommitIndex) this.checkQuorumHas(before, beforeIndex, view);
    if (!changed || !this.isDurableOnQuorum(before, commit)) this.checkQuorumHas(view.configuration, commit, view);
    for (const other of this.views.values()) {
      if (other.role === 'leader' && other.term > view.term) this.checkLeaderHas(other, commit);
    }
  }

  /**
   * Leader Completeness: a leader has every entry committed in an earlier term, even one committed after its election.
   */
  private checkLeaderHas({ id, term, log }: MemberView, index: number): void {
    require(index <= log.base || log.termAt(index) === this.committed.termAt(index), 'Leader Completeness', () =>
      `${id} leads term ${term} without the committed entry ${index} (term ${this.committed.termAt(index)})`);
  }

  private checkQuorumHas(configuration: Configuration, index: number, view: MemberView): void {
    require(this.isDurableOnQuorum(configuration, index), 'Acknowledged Is Durable', () => {
      const holders = [...this.views.values()].filter((other) => this.holds(other.id, index)).map(({ id }) => id);
      return `${view.id} commits ${index} in term ${view.term}, but it is only durable on: ${holders.join(' ') || 'no member'}`;
    });
  }

  /** Whether the entry is on the disks of a majority of both the incoming and the outgoing voters. */
  isDurableOnQuorum({ voters, outgoing }: Configuration, index: number, without: MemberId | null = null): boolean {
    return [voters, outgoing].every((group) => {
      const holders = group.filter((id) => id !== without && this.holds(id, index)).length;
      return group.length === 0 || holders > group.length / 2;
    });
  }

  private holds(id: MemberId, index: number): boolean {
    const log = this.views.get(id)?.durable.log;
    return log !== undefined && (index < log.base || log.termAt(index) === this.committed.termAt(index));
  }

  private checkDelivery(view: MemberView, committed: readonly Entry[]): void {
    const last = committed.at(-1)!;
    require(committed[0]!.index === view.deliveredIndex + 1, 'Monotone Applied', () =>
      `${view.id} is about to apply ${committed[0]!.index} after ${view.deliveredIndex}`);
    require(last.index <= view.commit, 'State Machine Safety', () =>
      `${view.id} is about to apply ${last.index}, but its commit index is ${view.commit}`);
    require(view.durable.log.termAt(last.index) === last.term, 'Applied Is Synced', () =>
      `${view.id} is about to apply ${last.index}, which is not on its own disk`);
    view.deliveredIndex = last.index;
  }

  /**
   * Checks the leader's match indexes. Until a member reaches a later term, its disk must have every entry the leader
   * counts for it.
   */
  checkProgress(view: MemberView, progress: readonly MemberStatus[]): void {
    for (const { member, match } of progress) {
      const durable = this.views.get(member)?.durable;
      if (durable === undefined || durable.term > view.term || match <= Math.max(view.log.base, durable.log.base))
        continue;
      require(durable.log.termAt(match) === view.log.termAt(match), 'Acknowledged Is Durable', () =>
        `${view.id} counts ${member} for ${match} (term ${view.log.termAt(match)}), its disk ends at ${durable.log.lastIndex}`);
    }
  }

  /** A member uses the latest configuration in its log, committed or not (Raft thesis, 4.1). */
  checkConfiguration(view: MemberView, { configurationIndex }: Status): void {
    require(configurationIndex === view.configurationIndex, 'Latest Configuration Applies', () =>
      `${view.id} uses the configuration at ${configurationIndex}, but the latest in its log is at ${view.configurationIndex}`);
  }

  /** The log now starts at `firstIndex`. The compacted entries must be durable in the member's database. */
  checkCompaction(view: MemberView, firstIndex: number, durable: number): void {
    require(firstIndex - 1 <= durable, 'Acknowledged Is Durable', () =>
      `${view.id} has compacted its log up to ${firstIndex - 1}, but its database is only durable up to ${durable}`);
  }

  /** The state that must survive the member's current crash. */
  durableState({ durable }: MemberView): DurableState {
    return { term: durable.term, vote: durable.vote, matchedIndex: durable.log.lastMatchingIndex(this.committed) };
  }

  /** Nothing that was durable or promised may be lost in a crash. */
  recovered(view: MemberView, before: DurableState, log: WriteAheadLog, applied: number): void {
    const { durable, id } = view;
    const { term, vote, matchedIndex } = before;
    durable.recovered(log);
    const isVoteKept = durable.term > term || (durable.term === term && (vote === null || durable.vote === vote));
    require(isVoteKept, 'Promised Is Durable', () =>
      `${id} had term ${term} and vote ${vote} on disk, but ${durable.term} and ${durable.vote} after a crash`);
    const recoveredIndex = durable.log.lastMatchingIndex(this.committed);
    require(recoveredIndex >= matchedIndex, 'Acknowledged Is Durable', () =>
      `${id} had entries up to ${matchedIndex} on disk, but only up to ${recoveredIndex} after a crash`);
    require(applied >= durable.log.base, 'Acknowledged Is Durable', () =>
      `${id} has applied ${applied}, its log begins after ${durable.log.base}`);
    const installed = log.installing?.index === applied;
    require(installed || applied <= durable.log.lastIndex, 'Applied Is Synced', () =>
      `${id} has applied ${applied}, its log ends at ${durable.log.lastIndex}`);
  }

  /** Checks what the real recovery code would read from the member's disk after a crash right now. */
  checkRecoverable({ id, durable }: MemberView, log: WriteAheadLog): void {
    const recoveredLog = new DurableLog();
    recoveredLog.recovered(log);
    require(recoveredLog.term === durable.term && recoveredLog.vote === durable.vote, 'Promised Is Durable', () =>
      `${id} would recover with term ${recoveredLog.term} and vote ${recoveredLog.vote}, not ${durable.term} and ${durable.vote}`);
    const [matchedIndex, expected] = [
      recoveredLog.log.lastMatchingIndex(this.committed),
      durable.log.lastMatchingIndex(this.committed),
    ];
    require(matchedIndex === expected, 'Acknowledged Is Durable', () =>
      `${id} would recover entries up to ${matchedIndex}, not ${expected}`);
  }
}

export interface DurableState {
  readonly term: number;
  readonly vote: MemberId | null;
  readonly matchedIndex: number;
}
