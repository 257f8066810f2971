import { configuration, type Entry, type Message, type Ready } from '@config-guardian/raft';
import { encodeFrame } from '../../../libs/raft-node/src/wal/frame';
import { encodeRecord } from '../../../libs/raft-node/src/wal/record-codec';
import { toLogEntry } from '../../../libs/raft-node/src/entry-codec';
import { Checker } from './checker';
import { digestOf, nextState } from './entries';
import type { MemberView } from './member-view';
import { ReadOrder } from './read-order';

const voters = ['n1#a', 'n2#a', 'n3#a'];
const initialConfiguration = configuration(voters);
const emptyReady: Ready = {
  softState: null,
  hardState: null,
  entries: [],
  snapshot: null,
  mustSync: false,
  receipt: null,
  messages: [],
  committed: [],
  readStates: [],
  abortedReads: [],
};

const noOp = (index: number, term: number): Entry => ({ type: 'no-op', index, term });
const command = (index: number, term: number, data: string): Entry => {
  return { type: 'command', index, term, data: Buffer.from(data) };
};
const change = (index: number, term: number): Entry => {
  return { type: 'configuration', index, term, configuration: configuration(voters, [`l${index}`]) };
};

/** Builds a history by hand: what each member emits and what it syncs to disk. */
class History {
  readonly checker = new Checker(initialConfiguration);
  private readonly views = voters.map((id) => {
    const view = this.checker.newMember(id);
    const base = { index: 0, term: 0 };
    this.checker.booted(view, {
      term: 0,
      vote: null,
      commit: 0,
      applied: 0,
      configuration: initialConfiguration,
      base,
      entries: [],
    });
    return view;
  });

  view(member: number): MemberView {
    return this.views[member - 1]!;
  }

  emit(member: number, ready: Partial<Ready>): this {
    this.checker.ready(this.view(member), { ...emptyReady, ...ready });
    return this;
  }

  sync(member: number, term: number, vote: number | null, ...entries: Entry[]): this {
    const state = { type: 'hard-state', term, vote: vote === null ? null : `n${vote}#a` } as const;
    const records = [state, ...entries.map((entry) => ({ type: 'entry', ...toLogEntry(entry) }) as const)];
    this.view(member).durable.synced(encodeFrame('batch', 1, 0, records.map(encodeRecord)));
    return this;
  }

  /** The given members persist and send their votes for `candidate` in `term`. */
  votes(term: number, candidate: number, ...members: number[]): this {
    for (const member of members) {
      this.sync(member, term, candidate);
      this.emit(member, { hardState: { term, vote: `n${candidate}#a`, commit: this.view(member).commit } });
      if (member !== candidate) this.send(member, candidate, { type: 'vote-response', term, reject: false });
    }
    return this;
  }

  leads(member: number, term: number, index = 1): this {
    return this.emit(member, { softState: { role: 'leader', leader: `n${member}#a` }, entries: [noOp(index, term)] });
  }

  commits(member: number, term: number, commit: number): this {
    return this.emit(member, { hardState: { term, vote: this.view(member).vote, commit } });
  }

  send(from: number, to: number, message: object): this {
    return this.emit(from, { messages: [{ from: `n${from}#a`, to: `n${to}#a`, ...message } as Message] });
  }
}

/** Member 1 leads term 1 and has committed its no-op, which is on the disks of members 1 and 2. */
const aGroupWithLeader = (): History =>
  new History()
    .votes(1, 1, 1, 2)
    .leads(1, 1)
    .sync(1, 1, 1, noOp(1, 1))
    .sync(2, 1, 1, noOp(1, 1))
    .emit(2, { entries: [noOp(1, 1)] })
    .commits(1, 1, 1);

