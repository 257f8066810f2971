import { allFaults, replicaFaults, schedule } from './schedule';

const options = { nodes: 3, lengthMs: 60_000, faults: allFaults };

describe('the fault schedule', () => {
  it('depends only on the seed', () => {
    expect(schedule(7, options)).toEqual(schedule(7, options));
    expect(schedule(7, options)).not.toEqual(schedule(8, options));
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 8])(
    'includes every kind of fault within a minute, and ends in time (seed %i)',
    (seed) => {
      for (const faults of [allFaults, replicaFaults]) {
        const scheduled = schedule(seed, { ...options, faults });
        expect(new Set(scheduled.map(({ fault }) => fault))).toEqual(new Set(faults));
        for (const { atMs, durationMs } of scheduled) expect(atMs + durationMs).toBeLessThanOrEqual(options.lengthMs);
      }
    },
  );

  it('targets only existing nodes, without duplicates', () => {
    for (const nodes of [1, 3, 5]) {
      for (const { fault, victims } of schedule(nodes, { ...options, nodes })) {
        expect(new Set(victims).size).toBe(victims.length);
        expect(Math.max(-1, ...victims)).toBeLessThan(nodes);
        if (fault === 'cut-one-way' && nodes > 1) expect(victims).toHaveLength(2);
        if (fault === 'cut' && nodes > 1) expect(victims.length).toBeLessThan(nodes);
      }
    }
  });

  it('lets some faults overlap', () => {
    const overlaps = [1, 2, 3].flatMap((seed) =>
      schedule(seed, options).filter((current, n, all) => {
        const before = all[n - 1];
        return before !== undefined && before.atMs + before.durationMs > current.atMs;
      }),
    );
    expect(overlaps.length).toBeGreaterThan(3);
  });
});
