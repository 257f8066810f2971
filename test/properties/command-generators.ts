import { anyJsonSchemaId } from '@config-guardian/values';
import { beginSession, beginSessionV2 } from '../../apps/server/src/access/auth/commands/begin-session.command';
import { endSession } from '../../apps/server/src/access/auth/commands/end-session.command';
import { purgeExpiredSessions } from '../../apps/server/src/access/auth/commands/purge-expired-sessions.command';
import { renewSession } from '../../apps/server/src/access/auth/commands/renew-session.command';
import { deleteProjectV3 } from '../../apps/server/src/changes/change-requests/commands/delete-project.command';
import { restoreProjectV2 } from '../../apps/server/src/changes/change-requests/commands/restore-project.command';
import type { ChangesetItem } from '../../apps/server/src/changes/changesets/changeset.rules';
import {
  applyChangeset,
  applyChangesetV1,
  applyChangesetV2,
} from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { deleteConfig } from '../../apps/server/src/content/configs/commands/delete-config.command';
import { deleteSchema } from '../../apps/server/src/content/configs/commands/delete-schema.command';
import { hardDeleteSchema } from '../../apps/server/src/content/configs/commands/hard-delete-schema.command';
import { rollbackConfig } from '../../apps/server/src/content/configs/commands/rollback-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { updateSchema } from '../../apps/server/src/content/configs/commands/update-schema.command';
import { configs as configRows } from '../../apps/server/src/content/configs/tables/configs.table';
import type { CommandDefinition } from '../../apps/server/src/storage/consensus/command';
import { withNote } from '../../apps/server/src/storage/consensus/command-note';
import { createEnvironment } from '../../apps/server/src/changes/environments/commands/create-environment.command';
import { createApiKey } from '../../apps/server/src/access/projects/commands/create-api-key.command';
import { revokeApiKey } from '../../apps/server/src/access/projects/commands/revoke-api-key.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { deleteProject } from '../../apps/server/src/access/projects/commands/delete-project.command';
import { expireApiKeys } from '../../apps/server/src/access/projects/commands/expire-api-keys.command';
import { hardDeleteProject } from '../../apps/server/src/access/projects/commands/hard-delete-project.command';
import { regenerateApiKey } from '../../apps/server/src/access/projects/commands/regenerate-api-key.command';
import { restoreProject } from '../../apps/server/src/access/projects/commands/restore-project.command';
import { updateProject, updateProjectV2 } from '../../apps/server/src/access/projects/commands/update-project.command';
import { recordApiKeyUse } from '../../apps/server/src/access/projects/commands/record-api-key-use.command';
import { apiKeys, namedApiKeys } from '../../apps/server/src/access/projects/projects.table';
import { changeRole } from '../../apps/server/src/access/roles/commands/change-role.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { revokeRole } from '../../apps/server/src/access/roles/commands/revoke-role.command';
import { createSchemaCycle } from '../../apps/server/src/content/schemas/commands/create-schema-cycle.command';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { holdSchema } from '../../apps/server/src/content/schemas/commands/hold-schema.command';
import { restoreSchema } from '../../apps/server/src/content/schemas/commands/restore-schema.command';
import { schemas as schemaRows } from '../../apps/server/src/content/schemas/schemas.table';
import {
  createErasableFirstAdmin,
  createFirstAdmin,
} from '../../apps/server/src/access/users/commands/create-first-admin.command';
import { createErasableUser, createUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { deleteUser } from '../../apps/server/src/access/users/commands/delete-user.command';
import { hardDeleteUser } from '../../apps/server/src/access/users/commands/hard-delete-user.command';
import {
  resetPasswordAndRevokeTokens,
  updateUserAndRevokeTokens,
} from '../../apps/server/src/access/password-changes/commands/change-password-and-revoke-tokens.command';
import { resetPassword } from '../../apps/server/src/access/users/commands/reset-password.command';
import { restoreUser } from '../../apps/server/src/access/users/commands/restore-user.command';
import { updateUser } from '../../apps/server/src/access/users/commands/update-user.command';
import { accountGenerators, frequentAccountGenerators, withClient } from './account-generators';
import { frequentChangeRequestGenerators, changeRequestGenerators } from './change-request-generators';
import { clusterGenerators } from './cluster-generators';
import type { GeneratorContext } from './generator-context';
import { generatorFor, type Proposal, type ProposalGenerator } from './proposal-generator';
import { text } from './random-strings';
import { frequentRemovalGenerators, removalGenerators } from './removal-generators';
import { retentionGenerators } from './retention-generators';
import { frequentRolloutGenerators, rolloutGenerators } from './rollout-generators';
import { rotationGenerators } from './rotation-generators';
import { secretReferenceFields, secretGenerators } from './secret-generators';
import { frequentShareGenerators, shareGenerators, sharesConfigs } from './share-generators';
import { frequentTokenGenerators, tokenGenerators } from './token-generators';
import { teamGenerators } from './team-generators';
import { delegationGenerators } from './delegation-generators';
import { frequentWebhookGenerators, webhookGenerators } from './webhook-generators';

const apiKeyFields = (context: GeneratorContext) => ({ apiKeyHash: context.newId('key'), apiKeyHint: 'hint' });

const aLogin = generatorFor(beginSession, (context) => {
  const userId = context.userId();
  const session = {
    familyId: context.newId('family'),
    userId,
    tokenHash: context.newId('token'),
    ttlMs: context.pick.below(20_000),
  };
  return { ...session, checkedPasswordHash: context.passwordHash(userId) };
});

const users: readonly ProposalGenerator[] = [
  ...[createFirstAdmin, createErasableFirstAdmin].map((command) =>
    generatorFor(command, (context) => ({
      userId: context.newId('user'),
      email: text(context.pick, 'mail'),
      passwordHash: context.newId('hash'),
    })),
  ),
  ...[createUser, createErasableUser].map((command) =>
    generatorFor(command, (context) => ({
      userId: context.newId('user'),
      email: text(context.pick, 'mail'),
      name: context.orNull(() => text(context.pick, 'name')),
      passwordHash: context.newId('hash'),
      isAdmin: context.pick.chance(0.3),
    })),
  ),
  generatorFor(updateUser, (context) => ({
    userId: context.userId(),
    ifMatch: context.ifMatch('users'),
    ...context.maybe('email', () => text(context.pick, 'mail')),
    ...context.maybe('name', () => context.orNull(() => text(context.pick, 'name'))),
    ...context.maybe('isAdmin', () => context.pick.chance(0.5)),
    ...context.maybe('passwordHash', () => context.newId('hash')),
    ...context.maybe('checkedPasswordHash', () => context.passwordHash()),
  })),
  generatorFor(hardDeleteUser, (context) => ({ userId: context.userId(), ifMatch: context.ifMatch('users') })),
  ...[resetPassword, resetPasswordAndRevokeTokens].map((command) =>
    generatorFor(command, (context) => ({
      userId: context.userId(),
      passwordHash: context.newId('hash'),
      nodeId: 'node-1',
    })),
  ),
  generatorFor(updateUserAndRevokeTokens, (context) => ({
    userId: context.userId(),
    ifMatch: context.ifMatch('users'),
    passwordHash: context.newId('hash'),
  })),
  aLogin,
  withClient(beginSessionV2, aLogin),
  generatorFor(renewSession, (context) => {
    const familyId = context.familyId();
    const renewal = { familyId, nextHash: context.newId('token'), ttlMs: context.pick.below(20_000) };
    return { ...renewal, presentedHash: context.tokenHash(familyId) };
  }),
  generatorFor(endSession, (context) => ({ familyId: context.familyId() })),
  generatorFor(purgeExpiredSessions, (context) => ({
    familyIds: [context.familyId(), context.familyId(), context.familyId()],
  })),
];

const userDeletions: readonly ProposalGenerator[] = [
  generatorFor(deleteUser, (context) => ({ userId: context.userId(), ifMatch: context.ifMatch('users') })),
  generatorFor(restoreUser, (context) => ({
    userId: context.deletedId('users'),
    ...context.maybe('email', () => text(context.pick, 'mail')),
  })),
];

/**
 * Half of the time, the two project deletion commands target a nonexistent project, because configs need projects that
 * survive for a while.
 */
const deletion = (context: GeneratorContext) => ({
  projectId: context.pick.chance(0.5) ? context.projectId() : 'nothing',
  ifMatch: context.ifMatch('projects'),
});

/** A cluster that has shares no longer proposes the older versions of the command, which do not check for links. */
function deletionWithoutShares(context: GeneratorContext): ReturnType<typeof deletion> {
  const payload = deletion(context);
  return sharesConfigs(context.state, payload.projectId) ? { ...payload, projectId: 'nothing' } : payload;
}

const projectRestores: readonly ProposalGenerator[] = [
  generatorFor(restoreProjectV2, (context) => ({ projectId: context.deletedId('projects') })),
  generatorFor(restoreProject, (context) => ({
    projectId: context.deletedId('projects'),
    ...context.maybe('name', () => text(context.pick, 'project')),
  })),
];

const projects: readonly ProposalGenerator[] = [
  generatorFor(createProject, (context) => ({
    projectId: context.newId('project'),
    name: text(context.pick, 'project'),
    description: context.orNull(() => text(context.pick, 'words')),
    ...apiKeyFields(context),
  })),
  ...[updateProject, updateProjectV2].map((command) =>
    generatorFor(command, (context) => ({
      projectId: context.projectId(),
      ifMatch: context.ifMatch('projects'),
      ...context.maybe('name', () => text(context.pick, 'project')),
      ...context.maybe('description', () => context.orNull(() => text(context.pick, 'words'))),
    })),
  ),
  generatorFor(createEnvironment, (context) => ({
    projectId: context.projectId(),
    environmentId: context.newId('project'),
    name: text(context.pick, 'environment'),
    description: context.orNull(() => text(context.pick, 'words')),
    ...apiKeyFields(context),
  })),
  generatorFor(hardDeleteProject, deletionWithoutShares),
  generatorFor(deleteProject, deletionWithoutShares),
  generatorFor(deleteProjectV3, deletion),
  ...projectRestores,
  generatorFor(regenerateApiKey, (context) => ({
    projectId: context.projectId(),
    ifMatch: context.ifMatch('projects'),
    graceMs: context.pick.of([0, 1, 5_000, 604_800_000]),
    ...apiKeyFields(context),
  })),
  generatorFor(createApiKey, (context) => ({
    projectId: context.projectId(),
    name: context.pick.of(['orders', 'billing', 'mail', 'default']),
    configs: context.orNull(() => ['orders', 'orders-*']),
    hash: context.newId('key'),
    hint: 'hint',
  })),
  generatorFor(revokeApiKey, (context) => {
    const [key] = context.state.of(namedApiKeys).all();
    return { projectId: key?.projectId ?? context.projectId(), name: key?.name ?? 'missing' };
  }),
  generatorFor(recordApiKeyUse, (context) => {
    const keys = [...context.state.of(apiKeys).all(), ...context.state.of(namedApiKeys).all(), { hash: 'revoked' }];
    const usedOn = context.pick.of(['2000-01-01', '2000-01-02', '9999-01-01']);
    return { uses: [context.pick.of(keys), context.pick.of(keys)].map(({ hash }) => ({ hash, usedOn })) };
  }),
  generatorFor(expireApiKeys, (context) => ({ projectId: context.projectId() })),
  generatorFor(grantRole, (context) => ({
    projectId: context.projectId(),
    userId: context.userId(),
    role: context.role(),
  })),
  generatorFor(changeRole, (context) => ({
    ...context.pickMembership(),
    role: context.role(),
    ifMatch: context.ifMatch('roles'),
  })),
  generatorFor(revokeRole, (context) => ({ ...context.pickMembership(), ifMatch: context.ifMatch('roles') })),
];

const schemaDeletion = (context: GeneratorContext) => {
  const schemaId = context.unusedSchemaId();
  return { schemaId, ...context.schemaPrecondition(schemaId) };
};

/** Nodes propose hard deletions only below cluster version 3, and the built-in schema exists only from version 8. */
const hardSchemaDeletion = (context: GeneratorContext) => {
  const deletion = schemaDeletion(context);
  return deletion.schemaId === anyJsonSchemaId ? { ...deletion, schemaId: 'nothing' } : deletion;
};

/** Each of these commands also gets a variant with a note: see `withNotes`. */
const schemas: readonly ProposalGenerator[] = [
  generatorFor(createSchema, (context) => ({
    schemaId: context.newId('schema'),
    ...context.schemaNames(),
    ...context.schemaFields(),
    ...context.maybe('projectId', context.projectId),
  })),
  generatorFor(updateSchema, (context) => {
    const schemaId = context.schemaId();
    const change = {
      schemaId,
      ...context.schemaPrecondition(schemaId),
      ...context.maybe('name', () => text(context.pick, 'schema')),
    };
    const inspected = {
      ...context.schemaFields(),
      schemaUri: context.schemaUri(schemaId),
      checkedIndex: context.checkedIndex(),
    };
    return { ...change, ...inspected, ...context.maybe('projectId', () => context.orNull(context.projectId)) };
  }),
  generatorFor(hardDeleteSchema, hardSchemaDeletion),
  generatorFor(deleteSchema, schemaDeletion),
];

const schemaRestores: readonly ProposalGenerator[] = [
  generatorFor(restoreSchema, (context) => {
    const { references, closure, schemaUri } = context.schemaFields();
    const schemaId = context.deletedId('schemas');
    const version = context.state.withDeleted(schemaRows).get(schemaId)?.version ?? 1;
    return {
      schemaId,
      version,
      schemaUri,
      references,
      closure,
      ...context.maybe('name', () => text(context.pick, 'schema')),
    };
  }),
];

const configs: readonly ProposalGenerator[] = [
  generatorFor(createConfig, (context) => ({
    projectId: context.projectId(),
    key: context.key(),
    ...context.contentFields(),
  })),
  generatorFor(updateConfig, (context) => {
    const configRef = context.pickConfig();
    const content = {
      ...context.contentFields(configRef),
      ...(context.pick.chance(0.2) && secretReferenceFields(context, configRef.projectId)),
    };
    const update = { ...configRef, ...content, ...context.configPrecondition(configRef) };
    const isRollback = context.pick.chance(0.2);
    return {
      ...update,
      namesSchema: context.pick.chance(0.5),
      ...(isRollback && { targetVersion: 1 + context.pick.below(5) }),
    };
  }),
  generatorFor(rollbackConfig, (context) => {
    const configRef = context.pickConfig();
    const target = { ...context.configPrecondition(configRef), targetVersion: 1 + context.pick.below(5) };
    return { ...configRef, ...context.contentFields(configRef), ...target };
  }),
  generatorFor(deleteConfig, (context) => {
    const configRef = context.pickConfig();
    return { ...configRef, ...context.configPrecondition(configRef) };
  }),
];

/** Items refer to distinct configs, as the API guarantees. Some are based on stale state. */
const changesets: readonly ProposalGenerator[] = [applyChangesetV1, applyChangesetV2, applyChangeset].map((command) =>
  generatorFor(command, (context) => {
    const targets = Array.from({ length: 1 + context.pick.below(4) }, () => context.pickConfig());
    const items = [
      ...new Map(targets.map((configRef) => [`${configRef.projectId} ${configRef.key}`, configRef])).values(),
    ].map((configRef) => anItem(context, configRef));
    const identity = { changesetId: context.newId('changeset'), title: text(context.pick, 'changeset') };
    const extraFields = {
      reverts: context.orNull(() => 'another'),
      ...context.maybe('reads', () => [context.projectId()]),
    };
    return { ...identity, note: context.orNull(() => text(context.pick, 'words')), ...extraFields, items };
  }),
);

function anItem(
  context: GeneratorContext,
  configRef: { readonly projectId: string; readonly key: string },
): ChangesetItem {
  const exists = context.state.of(configRows).get(configRef.projectId, configRef.key) !== undefined;
  const operation =
    exists && context.pick.chance(0.9) ? context.pick.of(['update', 'rollback', 'delete'] as const) : 'create';
  const precondition = {
    ...context.configPrecondition(configRef),
    ...context.maybe('baseVersion', () => context.orNull(() => 1 + context.pick.below(5))),
  };
  if (operation === 'delete') return { operation, ...configRef, ...precondition };
  const item = { ...configRef, ...context.contentFields(configRef), ...precondition };
  if (operation === 'create') return { operation, ...item, expectedVersion: null };
  if (operation === 'update') return { operation, ...item, namesSchema: context.pick.chance(0.5) };
  return { operation, ...item, targetVersion: 1 + context.pick.below(5) };
}

const noteField = (context: GeneratorContext) => ({ note: text(context.pick, 'words') });

const schemaCycles: readonly ProposalGenerator[] = [
  generatorFor(createSchemaCycle, (context) => {
    const ids = Array.from({ length: 2 + context.pick.below(2) }, () => context.newId('schema'));
    const created = ids.map((schemaId) => {
      const { references, ...inspected } = context.schemaFields();
      return { schemaId, ...context.schemaNames(), ...inspected, references: [...references, ...ids] };
    });
    return {
      schemas: created,
      ...context.maybe('projectId', context.projectId),
      ...context.maybe('note', () => text(context.pick, 'words')),
    };
  }),
];

const holds: readonly ProposalGenerator[] = [
  generatorFor(holdSchema, (context) => ({ schemaId: context.schemaId(), forMs: context.pick.of([0, 5_000]) })),
];

/** Derives generators for the same commands with a note. */
const withNotes = (generators: readonly ProposalGenerator[]): readonly ProposalGenerator[] =>
  generators.map((generate) => (context) => {
    const { command, payload } = generate(context);
    return { command: withNote(command), payload: { ...payload, ...noteField(context) } };
  });

/** One generator for every command. */
export const generators: readonly ProposalGenerator[] = [
  ...users,
  ...userDeletions,
  ...projects,
  ...schemas,
  ...schemaRestores,
  ...schemaCycles,
  ...holds,
  ...configs,
  ...webhookGenerators,
  ...tokenGenerators,
  ...delegationGenerators,
  ...accountGenerators,
  ...teamGenerators,
  ...changeRequestGenerators,
  ...rolloutGenerators,
  ...retentionGenerators,
  ...secretGenerators,
  ...rotationGenerators,
  ...shareGenerators,
  ...clusterGenerators,
  ...removalGenerators,
  ...changesets,
  ...withNotes(schemas),
  ...withNotes(configs),
];

/**
 * All generators, with some repeated to raise their weight. Configs are weighted highest, because their history gets
 * the most checks.
 */
export const weightedGenerators: readonly ProposalGenerator[] = [
  ...generators,
  ...generators,
  ...frequentWebhookGenerators,
  ...frequentTokenGenerators,
  ...frequentAccountGenerators,
  ...Array.from({ length: 3 }, () => frequentShareGenerators).flat(),
  ...secretGenerators,
  ...Array.from({ length: 4 }, () => frequentChangeRequestGenerators).flat(),
  ...Array.from({ length: 3 }, () => frequentRolloutGenerators).flat(),
  ...Array.from({ length: 4 }, () => [
    ...userDeletions,
    ...projectRestores,
    ...projectRestores,
    ...schemaRestores,
    ...frequentRemovalGenerators,
  ]).flat(),
  ...webhookGenerators,
  ...webhookGenerators,
  ...configs,
  ...configs,
  ...configs,
  ...withNotes(configs),
  ...withNotes(configs),
  ...changesets,
  ...changesets,
  ...changesets,
];

/** Builds three commands that swap the unique values of two users or two projects. */
export function swapUniqueValues(context: GeneratorContext): readonly Proposal[] {
  const temporary = `between ${context.newId('exchange')}`;
  const change = context.pick.of([
    (userId: string, email: string) => ({ command: updateUser, payload: { userId, email, ifMatch: null } }),
    (projectId: string, name: string) => ({ command: updateProject, payload: { projectId, name, ifMatch: null } }),
  ]);
  const pairs = change('', '').command === updateUser ? context.twoUsers() : context.twoProjects();
  if (!pairs) return [];
  const [[one, valueOfOne], [other, valueOfOther]] = pairs;
  return [change(one, temporary), change(other, valueOfOne), change(one, valueOfOther)].map(({ command, payload }) => ({
    command: command as unknown as CommandDefinition,
    payload,
  }));
}
