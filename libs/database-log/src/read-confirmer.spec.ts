import { eventually } from '../../../test/support/common/eventually';
import { ReadConfirmer } from './read-confirmer';
import { Feed } from './feed';
import { defaultLimits, defaultTiming } from './options';
import type { Row } from './prepared-query';
import type { Session } from './session';

/** Creates a ReadConfirmer with a fake session. Each entry in `rounds` responds to one statement. */
function aConfirmer() {
  const rounds: ((rows: readonly Row[]) => void)[] = [];
  const failures: unknown[] = [];
  const query = (): Promise<readonly Row[]> => new Promise((resolve) => rounds.push(resolve));
  const fakeSession: Partial<Session> = { server: { systemId: 'one', timeline: 1 }, pid: 7, query };
  const session = fakeSession as Session;
  const feed = new Feed(100, () => undefined);
  const confirmer = new ReadConfirmer({
    feed,
    clusterId: 'cluster',
    exposedIndex: 0,
    timing: defaultTiming,
    limits: defaultLimits,
    waitForCapacity: () => Promise.resolve(),
    describeProblem: () => '',
    fail: (error) => failures.push(error),
  });
  confirmer.setSession(session);
  const headRows = (pid: number): readonly Row[] => [
    ['100', '0', 'one/1', 'cluster', String(pid), null, null, null, null, null, null, null, null],
  ];
  return { confirmer, feed, session, rounds, failures, headRows };
}

describe('ReadConfirmer', () => {
  it('serves only the reads that arrived before a round was sent', async () => {
    const { confirmer, rounds, headRows } = aConfirmer();
    const first = confirmer.readIndex(Infinity);
    const settled: string[] = [];
    const later = ['a', 'b'].map((name) => confirmer.readIndex(Infinity).then(() => settled.push(name)));
    expect(rounds).toHaveLength(1);
    rounds[0]?.(headRows(7));
    expect(await first).toBe(100);
    await eventually('the next round is sent', () => rounds[1]);
    expect(settled).toEqual([]);
    rounds[1]?.(headRows(7));
    await Promise.all(later);
    expect(rounds).toHaveLength(2);
  });

  it('does not fetch entries that arrived while it was waiting for queue capacity', async () => {
    const { confirmer, feed, session, rounds } = aConfirmer();
    const fetched = confirmer.fetch(session, 101);
    feed.addFetched([{ first: 101, last: 101, id: 1, previous: 0, term: 1, at: 1, commands: null }]);
    await new Promise((resolve) => setImmediate(resolve));
    expect(rounds).toEqual([]);
    await fetched;
  });

  it('rejects reads whose deadline has passed', async () => {
    const { confirmer } = aConfirmer();
    void confirmer.readIndex(Infinity);
    const late = confirmer.readIndex(performance.now());
    confirmer.tick(performance.now() + 1);
    await expect(late).rejects.toMatchObject({ code: 'no-leader' });
  });

  it('rejects a pooler that switches sessions, because another session may have different settings', async () => {
    const { confirmer, rounds, failures, headRows } = aConfirmer();
    void confirmer.readIndex(Infinity);
    rounds[0]?.(headRows(8));
    await eventually('the failure is reported', () => failures[0]);
    expect(String(failures[0])).toMatch('points to a pooler that switches sessions');
  });
});
