import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import { aMachineWithMembers, asRoot } from '../../../../../test/support/access/members';
import type { LeaderTasks } from '../../storage/consensus/leader-tasks';
import { regenerateApiKey } from './commands/regenerate-api-key.command';
import { ApiKeyExpiry } from './api-key-expiry';
import { apiKeys } from './projects.table';

const noon = Date.UTC(2026, 5, 1, 12);
const regeneratePayload = (graceMs: number) => ({
  projectId: 'shop',
  apiKeyHash: 'second',
  apiKeyHint: 'cond',
  graceMs,
  ifMatch: null,
});

function aTask() {
  const machine = aMachineWithMembers();
  const { consensus, events } = aConsensus(machine);
  const task = new ApiKeyExpiry(consensus, { register: () => undefined } as unknown as LeaderTasks, events);
  task.onModuleInit();
  const validKeys = () => Array.from(machine.state.of(apiKeys).all(), ({ hash }) => hash).sort();
  return { machine, consensus, task, validKeys };
}

describe('ApiKeyExpiry', () => {
  beforeEach(() => jest.useFakeTimers({ now: noon, doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] }));
  afterEach(() => jest.useRealTimers());

  it('expires a replaced key exactly when its grace period ends', async () => {
    const { machine, consensus, task, validKeys } = aTask();
    await task.perform();
    await consensus.execute(regenerateApiKey, regeneratePayload(1000), aContext({ actorId: 'adam' }));
    const { index } = machine;
    jest.setSystemTime(noon + 999);
    await task.perform();
    expect([machine.index, validKeys()]).toEqual([index, ['second', 'shop-key']]);
    jest.setSystemTime(noon + 1000);
    await task.perform();
    expect([machine.index, validKeys()]).toEqual([index + 1, ['second']]);
    await task.perform();
    expect(machine.index).toBe(index + 1);
  });

  it('finds keys that were replaced before the node started or that arrived in a snapshot', async () => {
    const { machine, task, validKeys } = aTask();
    machine.run(regenerateApiKey, regeneratePayload(1000), { ...asRoot, at: noon });
    jest.setSystemTime(noon + 1000);
    await task.perform();
    expect(validKeys()).toEqual(['second']);
    machine.run(regenerateApiKey, { ...regeneratePayload(1000), apiKeyHash: 'third' }, { ...asRoot, at: noon + 1000 });
    jest.setSystemTime(noon + 2000);
    await task.perform();
    expect(validKeys()).toEqual(['third']);
  });
});
