import * as fc from 'fast-check';
import { setImmediate as turn } from 'node:timers/promises';
import {
  addConfig,
  addSchema,
  aConfigMachine,
  noPrecondition,
  root,
} from '../../../../../../test/support/content/config-machine';
import { ReadFeedFixture, keys, testApiKeys } from '../../../../../../test/support/delivery/read-feed-fixture';
import type { MachineWithLog } from '../../../../../../test/support/storage/state-machine';
import { createConfig } from '../../../content/configs/commands/create-config.command';
import { deleteConfig } from '../../../content/configs/commands/delete-config.command';
import { updateConfig } from '../../../content/configs/commands/update-config.command';
import type { AppliedEntry } from '../../../storage/consensus/state-machine';
import { hashApiKey } from '../../../access/projects/api-key';
import { deleteProject } from '../../../access/projects/commands/delete-project.command';
import { regenerateApiKey } from '../../../access/projects/commands/regenerate-api-key.command';
import { restoreProject } from '../../../access/projects/commands/restore-project.command';
import type { ServedConfigs } from '../served-configs';
import type { Replica } from './replica';

/** Long enough that each config is sent in its own batch during a full sync. */
const filler = 'x'.repeat(130_000);

/** Applies one of several kinds of write. Some of them are rejected, as in production. */
function write(machine: MachineWithLog, kind: number, n: number): AppliedEntry {
  const key = keys[n % keys.length] ?? 'a';
  const target = { projectId: 'p1', key };
  const content = { content: `"${filler}${n}"`, schemaId: 's', closure: [{ schemaId: 's', version: 1 }] };
  const apiKeyHash = hashApiKey(testApiKeys[n % testApiKeys.length] ?? '');
  switch (kind) {
    case 0:
      return machine.append(createConfig, { ...target, ...content } as never, root);
    case 1:
      return machine.append(
        updateConfig,
        { ...target, ...content, ...noPrecondition, namesSchema: false } as never,
        root,
      );
    case 2:
      return machine.append(deleteConfig, { ...target, ...noPrecondition }, root);
    case 3:
      return machine.append(
        regenerateApiKey,
        { projectId: 'p1', apiKeyHash, apiKeyHint: 'hint', graceMs: 0, ifMatch: null },
        root,
      );
    case 4:
      return machine.append(deleteProject, { projectId: 'p1', ifMatch: null }, root);
    default:
      return machine.append(restoreProject, { projectId: 'p1' }, root);
  }
}

type Batch = readonly (readonly [kind: number, n: number])[];

type Step =
  | { readonly do: 'write'; readonly batch: Batch }
  | { readonly do: 'confirm'; readonly worker: number; readonly batch: Batch }
  | { readonly do: 'turn' | 'join' | 'replace' };

const batch = fc.array(fc.tuple(fc.constantFrom(0, 0, 1, 1, 2, 3, 4, 5), fc.nat(11)), { minLength: 1, maxLength: 4 });
const writeStep = fc.record({ do: fc.constant('write' as const), batch });
const confirmStep = fc.record({ do: fc.constant('confirm' as const), worker: fc.nat(5), batch });
const turnOrJoinStep = fc.record({ do: fc.constantFrom('turn' as const, 'turn' as const, 'join' as const) });
const replaceStep = fc.record({ do: fc.constant('replace' as const) });
const aStep: fc.Arbitrary<Step> = fc.oneof(
  { weight: 4, arbitrary: writeStep },
  { weight: 3, arbitrary: confirmStep },
  { weight: 3, arbitrary: turnOrJoinStep },
  { weight: 1, arbitrary: replaceStep },
);

async function runSteps(steps: readonly Step[]): Promise<void> {
  const machine = aConfigMachine();
  addSchema(machine, 's');
  addConfig(machine, 'p1', 'a', 's');
  const workers = new ReadFeedFixture(machine);
  workers.join();
  const confirmations: Promise<void>[] = [];
  const apply = (batch: Batch): void =>
    workers.apply(
      batch.map(
        ([kind, n]) =>
          () =>
            write(machine, kind, n),
      ),
    );
  const confirm = (replica: Replica, batch: Batch): void => {
    const pending = { replica, minIndex: workers.applied };
    workers.pendingBarriers.add(pending);
    workers.beforeConfirmed.push(() => apply(batch));
    const confirmed = replica.confirm().then(() => {
      workers.check(replica);
      if (replica.isServing) expect(replica.index).toBeGreaterThanOrEqual(pending.minIndex);
    });
    confirmations.push(confirmed);
    confirmed.catch(() => undefined);
  };
  for (const step of steps) {
    if (step.do === 'write')
      workers.apply(
        step.batch.map(
          ([kind, n]) =>
            () =>
              write(machine, kind, n),
        ),
      );
    else if (step.do === 'confirm')
      confirm(workers.replicas[step.worker % workers.replicas.length] as Replica, step.batch);
    else if (step.do === 'join') workers.join();
    else if (step.do === 'replace') workers.replace();
    else await turn();
    for (const replica of workers.replicas) workers.check(replica);
  }
  await Promise.all(confirmations);
  // Confirmations in the same turn are batched, so some changes are still waiting for one.
  for (const change of workers.beforeConfirmed.splice(0)) change();
  for (let n = 0; n < 500 && workers.replicas.some(({ isServing }) => !isServing); n++) await turn();
  for (const replica of workers.replicas) {
    expect(replica.isServing).toBe(true);
    await replica.confirm();
    expect(replica.index).toBe(workers.applied);
    workers.check(replica);
  }
  workers.close();
}

