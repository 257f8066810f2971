import { textArray } from '../../../apps/server/src/consensus/persister/text-array';
import { readArguments } from './arguments';
import { parseArray } from './database/array-elements';
import { NodeTotals, report } from './report';
import type { NodeOutcome } from './simulation';
import { simulate } from './simulation';
import { STEPS } from './steps';

describe('the single-node simulator', () => {
  it.each([2, 3, 4, 18])('finds no violation with seed %i', async (seed) => {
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

  it('fails a long run with incomplete coverage', async () => {
    const outcome = await simulate({ seed: 2, milliseconds: 500 });
    const totals = new NodeTotals();
    totals.add(outcome);
    const args = readArguments([], 1);
    const { lines, passed } = report(args, totals, 1);
    expect(passed).toBe(false);
    expect(lines.join('\n')).toContain('a crash before install commit');
    expect(report({ ...args, seeds: 10 }, totals, 1).passed).toBe(true);
  });

  it('fails a run with a violation', async () => {
    const outcome = await simulate({ seed: 2, milliseconds: 500 });
    const totals = new NodeTotals();
    totals.add({ ...outcome, failure: { invariant: 'Progress', detail: 'none' } });
    expect(report(readArguments(['--seed', '2'], 1), totals, 1)).toMatchObject({ passed: false });
  });

  it('parses its arguments', () => {
    expect(readArguments(['--seed', '9', '--trace'], 2)).toEqual({
      firstSeed: 9,
      seeds: 1,
      milliseconds: 10_000,
      trace: true,
      jobs: 2,
    });
    expect(() => readArguments(['--seeds', 'many'], 2)).toThrow('--seeds');
  });

  it('has unique step names', () => {
    expect(new Set(STEPS).size).toBe(STEPS.length);
  });

  it('parses arrays in the wire format', () => {
    const texts = ['a', null, '', 'NULL', 'b"c\\d, {é}'];
    expect(parseArray(textArray(texts))).toEqual(texts);
    expect(parseArray(textArray([]))).toEqual([]);
    expect(parseArray('{1,NULL,3}')).toEqual(['1', null, '3']);
    expect(parseArray('{}')).toEqual([]);
    expect(() => parseArray('{"a"}')).toThrow('cannot parse');
  });
});
