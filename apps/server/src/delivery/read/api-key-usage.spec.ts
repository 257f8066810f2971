import { ApiKeyUsage } from './api-key-usage';

afterEach(() => jest.restoreAllMocks());

it('counts an API key as used until its last stream closes', () => {
  const now = jest.spyOn(Date, 'now').mockReturnValue(1);
  const usage = new ApiKeyUsage();
  usage.record({ projectId: 'shop', apiKeyHash: 'read' });
  const closeFirst = usage.recordStream({ projectId: 'shop', apiKeyHash: 'watched' });
  const closeSecond = usage.recordStream({ projectId: 'shop', apiKeyHash: 'watched' });
  closeFirst();
  now.mockReturnValue(2);
  expect(usage.lastUsedAtMs('shop')).toBe(2);
  closeSecond();
  now.mockReturnValue(3);
  expect(usage.list('shop')).toEqual([
    { apiKeyHash: 'read', usedAtMs: 1 },
    { apiKeyHash: 'watched', usedAtMs: 2 },
  ]);
});
