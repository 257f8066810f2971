import { simulate } from './simulation';

describe('the simulator', () => {
  it.each([
    [1, 3],
    [2, 5],
    [3, 3],
  ] as const)('finds no violation with seed %i on %i nodes', (seed, nodes) => {
    const { failure, events, counts } = simulate({ seed, nodes, steps: 8000 });
    expect(failure).toBeNull();
    expect(events).toBeGreaterThanOrEqual(8000);
    expect(counts.elections).toBeGreaterThanOrEqual(5);
    expect(counts.commits).toBeGreaterThan(0);
  });

  it('is deterministic for a seed, and differs between seeds', () => {
    const run = (seed: number) => simulate({ seed, nodes: 3, steps: 4000 });
    const first = run(7);
    expect(run(7)).toEqual(first);
    expect(run(8).hash).not.toBe(first.hash);
  });
});
