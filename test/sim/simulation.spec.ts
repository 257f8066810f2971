import { readArguments } from './arguments';
import { FAULTS } from './faults';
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

  it('gives the same result with tracing on', () => {
    const lines: string[] = [];
    const traced = simulate({ seed: 7, nodes: 3, steps: 4000, trace: (line) => lines.push(line) });
    expect(traced).toEqual(simulate({ seed: 7, nodes: 3, steps: 4000 }));
    expect(lines.join('\n')).toContain('is leader');
  });

  it('injects only the selected faults', () => {
    const { counts } = simulate({ seed: 4, nodes: 3, steps: 4000, faults: ['loss', 'pause'] });
    const injected = FAULTS.filter((fault) => counts[fault] > 0);
    // The database only loses commits on a power loss, which is disabled here.
    expect(injected).toEqual(['loss', 'pause']);
  });

  it('parses its arguments', () => {
    expect(readArguments(['--seed', '9', '--nodes', '5', '--faults', 'loss,kill', '--trace'], 2)).toEqual({
      firstSeed: 9,
      seeds: 1,
      steps: 20_000,
      nodes: 5,
      faults: ['loss', 'kill'],
      trace: true,
      jobs: 2,
    });
    expect(() => readArguments(['--faults', 'rain'], 2)).toThrow('rain');
  });
});
