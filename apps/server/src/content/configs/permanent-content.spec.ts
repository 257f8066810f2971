import { inverseOf, jsonText } from '@config-guardian/values';
import {
  aContext,
  addConfig,
  addSchema,
  aConfigMachine,
  consensusOf,
} from '../../../../../test/support/content/config-machine';
import { stopJobThreads } from '../../common/threads/jobs';
import { temporaryValues } from '../pending-changes/change-request.table';
import { parseSettings } from '../../common/settings/settings';
import { WorkerPool } from '../../common/threads/worker-pool';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import { ConfigList } from './config-list';

it('computes large permanent contents in a worker thread, and counts them toward the response limit', async () => {
  const machine = aConfigMachine();
  addSchema(machine, 's');
  for (const key of ['a', 'b']) addConfig(machine, 'p1', key, 's');
  const original = 'x'.repeat(20_000);
  const rows = { list: () => [{ requestId: 'sale', inverse: jsonText(inverseOf(original, 1)) }] };
  const { state } = consensusOf(machine);
  const withDeleted = (table: never) => (table === temporaryValues ? rows : state.withDeleted(table));
  const consensus = { state: { of: (table: never) => state.of(table), withDeleted } } as unknown as ConsensusService;
  const list = new ConfigList(consensus, { ...parseSettings({}), maxResponseBytes: 30_000 });
  const run = jest.spyOn(WorkerPool.prototype, 'run');
  const read = (cursor?: string) =>
    list.list('p1', { limit: 50, include: 'content', ...(cursor && { cursor }) }, aContext());
  try {
    const { items, nextCursor } = await read();
    expect(items).toMatchObject([{ key: 'a', permanentContent: { text: jsonText(original) } }]);
    expect(run).toHaveBeenCalled();
    expect(await read(nextCursor ?? '')).toMatchObject({ items: [{ key: 'b' }], nextCursor: null });
  } finally {
    run.mockRestore();
    await stopJobThreads();
  }
});
