import { aMachineWithMembers, aProject, asRoot } from '../../../../test/support/access/members';
import type { MachineWithLog } from '../../../../test/support/storage/state-machine';
import { deleteProject } from '../access/projects/commands/delete-project.command';
import { createWebhook } from './commands/create-webhook.command';
import { deleteWebhook } from './commands/delete-webhook.command';
import { disableWebhook } from './commands/disable-webhook.command';
import { recordWebhookProgress, type WebhookProgress } from './commands/record-webhook-progress.command';
import { redeliverWebhook } from './commands/redeliver-webhook.command';
import { rotateWebhookSecret } from './commands/rotate-webhook-secret.command';
import { testWebhook } from './commands/test-webhook.command';
import { updateWebhook } from './commands/update-webhook.command';
import { deliveriesOf, maxPendingDeliveries, maxWebhooksPerProject, viewOf } from './webhook.rules';
import { webhooksFeature } from './webhooks.feature';
import { webhookSenders, webhooks } from './webhooks.table';

const noon = Date.UTC(2026, 5, 1, 12);
const ids = { projectId: 'shop', webhookId: 'hook' };
const hook = {
  ...ids,
  url: 'https://hooks.example.com/with-a-token',
  description: null,
  secret: 'the first secret',
  events: ['config.changed'],
};
const asAdam = { actor: 'adam', at: noon };

function aMachineWithWebhook(): MachineWithLog {
  const machine = aMachineWithMembers(webhooksFeature);
  machine.run(createWebhook, hook, asAdam);
  return machine;
}

const senderOf = ({ state }: MachineWithLog) => state.of(webhookSenders).get('hook');
const delivery = (index: number, isWaiting: boolean): WebhookProgress['deliveries'][number] => ({
  index,
  type: 'config.changed',
  attempts: 1,
  lastAttemptAt: '2026-06-01T12:00:00.000Z',
  lastResult: isWaiting ? '500' : '200',
  nextAttemptAt: isWaiting ? '2026-06-01T12:00:05.000Z' : null,
});
const progress = (position: number, deliveries: WebhookProgress['deliveries'] = []) => ({
  webhooks: [{ webhookId: 'hook', position, failingSince: null, deliveries }],
});
const range = (from: number, count: number): readonly number[] => Array.from({ length: count }, (_, n) => from + n);

describe('a webhook', () => {
  it('starts at its creation index, and keeps its secret out of results and audit records', () => {
    const machine = aMachineWithMembers(webhooksFeature);
    const { outcome, changes } = machine.append(createWebhook, hook, asAdam);
    expect(outcome).toMatchObject({ status: 'applied', result: { id: 'hook', createdBy: 'adam' } });
    expect(senderOf(machine)).toMatchObject({ position: machine.index, secret: hook.secret });
    const published = JSON.stringify([outcome, changes.filter(({ table }) => table.kind === 'history')]);
    expect(published).not.toContain(hook.secret);
    const records = JSON.stringify(changes.filter(({ table }) => table.name === 'audit_records'));
    expect(records).toContain('hooks.example.com');
    expect(records).not.toContain('with-a-token');
  });

  it.each([
    ['edith', 'forbidden'],
    ['stan', 'project-not-found'],
  ])('cannot be managed by %s', (actor, code) => {
    const machine = aMachineWithWebhook();
    const ifMatch = null;
    expect(machine.expectRejection(createWebhook, { ...hook, webhookId: 'other' }, { actor })).toBe(code);
    expect(machine.expectRejection(updateWebhook, { ...ids, ifMatch }, { actor })).toBe(code);
    expect(machine.expectRejection(rotateWebhookSecret, { ...ids, secret: 'x', ifMatch }, { actor })).toBe(code);
    expect(machine.expectRejection(testWebhook, ids, { actor })).toBe(code);
    expect(machine.expectRejection(redeliverWebhook, { ...ids, index: 1 }, { actor })).toBe(code);
    expect(machine.expectRejection(deleteWebhook, { ...ids, ifMatch }, { actor })).toBe(code);
  });

  it('is not found through another project, and is deleted with its own', () => {
    const machine = aMachineWithWebhook();
    aProject(machine, 'other');
    expect(machine.expectRejection(testWebhook, { ...ids, projectId: 'other' }, asRoot)).toBe('webhook-not-found');
    machine.run(testWebhook, ids, asRoot);
    machine.run(deleteProject, { projectId: 'shop', ifMatch: null }, asRoot);
    expect([...machine.state.of(webhooks).all(), ...machine.state.of(webhookSenders).all()]).toEqual([]);
    expect(deliveriesOf(machine.state, 'hook')).toEqual([]);
  });

  it(`counts toward a limit of ${maxWebhooksPerProject} per project`, () => {
    const machine = aMachineWithWebhook();
    for (const n of range(1, maxWebhooksPerProject - 1))
      machine.run(createWebhook, { ...hook, webhookId: `hook ${n}` }, asAdam);
    expect(machine.expectRejection(createWebhook, { ...hook, webhookId: 'more' }, asAdam)).toBe('too-many-webhooks');
  });

  it('keeps signing with the previous secret for a day after a rotation', () => {
    const machine = aMachineWithWebhook();
    const { position } = senderOf(machine) ?? {};
    machine.run(rotateWebhookSecret, { ...ids, secret: 'the second', ifMatch: null }, asAdam);
    expect(senderOf(machine)).toMatchObject({
      secret: 'the second',
      previousSecret: hook.secret,
      position,
      previousSecretUntil: '2026-06-02T12:00:00.000Z',
    });
  });

  it('is disabled after a restore from a backup, until its secret is rotated', () => {
    const machine = aMachineWithWebhook();
    const restored = aMachineWithMembers(webhooksFeature);
    for (const row of machine.state.of(webhooks).all()) restored.state.load('webhooks', row);
    const view = () => viewOf(restored.state, restored.state.of(webhooks).get('hook')!);
    expect(view()).toMatchObject({ enabled: false, disabledReason: 'restored' });
    expect(restored.expectRejection(testWebhook, ids, asAdam)).toBe('webhook-disabled');
    restored.run(recordWebhookProgress, progress(1_000));
    expect(senderOf(restored)).toBeUndefined();
    const { previousSecretUntil } = restored.run(rotateWebhookSecret, { ...ids, secret: 'new', ifMatch: null }, asAdam);
    expect(previousSecretUntil).toBeNull();
    expect(senderOf(restored)).toMatchObject({ secret: 'new', previousSecret: null, position: restored.index });
    expect(view()).toMatchObject({ enabled: true, disabledReason: null });
  });

  it('keeps the first reason it was disabled for until it is enabled again', () => {
    const machine = aMachineWithWebhook();
    const { changes } = machine.append(disableWebhook, { ...ids, reason: 'failing' });
    const record = changes.find(({ table }) => table.name === 'audit_records')?.after;
    expect(record).toMatchObject({ summary: expect.stringContaining('nothing has got through for five days') });
    expect(machine.expectRejection(disableWebhook, { ...ids, reason: 'gone' })).toBe('webhook-disabled');
    const update = (enabled: boolean) => machine.run(updateWebhook, { ...ids, enabled, ifMatch: null }, asAdam);
    expect(update(false)).toMatchObject({ disabledReason: 'failing' });
    expect(update(true)).toMatchObject({ disabledReason: null });
    expect(update(false)).toMatchObject({ disabledReason: 'paused' });
  });
});

