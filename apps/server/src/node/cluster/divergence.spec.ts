import { HashCheckpoints } from '../../storage/consensus/hashes/hash-checkpoints';
import { findDivergedNodes, verdictAt, latestVerdict } from './divergence.rules';

describe('state hash verdicts', () => {
  it.each([
    ['agreed', 'a', ['a', 'a'], 3],
    ['agreed', 'a', ['a', 'a', 'b'], 3],
    ['agreed', 'a', ['a'], 1],
    ['minority', 'a', ['a', 'b', 'b'], 3],
    ['minority', 'a', ['a', 'b', 'b', 'b'], 5],
    ['unknown', 'a', ['a', 'b'], 3],
    ['unknown', 'a', ['a'], 3],
    ['unknown', 'a', ['a', 'b', 'c'], 5],
    ['no-majority', 'a', ['a', 'b', 'c'], 3],
    ['no-majority', 'a', ['a', 'b'], 2],
    ['no-majority', 'a', ['a', 'a', 'b', 'b', 'c'], 5],
  ] as const)('returns %s for hash %s when voters report %j (%i voters in total)', (verdict, own, reported, voters) => {
    expect(verdictAt(own, reported, voters)).toBe(verdict);
  });

  it.each([
    ['agreed', 'a', ['a', 'a'], 3],
    ['minority', 'b', ['a', 'a'], 3],
    ['minority', 'b', ['a'], 1],
    ['unknown', 'b', [], 1],
    ['no-majority', 'a', ['a', 'b', 'c'], 3],
  ] as const)(
    'returns %s for a learner with hash %s when voters report %j (%i voters in total)',
    (verdict, own, reported, voters) => {
      expect(verdictAt(own, reported, voters)).toBe(verdict);
    },
  );

  it('uses the highest index that enough members have recorded', () => {
    const own = new Map([
      [64, 'a'],
      [128, 'x'],
      [192, 'y'],
    ]);
    const others = [
      new Map([
        [64, 'a'],
        [128, 'b'],
      ]),
      new Map([[128, 'b']]),
    ];
    expect(latestVerdict(own, [own, ...others])).toBe('minority');
    expect(latestVerdict(own, [own, new Map([[64, 'a']]), null])).toBe('agreed');
    expect(latestVerdict(own, [own, null, null])).toBe('unknown');
  });
});

describe('findDivergedNodes', () => {
  const own = new Map([
    [64, 'a'],
    [128, 'b'],
  ]);

  it('compares at the highest index that both nodes have recorded', () => {
    const others = new Map([
      ['same', own],
      ['differs', new Map([...own, [128, 'x']])],
      ['differed once', new Map([...own, [64, 'x']])],
      ['is behind', new Map([[64, 'x']])],
      ['has no index in common', new Map([[192, 'x']])],
    ]);
    expect(findDivergedNodes(own, others)).toEqual(['differs', 'is behind']);
  });
});

describe('HashCheckpoints', () => {
  it('computes a hash only at every 64th index and keeps the most recent ones', () => {
    const checkpoints = new HashCheckpoints();
    let computed = 0;
    for (let index = 1; index <= 64 * 100; index++) checkpoints.record(index, () => `hash ${++computed}`);
    expect(computed).toBe(100);
    expect([...checkpoints.hashes.keys()].at(0)).toBe(64 * 37);
    expect(checkpoints.hashes.get(6_400)).toBe('hash 100');
    checkpoints.clear();
    expect(checkpoints.hashes.size).toBe(0);
  });
});
