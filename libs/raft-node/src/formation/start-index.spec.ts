import { randomUUID } from 'node:crypto';
import { startIndexOf } from './start-index';

const entriesPerCluster = 1_000_000;

describe('startIndexOf', () => {
  it('is the same on every member and in every release', () => {
    // Running clusters depend on this value. If it changed, they would reject their own indexes.
    expect(startIndexOf('cluster-1')).toBe(2_843_107_235_872);
  });

  it.each([0, 41, 4_000_000_000_000])(
    'keeps clusters restored from index %i far enough apart that their indexes do not overlap',
    (from) => {
      const starts = Array.from({ length: 100 }, (_, n) => startIndexOf(`cluster-${n}`, from)).sort((a, b) => a - b);
      const closest = Math.min(...starts.slice(1).map((start, n) => start - starts[n]!));
      expect(starts[0]).toBeGreaterThan(from + 2_000_000_000_000);
      expect(closest).toBeGreaterThan(entriesPerCluster);
    },
  );

  it('leaves room for thousands of successive restores', () => {
    let [index, minGap] = [0, Infinity];
    for (let restores = 0; restores < 5_000; restores++) {
      const start = startIndexOf(randomUUID(), index);
      minGap = Math.min(minGap, start - index);
      index = start + entriesPerCluster;
    }
    expect(minGap).toBeGreaterThan(100_000_000_000);
    expect(Number.isSafeInteger(index)).toBe(true);
  });
});