describe('the webhook format', () => {
  const formatOf = ({ state }: MachineWithLog) => viewOf(state, state.of(webhooks).get('hook')!).format;

  it('defaults to Standard Webhooks and can be changed', () => {
    const machine = aMachineWithWebhook();
    const update = (fields: object) => machine.run(updateWebhook, { ...ids, ifMatch: null, ...fields }, asAdam);
    expect(formatOf(machine)).toBe('standard');
    update({ format: 'slack' });
    update({ description: 'For people' });
    expect(formatOf(machine)).toBe('slack');
    expect(update({ format: 'standard' })).not.toHaveProperty('format');
    machine.run(createWebhook, { ...hook, webhookId: 'chat', format: 'slack' }, asAdam);
    expect(machine.state.of(webhooks).get('chat')).toMatchObject({ format: 'slack' });
  });
});

describe('webhook progress', () => {
  it('writes no audit record and does not break the hash chain', () => {
    const machine = aMachineWithWebhook();
    const { auditHead } = machine.machine.position;
    const { changes } = machine.append(recordWebhookProgress, progress(50, [delivery(40, true)]));
    expect(new Set(changes.map(({ table }) => table.name))).toEqual(
      new Set(['webhook_senders', 'webhook_deliveries', 'command_outcomes']),
    );
    expect(machine.machine.position.auditHead).toEqual(auditHead);
    machine.run(testWebhook, ids, asAdam);
    expect(machine.machine.position.auditHead.index).toBe(machine.index);
  });

  it('never moves backward on a late report', () => {
    const machine = aMachineWithWebhook();
    machine.run(recordWebhookProgress, progress(50));
    machine.run(recordWebhookProgress, progress(40, [delivery(39, false)]));
    expect(senderOf(machine)).toMatchObject({ position: 50 });
  });

  it('keeps pending deliveries and the last hundred successful ones', () => {
    const machine = aMachineWithWebhook();
    machine.run(
      recordWebhookProgress,
      progress(200, [delivery(1, true), ...range(2, 150).map((n) => delivery(n, false))]),
    );
    expect(deliveriesOf(machine.state, 'hook').map(({ index }) => index)).toEqual([1, ...range(52, 100)]);
  });

  it(`rejects tests and new redeliveries while ${maxPendingDeliveries} deliveries are pending`, () => {
    const machine = aMachineWithWebhook();
    const waiting = range(1, maxPendingDeliveries).map((n) => delivery(n, true));
    machine.run(recordWebhookProgress, progress(200, [...waiting, delivery(150, false)]));
    const outcomes = [
      machine.attempt(testWebhook, ids, asAdam),
      machine.attempt(redeliverWebhook, { ...ids, index: 150 }, asAdam),
    ];
    for (const outcome of outcomes) expect(outcome).toMatchObject({ code: 'webhook-busy' });
    expect(machine.run(redeliverWebhook, { ...ids, index: 7 }, asAdam)).toMatchObject({ attempts: 0 });
  });

  it('is excluded from the state hash, so a copy without it has the same hash', () => {
    const machine = aMachineWithWebhook();
    const { rowHash } = machine.machine.position;
    machine.run(recordWebhookProgress, progress(50, [delivery(40, true)]));
    expect(machine.machine.position.rowHash).toBe(rowHash);
  });
});
