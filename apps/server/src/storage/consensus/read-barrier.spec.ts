import { eventually } from '../../../../../test/support/common/eventually';
import { Deadline } from '../../common/deadline';
import { linearizable, type ReadConsistency } from '../../common/http/request-context';
import { type LogStatus, Watermark } from '@config-guardian/raft-node';
import { type BarrierLog, ReadBarrier } from './read-barrier';

interface Round {
  confirm(index: number): void;
  fail(error: Error): void;
}

/** A log whose ReadIndex rounds are completed by the test. */
class ManualLog implements BarrierLog {
  readonly rounds: Round[] = [];
  leaderId: string | null = 'node-1';
  gatherMs = 0;

  readIndex(): Promise<number> {
    return new Promise((confirm, fail) => this.rounds.push({ confirm, fail }));
  }

  status(): LogStatus {
    return { leaderId: this.leaderId } as LogStatus;
  }
}

/** Waits for all pending promise callbacks. */
const flushPromises = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const aDeadline = (): Deadline => Deadline.after(10_000);
const local = (overrides: Partial<ReadConsistency> = {}): ReadConsistency => ({
  ...linearizable,
  level: 'local',
  ...overrides,
});

describe('ReadBarrier', () => {
  let log: ManualLog;
  let applied: Watermark;
  let clock: number;
  let barrier: ReadBarrier;
  let resultsByName: Map<string, string>;
  const seconds: number[] = [];

  beforeEach(() => {
    log = new ManualLog();
    applied = new Watermark(100);
    clock = 1_000;
    resultsByName = new Map();
    seconds.length = 0;
    const observation = { onRound: (durationSeconds: number) => void seconds.push(durationSeconds) };
    barrier = new ReadBarrier(log, applied, undefined, observation, () => clock);
  });

  /** Starts a read and records its result in `done` under this name. */
  function read(name: string): void {
    barrier.waitForIndex(linearizable, aDeadline()).then(
      (index) => resultsByName.set(name, `at ${index}`),
      (error: Error) => resultsByName.set(name, error.message),
    );
  }
  const results = async (): Promise<Record<string, string>> => {
    await flushPromises();
    return Object.fromEntries(resultsByName);
  };

  it('makes a read that arrives after a round was sent wait for the next round', async () => {
    read('before');
    read('after');
    expect(log.rounds).toHaveLength(1);
    log.rounds[0]?.confirm(100);
    expect(await results()).toEqual({ before: 'at 100' });
    expect(log.rounds).toHaveLength(2);
    applied.raise(101);
    log.rounds[1]?.confirm(101);
    expect(await results()).toEqual({ before: 'at 100', after: 'at 101' });
  });

  it('batches reads for `gatherMs`, and starts no round before the previous one has finished', async () => {
    log.gatherMs = 1;
    read('first');
    read('with it');
    await eventually('a round is sent', () => log.rounds[0]);
    read('after');
    expect(await results()).toEqual({});
    expect(log.rounds).toHaveLength(1);
    log.rounds[0]?.confirm(100);
    expect(await results()).toEqual({ first: 'at 100', 'with it': 'at 100' });
    await eventually('the next round is sent', () => log.rounds[1]);
    log.rounds[1]?.confirm(100);
    expect(Object.keys(await results())).toEqual(['first', 'with it', 'after']);
  });

  it('uses one round for 50 waiting reads, and another for a read that arrives later', async () => {
    read('first');
    for (let n = 0; n < 50; n += 1) read(`waiting ${n}`);
    expect(log.rounds).toHaveLength(1);
    log.rounds[0]?.confirm(100);
    expect(Object.keys(await results())).toEqual(['first']);
    expect(log.rounds).toHaveLength(2);
    read('last');
    log.rounds[1]?.confirm(100);
    expect(Object.keys(await results())).toHaveLength(51);
    expect(resultsByName.has('last')).toBe(false);
    expect(log.rounds).toHaveLength(3);
    log.rounds[2]?.confirm(100);
    expect(await results()).toHaveProperty('last');
    expect(log.rounds).toHaveLength(3);
  });

  it('starts a round only for an index that this node has not reached', async () => {
    await expect(barrier.isAheadOfAll(100)).resolves.toBe(false);
    expect(log.rounds).toHaveLength(0);
    const [behind, foreign] = [barrier.isAheadOfAll(105), barrier.isAheadOfAll(106)];
    log.rounds[0]?.confirm(105);
    applied.raise(105);
    await flushPromises();
    log.rounds[1]?.confirm(105);
    expect(await Promise.all([behind, foreign])).toEqual([false, true]);
  });

  it('resolves only once the confirmed index has been applied', async () => {
    read('one');
    log.rounds[0]?.confirm(105);
    applied.raise(104);
    expect(await results()).toEqual({});
    applied.raise(106);
    expect(await results()).toEqual({ one: 'at 106' });
  });

  it("measures the state's age from when the latest completed round was sent", async () => {
    expect(barrier.wasConfirmed).toBe(false);
    read('one');
    clock += 30;
    expect(barrier.wasConfirmed).toBe(false);
    log.rounds[0]?.confirm(100);
    await flushPromises();
    expect([barrier.wasConfirmed, barrier.ageMs, seconds]).toEqual([true, 30, [0.03]]);
    read('two');
    clock += 70;
    expect(barrier.ageMs).toBe(100);
    await expect(barrier.waitForIndex(local({ maxStalenessMs: 100 }), aDeadline())).resolves.toBe(100);
    await expect(barrier.waitForIndex(local({ maxStalenessMs: 99 }), aDeadline())).rejects.toMatchObject({
      code: 'too-stale',
    });
    log.rounds[1]?.confirm(100);
    await flushPromises();
    expect(barrier.ageMs).toBe(70);
  });

  it('rejects the reads of a failed round, but not those that arrived after it was sent', async () => {
    read('one');
    read('another');
    log.rounds[0]?.fail(new Error('no answer'));
    expect(await results()).toEqual({ one: 'no answer' });
    expect([barrier.wasConfirmed, seconds]).toEqual([false, []]);
    log.rounds[1]?.confirm(100);
    expect(await results()).toEqual({ one: 'no answer', another: 'at 100' });
  });

  it('rejects all reads that share a failed round, and starts a new round for later reads', async () => {
    for (const name of ['sent', 'waiting', 'waiting too']) read(name);
    log.rounds[0]?.confirm(100);
    await flushPromises();
    log.rounds[1]?.fail(new Error('no answer'));
    expect(await results()).toEqual({ sent: 'at 100', waiting: 'no answer', 'waiting too': 'no answer' });
    read('afterwards');
    expect(log.rounds).toHaveLength(3);
    log.rounds[2]?.confirm(100);
    expect(await results()).toMatchObject({ afterwards: 'at 100' });
  });

  it.each([
    ['timeout', 'node-1'],
    ['no-leader', null],
  ])('rejects with %s if the round does not finish and the leader is %s', async (code, leaderId) => {
    log.leaderId = leaderId;
    await expect(barrier.waitForIndex(linearizable, Deadline.after(5))).rejects.toMatchObject({ code });
  });

  it('explains a missing leader for writes too, and for both consensus engines', async () => {
    log.leaderId = null;
    await expect(barrier.waitForIndex(linearizable, Deadline.after(5))).rejects.toMatchObject({
      detail: { detail: expect.stringMatching(/writes.*majority.*PostgreSQL/) },
    });
  });
});
