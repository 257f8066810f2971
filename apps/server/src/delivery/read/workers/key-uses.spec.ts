import { maxKnownAddresses, WorkerKeyUses } from './key-uses';

const key = { projectId: 'shop', apiKeyHash: 'hash' };

beforeEach(() => jest.useFakeTimers({ now: 0 }));
afterEach(() => jest.useRealTimers());

function aWorker() {
  const uses = new WorkerKeyUses();
  return (addresses: readonly string[], apiKey = key) => {
    for (const address of addresses) uses.add(apiKey, address);
    return uses.drain().flatMap(({ countsByAddress }) => countsByAddress.map((entry) => entry.join(' x')));
  };
}

it('reports each address of a key once an hour, and one read of each key that is still in use', () => {
  const report = aWorker();
  expect(report(['a', 'b', 'a'])).toEqual(['a x1', 'b x1']);
  expect(report(['a', 'b', 'c'])).toEqual(['a x1', 'c x1']);
  expect(report(['a', 'b'], { ...key, apiKeyHash: 'other' })).toEqual(['a x1', 'b x1']);
  jest.setSystemTime(3_600_000);
  expect(report([])).toEqual([]);
  expect(report(['a', 'b'])).toEqual(['a x1', 'b x1']);
});

it('reports every read from the addresses that it has no room to remember', () => {
  const report = aWorker();
  report(Array.from({ length: maxKnownAddresses }, (_, n) => String(n)));
  expect(report(['0', '1', 'late', 'late'])).toEqual(['0 x1', 'late x2']);
});
