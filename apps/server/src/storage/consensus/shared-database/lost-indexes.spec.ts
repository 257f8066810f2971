import { LostIndexes } from './lost-indexes';

const entries = (data: Uint8Array | null, ...indexes: readonly number[]) => indexes.map((index) => ({ index, data }));
const listed = (lost: LostIndexes) => [1, 2, 3, 4, 5, 6, 7, 8, 9].filter((index) => lost.has(index));

describe('lost indexes', () => {
  it('are the skipped indexes of each failover, except the one at which the state continues', () => {
    const lost = new LostIndexes();
    const command = Uint8Array.of(1);
    lost.recordSkipped([...entries(command, 1), ...entries(null, 2, 3)]);
    lost.recordSkipped([...entries(null, 4), ...entries(command, 5), ...entries(null, 6, 7)]);
    expect(listed(lost)).toEqual([2, 3, 6]);
    expect(lost.lastLostIndex).toBe(0);
  });

  it('include the exposed indexes that a reloaded state lacks', () => {
    const lost = new LostIndexes();
    lost.recordReload(2, 4);
    lost.recordReload(9, 6);
    expect(listed(lost)).toEqual([3, 4]);
    expect(lost.lastLostIndex).toBe(4);
  });
});
