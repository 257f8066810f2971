import type { PinoLogger } from 'nestjs-pino';
import { setImmediate } from 'node:timers/promises';
import { reject } from '../../../common/problems/rejected';
import type { ConsensusService } from '../../../storage/consensus/consensus.service';
import type { LeaderTasks } from '../../../storage/consensus/leader-tasks';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import type { ChangeRequestContents } from '../reading/change-request-contents';
import type { ChangeRequestPublisher } from './change-request-publisher';
import { ChangeRequestScheduler } from './change-request-scheduler';
import { changeRequests, changeRequestTimers } from '../../../content/pending-changes/change-request.table';
import type { TemporaryChangeExpiry } from './temporary-change-expiry';

interface DueStep {
  readonly id: string;
  readonly minute: number;
  readonly state: 'open' | 'published';
  readonly openedIndex: number;
  readonly keys: readonly string[];
  readonly stages?: string;
}

/** Runs one pass of the scheduler, and returns the IDs in the order in which it tried them. */
async function runSteps(steps: readonly DueStep[], failingId?: string): Promise<readonly string[]> {
  const rows = steps.map((step) => ({
    ...step,
    requestId: step.id,
    tokenId: null,
    at: `2026-01-01T09:0${step.minute}:00.000Z`,
  }));
  const tables = new Map<unknown, object>([
    [rollouts, { get: () => undefined }],
    [changeRequestTimers, { all: () => rows }],
    [changeRequests, { all: () => rows, get: (id: string) => rows.find((row) => row.id === id) }],
  ]);
  const consensus = { now: Date.UTC(2026, 1), state: { of: (table: unknown) => tables.get(table) } };
  const tried: string[] = [];
  const run = async ({ id }: DueStep): Promise<boolean> => {
    tried.push(id);
    if (id === failingId) throw new Error('the cluster is busy');
    return true;
  };
  const read = async ({ keys }: DueStep) => ({ items: keys.map((key) => ({ projectId: 'p1', key })) });
  await new ChangeRequestScheduler(
    consensus as unknown as ConsensusService,
    {} as LeaderTasks,
    { publishDue: run } as unknown as ChangeRequestPublisher,
    { read } as unknown as ChangeRequestContents,
    { expire: run, isWaitingForRestore: () => false } as unknown as TemporaryChangeExpiry,
    { warn: jest.fn() } as unknown as PinoLogger,
  ).perform();
  await setImmediate();
  return tried;
}

it('runs due steps by time, expiries first, then in opening order', async () => {
  const order = await runSteps([
    { id: 'earlier', minute: 0, state: 'open', openedIndex: 9, keys: ['a'] },
    { id: 'opened second', minute: 1, state: 'open', openedIndex: 2, keys: ['a'] },
    { id: 'opened first', minute: 1, state: 'open', openedIndex: 1, keys: ['a'] },
    { id: 'expiry', minute: 1, state: 'published', openedIndex: 3, keys: ['a'] },
  ]);
  expect(order).toEqual(['earlier', 'expiry', 'opened first', 'opened second']);
});

it.each(['open', 'published'] as const)(
  'holds back only the steps that depend on a %s one that must be retried',
  async (state) => {
    const steps: readonly DueStep[] = [
      { id: 'failing', minute: 0, state, openedIndex: 1, keys: ['a'] },
      { id: 'same config', minute: 1, state: 'open', openedIndex: 2, keys: ['a', 'b'] },
      { id: 'config of a held step', minute: 2, state: 'open', openedIndex: 3, keys: ['b'] },
      { id: 'unrelated', minute: 3, state: 'open', openedIndex: 4, keys: ['c'] },
    ];
    expect(await runSteps(steps, 'failing')).toEqual(['failing', 'unrelated']);
  },
);

it.each([
  ['a rollout that cannot start', { stages: '[]' }, ['failing', 'expiry']],
  ['a schedule that must be retried', {}, ['failing']],
])('decides whether an expiry waits for %s', async (_name, fields, tried) => {
  const steps: readonly DueStep[] = [
    { id: 'failing', minute: 0, state: 'open', openedIndex: 1, keys: ['a'], ...fields },
    { id: 'expiry', minute: 1, state: 'published', openedIndex: 2, keys: ['a'] },
    { id: 'schedule', minute: 2, state: 'open', openedIndex: 3, keys: ['a'] },
  ];
  expect(await runSteps(steps, 'failing')).toEqual(tried);
});

it('logs once why a due rollout cannot start, and fails it with that reason after five minutes', async () => {
  const row = { id: 'r', requestId: 'r', state: 'open', stages: '[]', tokenId: null, at: '2026-01-01T09:00:00.000Z' };
  const of = (table: unknown) => ({ all: () => [row], get: () => (table === changeRequests ? row : undefined) });
  const consensus = { now: Date.parse(row.at), state: { of }, executeAsSystem: jest.fn() };
  const warn = jest.fn();
  const scheduler = new ChangeRequestScheduler(
    consensus as unknown as ConsensusService,
    {} as LeaderTasks,
    { publishDue: () => reject('not-ready', 'node-5 is down.') } as unknown as ChangeRequestPublisher,
    { read: async () => ({ items: [] }) } as unknown as ChangeRequestContents,
    { isWaitingForRestore: () => false } as unknown as TemporaryChangeExpiry,
    { warn } as unknown as PinoLogger,
  );
  for (const elapsedMs of [0, 299_000, 1_000]) {
    expect(consensus.executeAsSystem).not.toHaveBeenCalled();
    consensus.now += elapsedMs;
    await scheduler.runPass();
  }
  expect(warn).toHaveBeenCalledTimes(1);
  expect(consensus.executeAsSystem).toHaveBeenCalledWith(
    expect.anything(),
    expect.objectContaining({ as: 'failed', problem: 'The rollout could not start for 5 minutes. node-5 is down.' }),
  );
});
