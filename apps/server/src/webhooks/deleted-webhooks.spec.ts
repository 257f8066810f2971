import { aMachineWithMembers, asRoot } from '../../../../test/support/access/members';
import type { MachineWithLog } from '../../../../test/support/storage/state-machine';
import { deletions } from '../storage/consensus/deletions/deletions.table';
import { hardDeleteProject } from '../access/projects/commands/hard-delete-project.command';
import { createWebhook } from './commands/create-webhook.command';
import { deleteWebhook } from './commands/delete-webhook.command';
import { recordWebhookProgress } from './commands/record-webhook-progress.command';
import { removeWebhook } from './commands/remove-webhook.command';
import { restoreWebhook } from './commands/restore-webhook.command';
import { testWebhook } from './commands/test-webhook.command';
import { deliveriesOf, maxWebhooksPerProject, viewOf } from './webhook.rules';
import { webhooksFeature } from './webhooks.feature';
import { webhookDeliveries, webhookSenders, webhooks } from './webhooks.table';

const ids = { projectId: 'shop', webhookId: 'hook' };
const deletion = { ...ids, ifMatch: null };
const hook = { url: 'https://hooks.example.com/', description: 'rings', events: ['config.changed'], secret: 'first' };
const asAdam = { actor: 'adam' };
const afterRetention = Date.UTC(2026, 0, 3);

function aMachineWithWebhook(): MachineWithLog {
  const machine = aMachineWithMembers(webhooksFeature);
  machine.run(createWebhook, { ...ids, ...hook }, asAdam);
  return machine;
}

describe('a deleted webhook', () => {
  it('is hidden with its secret and deliveries, and resumes with the next event when restored', () => {
    const machine = aMachineWithWebhook();
    const { state } = machine;
    const delivery = { type: 'config.changed', attempts: 1, lastAttemptAt: null, lastResult: null };
    const deliveries = [
      { ...delivery, index: 7, nextAttemptAt: null },
      { ...delivery, index: 8, nextAttemptAt: '2026-01-01T00:00:00.000Z' },
    ];
    const progress = { webhookId: 'hook', position: 8, failingSince: '2026-01-01T00:00:00.000Z', deliveries };
    machine.run(recordWebhookProgress, { webhooks: [progress] });
    const before = state.of(webhooks).get('hook');
    machine.run(deleteWebhook, deletion, asAdam);
    for (const table of [webhooks.name, webhookSenders.name, webhookDeliveries.name])
      expect([table, ...state.of({ name: table } as typeof webhooks).all()]).toEqual([table]);
    expect(machine.expectRejection(testWebhook, ids, asAdam)).toBe('webhook-not-found');
    // Sent by a leader that has not seen the deletion yet.
    machine.run(recordWebhookProgress, { webhooks: [{ ...progress, position: 9 }] });

    const restored = machine.run(restoreWebhook, ids, asAdam);
    expect(restored).toEqual({ ...before, modIndex: machine.index, updatedAt: restored.updatedAt });
    expect(state.of(webhookSenders).get('hook')).toMatchObject({ secret: 'first', position: machine.index });
    expect(viewOf(state, restored)).toMatchObject({ enabled: true, failingSince: null });
    expect(deliveriesOf(state, 'hook').map(({ index }) => index)).toEqual([7]);
    expect([...state.of(deletions).all()]).toEqual([]);
  });

  it('can be restored only by project administrators, and only within the webhook limit', () => {
    const machine = aMachineWithWebhook();
    expect(machine.expectRejection(restoreWebhook, ids, asAdam)).toBe('webhook-not-found');
    machine.run(deleteWebhook, deletion, asAdam);
    expect(machine.expectRejection(restoreWebhook, ids, { actor: 'edith' })).toBe('forbidden');
    for (let n = 0; n < maxWebhooksPerProject; n++)
      machine.run(createWebhook, { ...ids, ...hook, webhookId: `${n}` }, asAdam);
    expect(machine.expectRejection(restoreWebhook, ids, asAdam)).toBe('too-many-webhooks');
    machine.run(deleteWebhook, { ...deletion, webhookId: '0' }, asAdam);
    machine.run(restoreWebhook, ids, asAdam);
  });

  it('is purged after a day, or with its project', () => {
    const machine = aMachineWithWebhook();
    machine.run(createWebhook, { ...ids, ...hook, webhookId: 'other' }, asAdam);
    for (const webhookId of ['hook', 'other']) machine.run(deleteWebhook, { ...deletion, webhookId }, asAdam);
    expect(machine.expectRejection(removeWebhook, { webhookId: 'hook' })).toBe('webhook-not-found');
    expect(machine.expectRejection(restoreWebhook, ids, { ...asAdam, at: afterRetention })).toBe('webhook-not-found');
    expect(machine.run(removeWebhook, { webhookId: 'hook' })).toEqual({ projectId: 'shop' });
    machine.run(hardDeleteProject, { projectId: 'shop', ifMatch: null }, asRoot);
    expect(machine.run(removeWebhook, { webhookId: 'other' })).toBeNull();
    const names = [webhooks.name, webhookSenders.name, deletions.name];
    expect(names.flatMap((name) => [...machine.state.table(name).rows()])).toEqual([]);
  });
});
