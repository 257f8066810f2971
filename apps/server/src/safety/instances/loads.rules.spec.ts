import { type Load, mergeLoads, recordLoad } from './loads.rules';

type Report = readonly [arrivesAt: number, index: number, serviceUptimeMs: number, stopAgeMs?: number];

const record = (...reports: readonly Report[]): readonly Load[] =>
  reports.reduce<readonly Load[]>(
    (loads, [now, index, serviceUptimeMs, stopAgeMs]) =>
      recordLoad(loads, { index, candidates: [], serviceUptimeMs, stopAgeMs }, now),
    [],
  );

const load = (index: number, at: number, stoppedAt?: number): Load => ({ index, candidates: [], at, stoppedAt });

it('updates a load in place, and keeps the start of the fastest report', () => {
  expect(record([300, 1, 0], [5_020, 1, 5_000], [9_500, 2, 9_000])).toEqual([load(2, 20)]);
});

it('marks the load that the agent ordered to end, and not the later ones that repeat the order', () => {
  const loads = record([0, 1, 0], [9_000, 1, 9_000, 0], [9_050, 2, 0, 50], [20_400, 3, 0, 11_000]);

  expect(loads).toEqual([load(1, 0, 9_000), load(2, 9_050), load(3, 20_400)]);
});

it('learns of a stop from a report of the next load', () => {
  expect(record([0, 1, 0], [12_000, 2, 2_000, 3_000])).toEqual([load(1, 0, 9_000), load(2, 10_000)]);
});

it('does not take a stop from before its first load for the end of that load', () => {
  expect(record([1_000, 2, 1_000, 1_050], [6_400, 2, 6_000, 6_050])).toEqual([load(2, 0)]);
});

it('separates two loads within a second, even if the report of the stop was slow', () => {
  const loads = record([0, 1, 0], [500, 1, 300, 0], [510, 2, 160, 210], [5_350, 2, 5_000, 5_050]);

  expect(loads.map(({ index, stoppedAt }) => [index, stoppedAt])).toEqual([
    [1, 500],
    [2, undefined],
  ]);
});

it('forgets the later load that a slow report has seemed to describe', () => {
  expect(record([0, 1, 0], [62_000, 1, 60_000], [65_000, 2, 65_000])).toEqual([load(2, 0)]);
});

it('keeps the order of the loads if an earlier report arrives late', () => {
  expect(record([0, 1, 0], [9_000, 2, 0], [9_100, 1, 8_900])).toEqual([load(1, 0), load(2, 9_000)]);
});

it.each([
  ['that were in effect in the last ten minutes', 250_000, 4],
  ['up to a limit', 10_000, 20],
])('keeps the loads %s', (_name, intervalMs, count) => {
  const reports = Array.from({ length: 30 }, (_, n): Report => [n * intervalMs, n + 1, 0]);

  const indexes = record(...reports).map(({ index }) => index);
  expect([indexes.length, indexes.at(-1)]).toEqual([count, 30]);
});

it('unites the lists of two nodes', () => {
  const older = [load(1, 0, 9_000), load(2, 9_100, 30_000)];
  const newer = [load(3, 9_140), load(4, 31_000)];

  expect(mergeLoads(older, newer)).toEqual([load(1, 0, 9_000), load(3, 9_100, 30_000), load(4, 31_000)]);
});
