import { aMachineWithMembers, asRoot } from '../../../../../test/support/access/members';
import { aKeyUsage, aLogger } from '../../../../../test/support/delivery/key-usage';
import { aConsensus } from '../../../../../test/support/storage/consensus';
import { lastUsedOnOf, minVersionForApiKeyUses } from '../../access/projects/api-key-use.rules';
import { createApiKey } from '../../access/projects/commands/create-api-key.command';
import { recordApiKeyUse } from '../../access/projects/commands/record-api-key-use.command';
import { Rejected } from '../../common/problems/rejected';
import { ApiKeyUsageRecorder } from './api-key-usage-recorder';

const minuteMs = 60_000;
const defaultKey = { projectId: 'shop', apiKeyHash: 'shop-key' };
const namedKey = { projectId: 'shop', apiKeyHash: 'orders-key' };

beforeEach(() => {
  const now = new Date('2026-06-01T23:55:00Z');
  jest.useFakeTimers({ now, doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] });
});
afterEach(() => jest.useRealTimers());

function aNode() {
  const machine = aMachineWithMembers();
  machine.state.clusterVersion = minVersionForApiKeyUses;
  machine.run(createApiKey, { projectId: 'shop', name: 'orders', configs: null, hash: 'orders-key', hint: '' }, asRoot);
  const { consensus } = aConsensus(machine);
  const { logger, lines } = aLogger();
  const usage = aKeyUsage(consensus, logger);
  const recorder = new ApiKeyUsageRecorder(consensus, usage, logger);
  recorder.onModuleInit();
  return {
    machine,
    consensus,
    usage,
    recorder,
    execute: jest.spyOn(consensus, 'executeAsSystem'),
    days: () => [defaultKey, namedKey].map(({ apiKeyHash }) => lastUsedOnOf(machine.state, apiKeyHash)),
    warnings: () => lines.filter(({ level }) => level === 'warn'),
  };
}

it('stores the uses of all keys in one entry within a minute, and then nothing more that day', async () => {
  const { usage, execute, days } = aNode();
  for (const key of [defaultKey, namedKey]) usage.record(key, '');
  await jest.advanceTimersByTimeAsync(minuteMs);
  expect(days()).toEqual(['2026-06-01', '2026-06-01']);
  for (const key of [defaultKey, { projectId: 'shop', apiKeyHash: 'revoked' }]) usage.record(key, '');
  await jest.advanceTimersByTimeAsync(10 * minuteMs);
  expect(execute).toHaveBeenCalledTimes(1);
});

it('proposes nothing that another node has stored', async () => {
  const { machine, usage, execute } = aNode();
  machine.append(recordApiKeyUse, { uses: [{ hash: 'shop-key', usedOn: '2026-06-01' }] }, { at: Date.now() });
  usage.record(defaultKey, '');
  await jest.advanceTimersByTimeAsync(minuteMs);
  expect(execute).not.toHaveBeenCalled();
});

it('stores each day on which a stream stays open', async () => {
  const { usage, days } = aNode();
  usage.record(defaultKey, '');
  usage.recordStream(namedKey);
  await jest.advanceTimersByTimeAsync(6 * minuteMs);
  expect(days()).toEqual(['2026-06-01', '2026-06-02']);
});

it('retries without another use while there is no leader, and then stores the day of the use', async () => {
  const { usage, execute, days, warnings } = aNode();
  execute.mockRejectedValue(new Rejected('no-leader'));
  usage.record(defaultKey, '');
  await jest.advanceTimersByTimeAsync(6 * minuteMs);
  expect(warnings()).not.toEqual([]);
  execute.mockRestore();
  await jest.advanceTimersByTimeAsync(minuteMs);
  expect(days()).toEqual(['2026-06-01', undefined]);
});

it('waits for the end of a rolling upgrade, and stops at shutdown', async () => {
  const { machine, usage, recorder, days, warnings } = aNode();
  machine.state.clusterVersion = minVersionForApiKeyUses - 1;
  usage.record(defaultKey, '');
  await jest.advanceTimersByTimeAsync(minuteMs);
  expect([days(), warnings()]).toEqual([[undefined, undefined], []]);
  machine.state.clusterVersion = minVersionForApiKeyUses;
  await jest.advanceTimersByTimeAsync(minuteMs);
  usage.record(namedKey, '');
  recorder.onModuleDestroy();
  await jest.advanceTimersByTimeAsync(minuteMs);
  expect(days()).toEqual(['2026-06-01', undefined]);
});

it('flushes a use that an attempt in progress lacks', async () => {
  const { usage, recorder, days } = aNode();
  usage.record(defaultKey, '');
  void recorder.store();
  usage.record(namedKey, '');
  await recorder.flush();
  expect(days()).toEqual(['2026-06-01', '2026-06-01']);
});

it('gives the flush a second, and lets the shutdown continue if that is not enough', async () => {
  const { usage, recorder, execute, warnings } = aNode();
  execute.mockRejectedValue(new Rejected('no-leader'));
  usage.record(defaultKey, '');
  await recorder.flush();
  expect(execute).toHaveBeenCalledWith(recordApiKeyUse, expect.anything(), 1_000);
  expect(warnings()).toHaveLength(1);
});