/** Checks monotonic reads: after one worker has served a state, no other worker serves an older one. */
async function catchUp(batches: readonly Batch[]): Promise<void> {
  const machine = aConfigMachine();
  addSchema(machine, 's');
  const workers = new ReadFeedFixture(machine);
  workers.join();
  workers.join();
  for (let n = 0; n < 100 && workers.replicas.some(({ isServing }) => !isServing); n++) await turn();
  let servedIndex = 0;
  for (const [n, batch] of batches.entries()) {
    workers.apply(
      batch.map(
        ([kind, m]) =>
          () =>
            write(machine, kind, m),
      ),
    );
    const replica = workers.replicas[n % 2] as Replica;
    expect(replica.isBehind).toBe(true);
    await replica.catchUp();
    expect(replica.index).toBeGreaterThanOrEqual(Math.max(servedIndex, workers.applied));
    servedIndex = replica.index;
    workers.check(replica);
  }
  workers.close();
}

describe('ReadFeed', () => {
  it('catches a worker up to the state that another has served', async () => {
    await fc.assert(fc.property(fc.array(batch, { maxLength: 10 }), catchUp), { numRuns: 30 });
  });

  it('confirms a worker only after all earlier changes, and keeps each index consistent', async () => {
    await fc.assert(fc.property(fc.array(aStep, { maxLength: 40 }), runSteps), { numRuns: 100 });
  });

  it('does not replay stale changes to a worker that starts after all others died', async () => {
    const machine = aConfigMachine();
    addSchema(machine, 's');
    addConfig(machine, 'p1', 'a', 's');
    const workers = new ReadFeedFixture(machine);
    workers.join();
    // A config and an API key change just as the workers die, and again while there are none.
    workers.apply([() => write(machine, 1, 0), () => write(machine, 3, 0)]);
    workers.leave();
    workers.apply([() => write(machine, 1, 4), () => write(machine, 3, 1)]);
    await turn();
    workers.join();
    const [replica] = workers.replicas as [Replica];
    for (let n = 0; n < 100 && !replica.isServing; n++) await turn();
    expect(replica.isServing).toBe(true);
    workers.check(replica);
    workers.close();
  });

  it('immediately declines confirmations while the node is not ready', async () => {
    const workers = new ReadFeedFixture(aConfigMachine());
    workers.join();
    const [replica] = workers.replicas as [Replica];
    for (let n = 0; n < 100 && !replica.isServing; n++) await turn();
    expect(replica.isServing).toBe(true);
    workers.readiness.wait('for the test');
    await expect(replica.confirm()).rejects.toThrow('could not confirm');
    for (let n = 0; n < 10 && replica.isServing; n++) await turn();
    expect(replica.isServing).toBe(false);
    workers.readiness.open();
    for (let n = 0; n < 10 && !replica.isServing; n++) await turn();
    expect(replica.isServing).toBe(true);
    workers.close();
  });
});

it('keeps the batches of a full sync small even if secrets expand the configs', async () => {
  const machine = aConfigMachine();
  addSchema(machine, 's');
  for (const key of keys) addConfig(machine, 'p1', key, 's');
  const tryResolve = (row: object) => ({ ...row, content: `"${filler}${filler}"` });
  const workers = new ReadFeedFixture(machine, { tryResolve } as unknown as ServedConfigs);
  workers.join();
  while (!workers.replicas[0]?.isServing) await turn();
  expect(workers.replicas[0].config('p1', 'd')).toMatchObject({ content: expect.stringContaining(filler) });
  expect(workers.configsPerMessage.filter((count) => count > 0)).toEqual(keys.map(() => 1));
  workers.close();
});
