import { beginSession } from '../../apps/server/src/access/auth/commands/begin-session.command';
import { endSession } from '../../apps/server/src/access/auth/commands/end-session.command';
import { purgeExpiredSessions } from '../../apps/server/src/access/auth/commands/purge-expired-sessions.command';
import { renewSession } from '../../apps/server/src/access/auth/commands/renew-session.command';
import type { ApplyChangeset } from '../../apps/server/src/changes/changesets/changeset-payload';
import {
  applyChangesetV2,
  applyChangesetV1,
} from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { deleteConfig } from '../../apps/server/src/content/configs/commands/delete-config.command';
import { hardDeleteSchema } from '../../apps/server/src/content/configs/commands/hard-delete-schema.command';
import { rollbackConfig } from '../../apps/server/src/content/configs/commands/rollback-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { updateSchema } from '../../apps/server/src/content/configs/commands/update-schema.command';
import { recordRejection } from '../../apps/server/src/storage/consensus/record-rejection.command';
import { withNote } from '../../apps/server/src/storage/consensus/command-note';
import { createApiKey } from '../../apps/server/src/access/projects/commands/create-api-key.command';
import { revokeApiKey } from '../../apps/server/src/access/projects/commands/revoke-api-key.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { expireApiKeys } from '../../apps/server/src/access/projects/commands/expire-api-keys.command';
import { hardDeleteProject } from '../../apps/server/src/access/projects/commands/hard-delete-project.command';
import { regenerateApiKey } from '../../apps/server/src/access/projects/commands/regenerate-api-key.command';
import { updateProject } from '../../apps/server/src/access/projects/commands/update-project.command';
import { changeRole } from '../../apps/server/src/access/roles/commands/change-role.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { revokeRole } from '../../apps/server/src/access/roles/commands/revoke-role.command';
import { createSchemaCycle } from '../../apps/server/src/content/schemas/commands/create-schema-cycle.command';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { holdSchema } from '../../apps/server/src/content/schemas/commands/hold-schema.command';
import {
  createErasableFirstAdmin,
  createFirstAdmin,
} from '../../apps/server/src/access/users/commands/create-first-admin.command';
import { createErasableUser, createUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { hardDeleteUser } from '../../apps/server/src/access/users/commands/hard-delete-user.command';
import { eraseProjectHistory } from '../../apps/server/src/changes/retention/deleted-projects/erase-project-history.command';
import { resetPassword } from '../../apps/server/src/access/users/commands/reset-password.command';
import { updateUser } from '../../apps/server/src/access/users/commands/update-user.command';
import { accountNameSteps, accountSteps, groupsProblemSteps } from './golden-account-steps';
import { changeRequestSteps, valueChangeSteps } from './golden-change-request-steps';
import { chatEncryptionSteps, chatSteps, teamsSteps } from './golden-chat-steps';
import { clusterSteps } from './golden-cluster-steps';
import { deletionSteps } from './golden-deletion-steps';
import { delegationSteps } from './golden-delegation-steps';
import { environmentSteps } from './golden-environment-steps';
import { schemaOwnerSteps } from './golden-owner-steps';
import { schemaRestoreSteps, formerUserSteps, userRestoreSteps, webhookRestoreSteps } from './golden-restore-steps';
import { acknowledgementSteps } from './golden-acknowledgement-steps';
import { inheritanceSteps } from './golden-inheritance-steps';
import { repeatedSecretSteps, rotationSteps, rotationWorkSteps, undoWindowSteps } from './golden-rotation-steps';
import { keptSecretSteps, secretSteps, templateSteps } from './golden-secret-steps';
import { commentSteps } from './golden-comment-steps';
import { retentionSteps } from './golden-retention-steps';
import {
  evidenceSteps,
  healthSteps,
  turnSteps,
  ignoredSignalSteps,
  lastGoodSteps,
  requiredWorkSteps,
  rollbackRequestSteps,
  rolloutRecoverySteps,
  rolloutSteps,
} from './golden-rollout-steps';
import { sharedRequestSteps } from './golden-shared-request-steps';
import { teamAndCopySteps } from './golden-team-steps';
import { keyUseSteps } from './golden-key-use-steps';
import { type GoldenStep, step } from './golden-step';
import { passwordChangeSteps } from './golden-password-steps';
import { suspensionSteps } from './golden-suspension-steps';
import { backupTokenSteps, tokenRevocationSteps, tokenSteps } from './golden-token-steps';
import { webhookPauseSteps, webhookSteps } from './golden-webhook-steps';
import { auditTokenSteps, keepSteps } from './golden-keep-steps';
import { renameSteps } from './golden-rename-steps';
import { sessionClientSteps } from './golden-session-steps';
import { shareSteps } from './golden-share-steps';
import { sharedRolloutSteps } from './golden-shared-rollout-steps';

const user = (userId: string, email = `${userId}@example.com`, isAdmin = false) => ({
  userId,
  email,
  isAdmin,
  name: `The ${userId}`,
  passwordHash: `hash of ${userId}`,
});
const project = (projectId: string, name = projectId) => ({
  projectId,
  name,
  description: 'Ω "quoted" \\ \u2028',
  apiKeyHash: `key of ${projectId}`,
  apiKeyHint: 'Hint',
});
const namedKey = (name: string, configs: readonly string[] | null) => ({
  projectId: 'shop',
  name,
  configs,
  hash: `key of ${name}`,
  hint: 'Hint',
});
const schema = (schemaId: string, schemaUri: string | null, references: readonly string[] = []) => ({
  schemaId,
  schemaUri,
  references,
  name: `schema ${schemaId}`,
  description: null,
  content: '{"type":"object"}',
  draft: '2020-12',
  closure: references.map((id) => ({ schemaId: id, version: 1 })),
});
const config = (key: string, content: string, version = 1) => ({
  key,
  content,
  projectId: 'shop',
  schemaId: 'port',
  closure: [{ schemaId: 'port', version }],
});
const precondition = (expectedVersion: number | null, ifMatch: number | null = null) => ({ expectedVersion, ifMatch });
const session = (familyId: string, userId: string, checkedPasswordHash = `hash of ${userId}`) => ({
  familyId,
  userId,
  checkedPasswordHash,
  tokenHash: `token of ${familyId}`,
  ttlMs: 60_000,
});

const userSteps: readonly GoldenStep[] = [
  { name: 'no command', command: null, payload: {} },
  step('first-admin', createFirstAdmin, { userId: 'root', email: 'root@example.com', passwordHash: 'hash of root' }),
  step('second-first-admin', createFirstAdmin, { userId: 'late', email: 'late@example.com', passwordHash: '-' }),
  step('user', createUser, user('ada'), 'root'),
  step('user-again', createUser, user('ada'), { actor: 'root', commandId: 'user' }),
  step('user-other-request', createUser, user('eve'), { actor: 'root', commandId: 'user', fingerprint: 'another' }),
  step('user-before-window', createUser, user('old'), { actor: 'root', birthIndex: -70_000 }),
  step('user-taken', createUser, user('bob', 'ada@example.com'), 'root'),
  step('user-by-nobody', createUser, user('bob'), 'nobody'),
  step('user-two', createUser, user('bob'), 'root'),
  step('user-change', updateUser, { userId: 'ada', name: 'Ada 😀', email: 'ada.l@example.com', ifMatch: null }, 'ada'),
  step('user-stale', updateUser, { userId: 'ada', isAdmin: true, ifMatch: 1 }, 'root'),
  step('user-promote', updateUser, { userId: 'ada', isAdmin: true, ifMatch: null }, 'root'),
  step('session', beginSession, session('family-1', 'bob')),
  step('session-wrong', beginSession, session('family-2', 'bob', 'guess')),
  step('session-two', beginSession, session('family-3', 'ada')),
  step('renew', renewSession, {
    familyId: 'family-1',
    presentedHash: 'token of family-1',
    nextHash: 'next',
    ttlMs: 5_000,
  }),
  step('renew-gone', renewSession, { familyId: 'family-9', presentedHash: '-', nextHash: '-', ttlMs: 1 }),
  step('reuse', renewSession, { familyId: 'family-3', presentedHash: 'stolen', nextHash: '-', ttlMs: 1 }),
  step('logout', endSession, { familyId: 'family-3' }),
  step('session-three', beginSession, session('family-4', 'bob')),
  step('logout-four', endSession, { familyId: 'family-4' }),
];

const projectSteps: readonly GoldenStep[] = [
  step('project', createProject, project('shop'), 'root'),
  step('project-two', createProject, project('blog'), 'root'),
  step('project-taken', createProject, project('other', 'shop'), 'root'),
  step('project-change', updateProject, { projectId: 'shop', name: 'Shop', description: null, ifMatch: null }, 'root'),
  step('project-name-taken', updateProject, { projectId: 'shop', name: 'blog', ifMatch: null }, 'root'),
  step('grant', grantRole, { projectId: 'shop', userId: 'bob', role: 'viewer' }, 'root'),
  step('grant-again', grantRole, { projectId: 'shop', userId: 'bob', role: 'admin' }, 'root'),
  step('change-role', changeRole, { projectId: 'shop', userId: 'bob', role: 'editor', ifMatch: null }, 'root'),
  step('change-role-missing', changeRole, { projectId: 'shop', userId: 'ada', role: 'editor', ifMatch: null }, 'root'),
  step('schema-base', createSchema, schema('base', 'https://example.com/base'), 'root'),
  step('schema', createSchema, schema('port', null, ['base']), 'root'),
  step('schema-unused', createSchema, schema('unused', null), 'root'),
  step('schema-taken', createSchema, { ...schema('again', null), name: 'schema port' }, 'root'),
  step('config', createConfig, config('http.port', '{"port":8080}'), 'root'),
  step('config-taken', createConfig, config('http.port', '1'), 'root'),
  step(
    'config-update',
    updateConfig,
    { ...config('http.port', '{"a":"\\u0000"}'), ...precondition(1), namesSchema: false },
    'bob',
  ),
  step('config-stale', updateConfig, { ...config('http.port', '3'), ...precondition(1), namesSchema: false }, 'bob'),
  step(
    'config-if-match',
    updateConfig,
    { ...config('http.port', '4'), ...precondition(null, 1), namesSchema: false },
    'bob',
  ),
  step(
    'rollback',
    rollbackConfig,
    { ...config('http.port', '{"port":8080}'), ...precondition(2), targetVersion: 1 },
    'root',
  ),
  step(
    'rollback-future',
    rollbackConfig,
    { ...config('http.port', '5'), ...precondition(null), targetVersion: 9 },
    'root',
  ),
  step(
    'rollback-by-editor',
    rollbackConfig,
    { ...config('http.port', '5'), ...precondition(3), targetVersion: 1 },
    'bob',
  ),
  step(
    'schema-update',
    updateSchema,
    { ...schema('port', null, []), ...precondition(1), name: 'port', checkedIndex: 1_000 },
    'root',
  ),
  step(
    'schema-update-stale',
    updateSchema,
    { ...schema('port', null), ...precondition(1), checkedIndex: 1_000 },
    'root',
  ),
  step(
    'schema-update-unchecked',
    updateSchema,
    { ...schema('port', null), ...precondition(2), checkedIndex: 1 },
    'root',
  ),
  step(
    'config-old-schema',
    updateConfig,
    { ...config('http.port', '6'), ...precondition(3), namesSchema: false },
    'bob',
  ),
  step('schema-in-use', hardDeleteSchema, { schemaId: 'port', ...precondition(null) }, 'root'),
  step('schema-delete', hardDeleteSchema, { schemaId: 'unused', ...precondition(1) }, 'root'),
  step('config-delete', deleteConfig, { projectId: 'shop', key: 'http.port', ...precondition(3) }, 'root'),
  step('config-delete-missing', deleteConfig, { projectId: 'shop', key: 'http.port', ...precondition(null) }, 'root'),
  step('config-reborn', createConfig, config('http.port', 'null', 2), 'root'),
];

const key = (projectId: string, apiKeyHash: string, graceMs: number, ifMatch: number | null = null) => ({
  projectId,
  apiKeyHash,
  graceMs,
  ifMatch,
  apiKeyHint: 'Next',
});

const cleanupSteps: readonly GoldenStep[] = [
  step('regenerate', regenerateApiKey, key('shop', 'second key', 1_000), 'root'),
  step('regenerate-stale', regenerateApiKey, key('shop', 'no key', 0, 1), 'root'),
  step('expire', expireApiKeys, { projectId: 'shop' }, { at: Date.UTC(2026, 0, 2) }),
  step('expire-nothing', expireApiKeys, { projectId: 'gone' }),
  step('purge', purgeExpiredSessions, { familyIds: ['family-1', 'family-9'] }),
  step('revoke', revokeRole, { projectId: 'shop', userId: 'bob', ifMatch: null }, 'root'),
  step('revoke-missing', revokeRole, { projectId: 'shop', userId: 'bob', ifMatch: null }, 'root'),
  step('project-delete-unseen', hardDeleteProject, { projectId: 'blog', ifMatch: null }, 'bob'),
  step('project-delete', hardDeleteProject, { projectId: 'blog', ifMatch: null }, 'root'),
  step('user-delete', hardDeleteUser, { userId: 'ada', ifMatch: null }, 'root'),
  step('last-admin', hardDeleteUser, { userId: 'root', ifMatch: null }, 'root'),
];

const etagListSteps: readonly GoldenStep[] = [
  step('user-if-match-list', updateUser, { userId: 'bob', name: 'Bob', ifMatch: [4, 10] }, 'root'),
  step('user-stale-list', updateUser, { userId: 'bob', name: 'Rob', ifMatch: [4, 10] }, 'root'),
  step(
    'config-if-match-list',
    updateConfig,
    { ...config('http.port', '7', 2), expectedVersion: 5, ifMatch: [1, 52], namesSchema: false },
    'root',
  ),
];

const resetPasswordSteps: readonly GoldenStep[] = [
  step('session-before-reset', beginSession, session('family-reset', 'bob')),
  step('reset-password', resetPassword, { userId: 'bob', passwordHash: 'new hash of bob', nodeId: 'node-1' }),
  step('reset-password-of-nobody', resetPassword, { userId: 'gone', passwordHash: 'hash', nodeId: 'node-1' }),
];

const schemaHoldSteps: readonly GoldenStep[] = [
  step('hold-schema', holdSchema, { schemaId: 'base', forMs: 5_000 }),
  step('hold-schema-missing', holdSchema, { schemaId: 'gone', forMs: 0 }),
];

const inShop = (operation: string, key: string, fields: object) => ({ operation, projectId: 'shop', key, ...fields });
const validatedPort = (content: string) => ({ content, schemaId: 'port', closure: [{ schemaId: 'port', version: 2 }] });
const changeset = (changesetId: string, items: readonly object[], reverts: string | null = null) => ({
  changesetId,
  reverts,
  title: `The "${changesetId}"`,
  note: reverts === null ? 'Because.' : null,
  items: items as ApplyChangeset['items'],
});
const portMoveItems = [
  inShop('update', 'http.port', { ...validatedPort('8'), ...precondition(6), namesSchema: false }),
  inShop('create', 'https.port', { ...validatedPort('9'), expectedVersion: null }),
  { ...validatedPort('10'), operation: 'create', projectId: 'stock', key: 'http.port', expectedVersion: null },
];

const changesetSteps: readonly GoldenStep[] = [
  step('project-stock', createProject, project('stock'), 'root'),
  step('changeset', applyChangesetV1, changeset('move', portMoveItems), 'root'),
  step('changeset-again', applyChangesetV1, changeset('move', portMoveItems), {
    actor: 'root',
    commandId: 'changeset',
  }),
  step('changeset-stale', applyChangesetV1, changeset('late', portMoveItems), 'root'),
  step('changeset-by-stranger', applyChangesetV1, changeset('strange', portMoveItems), 'bob'),
  step(
    'changeset-endings',
    applyChangesetV1,
    changeset('end', [
      inShop('rollback', 'http.port', { ...validatedPort('7'), ...precondition(7), targetVersion: 6 }),
      inShop('delete', 'https.port', precondition(1)),
    ]),
    'root',
  ),
  step(
    'changeset-revert',
    applyChangesetV1,
    changeset('undo', [inShop('create', 'https.port', { ...validatedPort('9'), expectedVersion: 2 })], 'end'),
    'root',
  ),
];

const noOpChangeset = (expectedVersion: number) => {
  const item = { ...validatedPort('10'), ...precondition(expectedVersion), projectId: 'stock', key: 'http.port' };
  return changeset(`rest ${expectedVersion}`, [{ ...item, operation: 'update', namesSchema: false }]);
};
const noOpSteps: readonly GoldenStep[] = [
  step('changeset-resting', applyChangesetV2, noOpChangeset(1), 'root'),
  step('changeset-resting-stale', applyChangesetV2, noOpChangeset(2), 'root'),
];

const note = 'The "reason"; \u2028';
const configWithNote = { ...config('why', '1', 2), note };
const deletionWithNote = { projectId: 'shop', key: 'why', note };
const schemaWithNote = { ...schema('why', null), note, checkedIndex: 1_000 };
/** Each command with a note is applied once and rejected when repeated. */
const noteSteps: readonly GoldenStep[] = [
  step('schema-explained', withNote(createSchema), schemaWithNote, 'root'),
  step('schema-explained-taken', withNote(createSchema), schemaWithNote, 'root'),
  step('schema-update-explained', withNote(updateSchema), { ...schemaWithNote, ...precondition(1) }, 'root'),
  step('schema-update-explained-stale', withNote(updateSchema), { ...schemaWithNote, ...precondition(1) }, 'root'),
  step('config-explained', withNote(createConfig), configWithNote, 'root'),
  step('config-explained-taken', withNote(createConfig), configWithNote, 'root'),
  step(
    'config-update-explained',
    withNote(updateConfig),
    { ...configWithNote, ...precondition(1), namesSchema: false },
    'root',
  ),
  step(
    'config-update-explained-stale',
    withNote(updateConfig),
    { ...configWithNote, ...precondition(1), namesSchema: false },
    'root',
  ),
  step(
    'rollback-explained',
    withNote(rollbackConfig),
    { ...configWithNote, ...precondition(2), targetVersion: 1 },
    'root',
  ),
  step(
    'rollback-explained-stale',
    withNote(rollbackConfig),
    { ...configWithNote, ...precondition(2), targetVersion: 1 },
    'root',
  ),
  step('config-delete-explained', withNote(deleteConfig), { ...deletionWithNote, ...precondition(3) }, 'root'),
  step('config-delete-explained-missing', withNote(deleteConfig), { ...deletionWithNote, ...precondition(3) }, 'root'),
  step('schema-delete-explained', withNote(hardDeleteSchema), { schemaId: 'why', ...precondition(2), note }, 'root'),
  step(
    'schema-delete-explained-missing',
    withNote(hardDeleteSchema),
    { schemaId: 'why', ...precondition(2), note },
    'root',
  ),
];

const cyclicSchemas = (...schemaIds: readonly string[]) => ({
  schemas: schemaIds.map((id) => ({ ...schema(id, `https://example.com/${id}`, schemaIds), closure: [] })),
});
const schemaCycleSteps: readonly GoldenStep[] = [
  step('schema-circle', createSchemaCycle, cyclicSchemas('ring-1', 'ring-2'), 'root'),
  step('schema-circle-explained', createSchemaCycle, { ...cyclicSchemas('ring-3', 'ring-4'), note: 'Both.' }, 'root'),
  step('schema-circle-taken', createSchemaCycle, cyclicSchemas('ring-5', 'ring-2'), 'root'),
];

/** In log order. Append the steps for a new command at the end, with both an accepted and a rejected case. */
export const goldenSteps: readonly GoldenStep[] = [
  ...userSteps,
  ...projectSteps,
  ...cleanupSteps,
  ...etagListSteps,
  ...clusterSteps,
  ...resetPasswordSteps,
  ...schemaHoldSteps,
  ...changesetSteps,
  ...noteSteps,
  ...webhookSteps,
  ...environmentSteps,
  ...schemaCycleSteps,
  ...tokenSteps,
  ...webhookPauseSteps,
  ...deletionSteps,
  ...noOpSteps,
  ...schemaRestoreSteps,
  ...webhookRestoreSteps,
  ...userRestoreSteps,
  ...changeRequestSteps,
  ...chatSteps,
  ...accountSteps,
  ...secretSteps,
  ...accountNameSteps,
  ...schemaOwnerSteps,
  ...chatEncryptionSteps,
  ...suspensionSteps,
  ...valueChangeSteps,
  ...sharedRequestSteps,
  ...rolloutSteps,
  ...templateSteps,
  ...retentionSteps,
  ...backupTokenSteps,
  ...formerUserSteps,
  ...commentSteps,
  ...rolloutRecoverySteps,
  step('recorded-rejection', recordRejection, { code: 'config-not-found', detail: { detail: 'No such config.' } }),
  ...tokenRevocationSteps,
  step('erasable-first-admin', createErasableFirstAdmin, {
    userId: 'late',
    email: 'late@example.com',
    passwordHash: '-',
  }),
  step('erasable-user', createErasableUser, user('erasable'), 'root'),
  step('erasable-user-taken', createErasableUser, user('twin', 'erasable@example.com'), 'root'),
  step('named-key', createApiKey, namedKey('orders', ['orders', 'orders-*']), 'root'),
  step('named-key-unlimited', createApiKey, namedKey('all', null), 'root'),
  step('named-key-taken', createApiKey, namedKey('orders', null), 'root'),
  step('named-key-revoke', revokeApiKey, { projectId: 'shop', name: 'all' }, 'root'),
  step('named-key-revoke-again', revokeApiKey, { projectId: 'shop', name: 'all' }, 'root'),
  ...keptSecretSteps,
  ...ignoredSignalSteps,
  ...evidenceSteps,
  ...rotationSteps,
  ...teamsSteps,
  ...undoWindowSteps,
  ...acknowledgementSteps,
  ...healthSteps,
  ...requiredWorkSteps,
  ...rotationWorkSteps,
  ...teamAndCopySteps,
  ...shareSteps,
  ...delegationSteps,
  ...sharedRolloutSteps,
  ...renameSteps,
  ...turnSteps,
  ...keepSteps,
  ...auditTokenSteps,
  ...rollbackRequestSteps,
  ...repeatedSecretSteps,
  ...passwordChangeSteps,
  ...inheritanceSteps,
  ...groupsProblemSteps,
  step(
    'erase-history-of-existing-project',
    eraseProjectHistory,
    { projectId: 'shop', firstIndex: 1, lastIndex: 700 },
    'root',
  ),
  step('erase-history', eraseProjectHistory, { projectId: 'purged', firstIndex: 1, lastIndex: 700 }, 'root'),
  ...lastGoodSteps,
  ...keyUseSteps,
  ...sessionClientSteps,
];
