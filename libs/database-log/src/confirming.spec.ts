import { eventually } from '../../../test/support/eventually';
import { Confirming } from './confirming';
import { Feed } from './feed';
import { defaultLimits, defaultTiming } from './options';
import type { Row } from './prepared-query';
import type { Session } from './session';

/** A fake server whose responses are controlled by the test. */
function aWorld() {
  const rounds: ((rows: readonly Row[]) => void)[] = [];
  const failures: unknown[] = [];
  const ask = (): Promise<readonly Row[]> => new Promise((resolve) => rounds.push(resolve));
  const session = { server: { systemId: 'one', timeline: 1 }, pid: 7, ask } as unknown as Session;
  const feed = new Feed(100, () => undefined);
  const confirming = new Confirming({
    feed,
    clusterId: 'cluster',
    shownIndex: 0,
    timing: defaultTiming,
    limits: defaultLimits,
    room: () => Promise.resolve(),
    describeProblem: () => '',
    fail: (error) => failures.push(error),
  });
  confirming.use(session);
  const head = (pid: number): readonly Row[] => [
    ['100', '0', 'one/1', 'cluster', String(pid), null, null, null, null, null, null, null, null],
  ];
  return { confirming, feed, session, rounds, failures, head };
}

describe('ReadConfirmer', () => {
  it('serves only the reads that arrived before a round was sent', async () => {
    const { confirming, rounds, head } = aWorld();
    const first = confirming.ask(Infinity);
    const settled: string[] = [];
    const later = ['a', 'b'].map((name) => confirming.ask(Infinity).then(() => settled.push(name)));
    expect(rounds).toHaveLength(1);
    rounds[0]?.(head(7));
    expect(await first).toBe(100);
    await eventually('the next round is sent', () => rounds[1]);
    expect(settled).toEqual([]);
    rounds[1]?.(head(7));
    await Promise.all(later);
    expect(rounds).toHaveLength(2);
  });

  it('does not fetch entries that arrived while it was waiting for room', async () => {
    const { confirming, feed, session, rounds } = aWorld();
    const fetched = confirming.fetch(session, 101);
    feed.takeFetched([{ first: 101, last: 101, id: 1, previous: 0, term: 1, at: 1, commands: null }]);
    await new Promise((resolve) => setImmediate(resolve));
    expect(rounds).toEqual([]);
    await fetched;
  });

  it('rejects reads whose deadline has passed', async () => {
    const { confirming } = aWorld();
    void confirming.ask(Infinity);
    const late = confirming.ask(performance.now());
    confirming.tick(performance.now() + 1);
    await expect(late).rejects.toMatchObject({ code: 'no-leader' });
  });

  it('rejects a pooler that switches sessions, because another session may have different settings', async () => {
    const { confirming, rounds, failures, head } = aWorld();
    void confirming.ask(Infinity);
    rounds[0]?.(head(8));
    await eventually('the failure is reported', () => failures[0]);
    expect(String(failures[0])).toMatch('points to a pooler that switches sessions');
  });
});
