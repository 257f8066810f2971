import { aMachineWithMembers, asRoot } from '../../../../../test/support/access/members';
import { keysNamed, lastUsedOnOf, minVersionForApiKeyUses, trackingStartOf } from './api-key-use.rules';
import { recordApiKeyUse } from './commands/record-api-key-use.command';
import { regenerateApiKey } from './commands/regenerate-api-key.command';
import { apiKeyUses } from './projects.table';

function aProject() {
  const machine = aMachineWithMembers();
  machine.state.clusterVersion = minVersionForApiKeyUses;
  return {
    state: machine.state,
    record: (hash: string, usedOn: string, today = usedOn) =>
      machine.append(recordApiKeyUse, { uses: [{ hash, usedOn }] }, { at: Date.parse(today) }),
    rotate: (apiKeyHash: string, graceMs: number) =>
      machine.run(regenerateApiKey, { projectId: 'shop', apiKeyHash, apiKeyHint: '', graceMs, ifMatch: null }, asRoot),
  };
}

it('keeps the latest day of use, but never a future one', () => {
  const { state, record } = aProject();
  record('shop-key', '2026-06-02');
  record('shop-key', '2026-06-01', '2026-06-03');
  expect(lastUsedOnOf(state, 'shop-key')).toBe('2026-06-02');
  record('shop-key', '2030-01-01', '2026-06-04');
  expect(lastUsedOnOf(state, 'shop-key')).toBe('2026-06-04');
});

it('remembers since when uses are stored', () => {
  const { state, record } = aProject();
  expect(trackingStartOf(state)).toBeUndefined();
  record('shop-key', '2026-06-01');
  record('shop-key', '2026-06-02');
  expect(trackingStartOf(state)).toBe('2026-06-01');
});

it('lists a replaced key under its name until it is revoked, and then deletes its use', () => {
  const { state, record, rotate } = aProject();
  record('shop-key', '2026-06-01');
  rotate('second-key', 60_000);
  expect(keysNamed(state, 'shop', 'default')).toHaveLength(2);
  rotate('third-key', 0);
  expect(keysNamed(state, 'shop', 'default')).toMatchObject([{ hash: 'third-key' }]);
  record('third-key', '2026-06-02');
  record('second-key', '2026-06-02');
  expect(Array.from(state.of(apiKeyUses).all(), ({ hash }) => hash)).toEqual(['third-key']);
});
