import { deleteSchema } from '../../apps/server/src/content/configs/commands/delete-schema.command';
import { withNote } from '../../apps/server/src/storage/consensus/command-note';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { removeSchema } from '../../apps/server/src/content/schemas/commands/remove-schema.command';
import { restoreSchema } from '../../apps/server/src/content/schemas/commands/restore-schema.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { createToken } from '../../apps/server/src/access/tokens/commands/create-token.command';
import { createUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { deleteUser } from '../../apps/server/src/access/users/commands/delete-user.command';
import { eraseUser } from '../../apps/server/src/access/users/commands/erase-user.command';
import { removeUser, removeUserKeepingName } from '../../apps/server/src/access/users/commands/remove-user.command';
import { restoreUser } from '../../apps/server/src/access/users/commands/restore-user.command';
import { createWebhookV1 } from '../../apps/server/src/webhooks/commands/create-webhook.command';
import { deleteWebhook } from '../../apps/server/src/webhooks/commands/delete-webhook.command';
import { removeWebhook } from '../../apps/server/src/webhooks/commands/remove-webhook.command';
import { restoreWebhook } from '../../apps/server/src/webhooks/commands/restore-webhook.command';
import { testWebhook } from '../../apps/server/src/webhooks/commands/test-webhook.command';
import { type GoldenStep, step } from './golden-step';

/** Step options for a day in February 2027, which is more than a day after all earlier entries. */
const onFebruaryDay = (days: number) => ({ at: Date.UTC(2027, 1, days) });

const schema = (schemaId: string, name: string, references: readonly string[] = []) => ({
  schemaId,
  name,
  references,
  description: null,
  schemaUri: `https://example.com/${name}`,
  content: '{"type":"string"}',
  draft: '2020-12',
  closure: references.map((id) => ({ schemaId: id, version: 1 })),
});
const anyVersion = { expectedVersion: null, ifMatch: null };
const note = 'Nobody needs it.';
const restorePayload = (schemaId: string, references: readonly string[] = []) => {
  const { schemaUri, closure } = schema(schemaId, schemaId, references);
  return { schemaId, version: 1, schemaUri, references, closure };
};

/** `lamp` references `bulb`. */
export const schemaRestoreSteps: readonly GoldenStep[] = [
  step('bulb', createSchema, schema('bulb', 'bulb'), 'root'),
  step('lamp', createSchema, schema('lamp', 'lamp', ['bulb']), 'root'),
  step('bulb-delete-referred', deleteSchema, { schemaId: 'bulb', ...anyVersion }, 'root'),
  step('lamp-delete', deleteSchema, { schemaId: 'lamp', ...anyVersion }, 'root'),
  step('bulb-delete-explained', withNote(deleteSchema), { schemaId: 'bulb', ...anyVersion, note }, 'root'),
  step('bulb-delete-again', withNote(deleteSchema), { schemaId: 'bulb', ...anyVersion, note }, 'root'),
  step('lamp-restore-alone', restoreSchema, restorePayload('lamp', ['bulb']), 'root'),
  step('bulb-again', createSchema, schema('bulb-2', 'bulb'), 'root'),
  step('bulb-restore-taken', restoreSchema, restorePayload('bulb'), 'root'),
  step('bulb-again-delete', deleteSchema, { schemaId: 'bulb-2', ...anyVersion }, 'root'),
  step('bulb-restore', restoreSchema, restorePayload('bulb'), 'root'),
  step('lamp-restore', restoreSchema, { ...restorePayload('lamp', ['bulb']), name: 'old lamp' }, 'root'),
  step('lamp-delete-for-good', deleteSchema, { schemaId: 'lamp', ...anyVersion }, 'root'),
  step('bulb-delete-for-good', deleteSchema, { schemaId: 'bulb', ...anyVersion }, 'root'),
  step('lamp-remove-early', removeSchema, { schemaId: 'lamp' }),
  step('lamp-restore-late', restoreSchema, restorePayload('lamp', ['bulb']), { actor: 'root', ...onFebruaryDay(1) }),
  step('bulb-remove-before-lamp', removeSchema, { schemaId: 'bulb' }),
  step('lamp-remove', removeSchema, { schemaId: 'lamp' }),
  step('bulb-remove', removeSchema, { schemaId: 'bulb' }),
];

const bell = { projectId: 'shop', webhookId: 'bell' };
const bellFields = {
  url: 'https://hooks.example.com/bell',
  description: null,
  events: ['config.changed'],
  secret: 'ding',
};

export const webhookRestoreSteps: readonly GoldenStep[] = [
  step('bell', createWebhookV1, { ...bell, ...bellFields }, 'root'),
  step('bell-test', testWebhook, bell, 'root'),
  step('bell-restore-present', restoreWebhook, bell, 'root'),
  step('bell-delete', deleteWebhook, { ...bell, ifMatch: null }, 'root'),
  step('bell-delete-again', deleteWebhook, { ...bell, ifMatch: null }, 'root'),
  step('bell-restore', restoreWebhook, bell, 'root'),
  step('bell-delete-for-good', deleteWebhook, { ...bell, ifMatch: null }, 'root'),
  step('bell-remove-early', removeWebhook, { webhookId: 'bell' }),
  step('bell-remove', removeWebhook, { webhookId: 'bell' }, onFebruaryDay(3)),
];

const gil = { userId: 'gil', email: 'gil@example.com', name: null, passwordHash: 'hash of gil', isAdmin: false };
const gilsToken = { tokenId: 'token of gil', tokenHash: 'gil', name: 'CI', projectId: null, role: null };
const gilDeletion = { userId: 'gil', ifMatch: null };

export const userRestoreSteps: readonly GoldenStep[] = [
  step('gil', createUser, gil, 'root'),
  step('gil-role', grantRole, { projectId: 'shop', userId: 'gil', role: 'viewer' }, 'root'),
  step('gil-token', createToken, { userId: 'gil', ...gilsToken, ttlMs: 60_000 }, 'gil'),
  step('gil-delete', deleteUser, gilDeletion, 'root'),
  step('gil-delete-again', deleteUser, gilDeletion, 'root'),
  step('gil-again', createUser, { ...gil, userId: 'gil-2' }, 'root'),
  step('gil-restore-taken', restoreUser, { userId: 'gil' }, 'root'),
  step('gil-restore', restoreUser, { userId: 'gil', email: 'old.gil@example.com' }, 'root'),
  step('gil-delete-for-good', deleteUser, gilDeletion, 'root'),
  step('gil-remove-early', removeUser, { userId: 'gil' }),
  step('gil-remove', removeUser, { userId: 'gil' }, onFebruaryDay(5)),
];

export const formerUserSteps: readonly GoldenStep[] = [
  ...['leaver', 'erased'].flatMap((userId) => [
    step(`${userId}-create`, createUser, { ...gil, userId, email: `${userId}@example.com` }, 'root'),
    step(`${userId}-delete`, deleteUser, { userId, ifMatch: null }, 'root'),
  ]),
  step('erased-erase', eraseUser, { userId: 'erased' }, 'root'),
  step('leaver-remove-early', removeUserKeepingName, { userId: 'leaver' }),
  step('leaver-remove', removeUserKeepingName, { userId: 'leaver' }, { at: Date.UTC(2030, 0, 1) }),
  step('leaver-erase', eraseUser, { userId: 'leaver' }, 'root'),
  step('leaver-erase-again', eraseUser, { userId: 'leaver' }, 'root'),
];