describe('Checker', () => {
  it('accepts a valid history', () => {
    const history = aGroupWithLeader();
    history.emit(1, { committed: [noOp(1, 1)] });
    history.checker.applied(history.view(1), 1, nextState(0, noOp(1, 1), digestOf(noOp(1, 1))));
    history.send(2, 1, { type: 'append-response', term: 1, reject: false, index: 1 });
    history.votes(2, 2, 2, 3).leads(2, 2, 2);
    expect(history.checker.elections).toBe(2);
    expect(history.checker.committed.lastIndex).toBe(1);
  });

  const violations: readonly (readonly [string, string, () => unknown])[] = [
    ['two leaders in a term', 'Election Safety', () => aGroupWithLeader().votes(1, 3, 3).leads(3, 1)],
    ['a leader without a majority of votes', 'Election Safety', () => new History().votes(1, 1, 1).leads(1, 1)],
    [
      'a leader that overwrites its log',
      'Leader Append-Only',
      () => aGroupWithLeader().emit(1, { entries: [command(1, 1, 'x')] }),
    ],
    [
      'two different entries at one index and term',
      'Log Matching',
      () =>
        aGroupWithLeader()
          .emit(1, { entries: [command(2, 1, 'x')] })
          .emit(2, { entries: [command(2, 1, 'y')] }),
    ],
    [
      'two different predecessors of one entry',
      'Log Matching',
      () =>
        aGroupWithLeader()
          .emit(2, { entries: [noOp(2, 2), noOp(3, 2)] })
          .emit(3, { entries: [noOp(1, 1), noOp(2, 1), noOp(3, 2)] }),
    ],
    [
      'a leader without a committed entry',
      'Leader Completeness',
      () => aGroupWithLeader().votes(2, 3, 2, 3).leads(3, 2),
    ],
    [
      'a leader without an entry that an earlier leader commits later',
      'Leader Completeness',
      () =>
        new History()
          .votes(1, 1, 1, 2)
          .leads(1, 1)
          .sync(1, 1, 1, noOp(1, 1))
          .sync(2, 1, 1, noOp(1, 1))
          .votes(2, 3, 2, 3)
          .leads(3, 2)
          .commits(1, 1, 1),
    ],
    [
      'an entry from an earlier term committed by counting replicas',
      'Own Term Commits',
      () =>
        new History()
          .emit(1, { entries: [noOp(1, 1)] })
          .sync(1, 2, 1, noOp(1, 1))
          .sync(2, 2, 1, noOp(1, 1))
          .commits(1, 2, 1),
    ],
    [
      'two different entries committed at one index',
      'State Machine Safety',
      () =>
        aGroupWithLeader()
          .emit(3, { entries: [noOp(1, 2)] })
          .commits(3, 2, 1),
    ],
    [
      'a diverged state machine',
      'State Machine Safety',
      () => {
        const history = aGroupWithLeader();
        history.checker.applied(history.view(1), 1, 42);
      },
    ],
    ['a commit index that decreases', 'Monotone Commit', () => aGroupWithLeader().commits(1, 1, 0)],
    [
      'an entry delivered twice',
      'Monotone Applied',
      () =>
        aGroupWithLeader()
          .emit(1, { committed: [noOp(1, 1)] })
          .emit(1, { committed: [noOp(1, 1)] }),
    ],
    [
      'two pending membership changes',
      'Single Pending Change',
      () =>
        aGroupWithLeader()
          .emit(1, { entries: [change(2, 1)] })
          .emit(1, { entries: [change(3, 1)] }),
    ],
    [
      'a membership change before the first commit of the term',
      'Single Pending Change',
      () =>
        new History()
          .votes(1, 1, 1, 2)
          .leads(1, 1)
          .emit(1, { entries: [change(2, 1)] }),
    ],
    [
      'a commit that is on one disk only',
      'Acknowledged Is Durable',
      () => new History().votes(1, 1, 1, 2).leads(1, 1).sync(1, 1, 1, noOp(1, 1)).commits(1, 1, 1),
    ],
    [
      'a member counted for an entry it does not have',
      'Acknowledged Is Durable',
      () => {
        const history = aGroupWithLeader();
        const progress = { member: 'n3#a', match: 1 };
        history.checker.checkProgress(history.view(1), [progress as never]);
      },
    ],
    [
      'a log compacted beyond the database',
      'Acknowledged Is Durable',
      () => {
        const history = aGroupWithLeader();
        history.checker.checkCompaction(history.view(1), 8, 6);
      },
    ],
    [
      'a vote that is not on disk',
      'Promised Is Durable',
      () => new History().send(2, 1, { type: 'vote-response', term: 1, reject: false }),
    ],
    [
      'an acknowledgement that is not on disk',
      'Promised Is Durable',
      () =>
        aGroupWithLeader().sync(3, 1, null).send(3, 1, { type: 'append-response', term: 1, reject: false, index: 1 }),
    ],
    [
      'a vote request for a term that is not on disk',
      'Promised Is Durable',
      () => new History().send(1, 2, { type: 'vote', term: 1, lastIndex: 0, lastTerm: 0, transfer: false }),
    ],
    [
      'two votes in a term',
      'One Vote Per Term',
      () => new History().votes(1, 1, 2).emit(2, { hardState: { term: 1, vote: 'n3#a', commit: 0 } }),
    ],
    [
      'an entry applied before the local sync',
      'Applied Is Synced',
      () =>
        aGroupWithLeader()
          .emit(3, { entries: [noOp(1, 1)] })
          .commits(3, 1, 1)
          .emit(3, { committed: [noOp(1, 1)] }),
    ],
    [
      'an outdated configuration in use',
      'Latest Configuration Applies',
      () => {
        const history = aGroupWithLeader();
        history.checker.checkConfiguration(history.view(1), { configurationIndex: 7 } as never);
      },
    ],
    [
      'a read that misses an acknowledged write',
      'Linearizable Reads',
      () => {
        const reads = new ReadOrder();
        reads.writeAcknowledged(5);
        reads.end(reads.begin(), 4, 'n1');
      },
    ],
    [
      'a read that sees older state than an earlier read',
      'Linearizable Reads',
      () => {
        const reads = new ReadOrder();
        reads.end(reads.begin(), 9, 'n1');
        reads.end(reads.begin(), 8, 'n2');
      },
    ],
  ];

  it.each(violations)('detects %s (%s)', (_name, invariant, run) => {
    expect(run).toThrow(expect.objectContaining({ name: 'Violation', invariant }));
  });

  it('allows reads to see newer state, and concurrent reads to differ', () => {
    const reads = new ReadOrder();
    reads.writeAcknowledged(5);
    const [first, second] = [reads.begin(), reads.begin()];
    reads.end(first, 9, 'n1');
    reads.end(second, 5, 'n2');
    expect(reads.checked).toBe(2);
  });
});
