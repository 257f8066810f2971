import { type NodeOutcome, simulate } from './simulation';

describe('the single-node simulator', () => {
  it.each([2, 4, 6, 18])('finds no violation with seed %i', async (seed) => {
    const { failure, counts, events } = await simulate({ seed, milliseconds: 5_000 });
    expect(failure).toBeNull();
    expect(events).toBeGreaterThan(500);
    expect(counts.boots).toBeGreaterThan(0);
    expect(counts['rows compared']).toBeGreaterThan(0);
  });

  it('is deterministic for a seed, and differs between seeds', async () => {
    const run = (seed: number): Promise<NodeOutcome> => simulate({ seed, milliseconds: 3_000 });
    const first = await run(7);
    expect(await run(7)).toEqual(first);
    expect((await run(8)).hash).not.toBe(first.hash);
  });
});
