import type { PinoLogger } from 'nestjs-pino';
import { changeRequests, changeRequestTimers } from './core/change-request.table';
import type { ConsensusService } from '../consensus/consensus.service';
import type { LeaderTasks } from '../consensus/leader-tasks';
import type { TemporaryChangeExpiry } from './temporary-change-expiry';
import type { ChangeRequestPublisher } from './change-request-publisher';
import { ChangeRequestScheduler } from './change-request-scheduler';

it('processes later change requests when an earlier one fails, and retries the failed one', async () => {
  const rows = ['first', 'second'].map((id) => ({
    id,
    requestId: id,
    at: '2026-01-01',
    state: 'published',
    tokenId: null,
  }));
  const tables = new Map<unknown, object>([
    [changeRequestTimers, { all: () => rows }],
    [changeRequests, { all: () => rows, get: (id: string) => rows.find((row) => row.id === id) }],
  ]);
  const state = { of: (table: unknown) => tables.get(table) };
  const consensus = { now: Date.UTC(2026, 1), state } as unknown as ConsensusService;
  const expiredIds: string[] = [];
  let finish = (): void => undefined;
  const expire = async ({ id }: { readonly id: string }): Promise<void> => {
    expiredIds.push(id);
    if (id === 'second') finish();
    else throw new Error('concurrent modification');
  };
  const warn = jest.fn();
  const scheduler = new ChangeRequestScheduler(
    consensus,
    {} as LeaderTasks,
    {} as ChangeRequestPublisher,
    { expire } as unknown as TemporaryChangeExpiry,
    { warn } as unknown as PinoLogger,
  );
  for (const round of [1, 2]) {
    const finished = new Promise<void>((resolve) => (finish = resolve));
    await scheduler.perform();
    await finished;
    await new Promise(setImmediate);
    expect(expiredIds).toHaveLength(2 * round);
    expect(warn).toHaveBeenCalledTimes(round);
  }
});
