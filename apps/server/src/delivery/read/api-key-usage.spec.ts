import { aMachineWithMembers, asRoot } from '../../../../../test/support/access/members';
import { aKeyUsage, aLogger } from '../../../../../test/support/delivery/key-usage';
import { aConsensus } from '../../../../../test/support/storage/consensus';
import { regenerateApiKey } from '../../access/projects/commands/regenerate-api-key.command';

beforeEach(() => jest.useFakeTimers({ now: 1 }));
afterEach(() => jest.useRealTimers());

function aNode() {
  const machine = aMachineWithMembers();
  const { logger, lines } = aLogger();
  return { machine, lines, usage: aKeyUsage(aConsensus(machine).consensus, logger) };
}

it('counts an API key as used until its last stream closes', () => {
  const { usage } = aNode();
  usage.record({ projectId: 'shop', apiKeyHash: 'read' }, '192.0.2.1');
  const closeFirst = usage.recordStream({ projectId: 'shop', apiKeyHash: 'watched' });
  const closeSecond = usage.recordStream({ projectId: 'shop', apiKeyHash: 'watched' });
  closeFirst();
  jest.setSystemTime(2);
  expect(usage.lastUsedAtMs('shop')).toBe(2);
  closeSecond();
  jest.setSystemTime(3);
  expect(usage.list('shop')).toEqual([
    { apiKeyHash: 'read', usedAtMs: 1 },
    { apiKeyHash: 'watched', usedAtMs: 2 },
  ]);
});

it('logs a replaced key apart from its successor, and a key that a worker reports after its revocation', () => {
  const { machine, usage, lines } = aNode();
  const successor = { projectId: 'shop', apiKeyHash: 'next-key', apiKeyHint: 'next', graceMs: 60_000, ifMatch: null };
  machine.run(regenerateApiKey, successor, asRoot);
  for (const apiKeyHash of ['shop-key', 'next-key', 'revoked-key', 'shop-key'])
    usage.record({ projectId: 'shop', apiKeyHash }, '192.0.2.1');
  expect(lines).toMatchObject(['hint', 'next', null].map((apiKeyHint) => ({ apiKeyName: 'default', apiKeyHint })));
});
