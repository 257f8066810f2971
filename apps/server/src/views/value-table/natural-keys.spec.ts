import { sortNaturally } from './natural-keys';

describe('sortNaturally', () => {
  it('compares numbers by value, and keeps each folder together', async () => {
    const sorted = ['App.a', 'App.z', 'app', 'app.b', 'app-x', 'part-0', 'part-02', 'part-2', 'part-19', 'Zone'];
    expect([...(await sortNaturally(sorted.toReversed()))()]).toEqual(sorted);
  });

  it('merges many runs, and resumes after a key that no longer exists', async () => {
    const sorted = Array.from({ length: 3_500 }, (_, n) => `key-${2 * n}`);
    expect([...(await sortNaturally(sorted.toSorted()))('key-19')]).toEqual(sorted.slice(10));
  });
});
