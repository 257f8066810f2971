import { beginSession } from '../../apps/server/src/auth/commands/begin-session.command';
import { endSession } from '../../apps/server/src/auth/commands/end-session.command';
import { purgeExpiredSessions } from '../../apps/server/src/auth/commands/purge-expired-sessions.command';
import { renewSession } from '../../apps/server/src/auth/commands/renew-session.command';
import type { ChangesetItem } from '../../apps/server/src/changesets/changeset.rules';
import { applyChangeset, applyChangesetV1 } from '../../apps/server/src/changesets/commands/apply-changeset.command';
import { createConfig } from '../../apps/server/src/configs/commands/create-config.command';
import { deleteConfig } from '../../apps/server/src/configs/commands/delete-config.command';
import { deleteSchema } from '../../apps/server/src/configs/commands/delete-schema.command';
import { hardDeleteSchema } from '../../apps/server/src/configs/commands/hard-delete-schema.command';
import { rollbackConfig } from '../../apps/server/src/configs/commands/rollback-config.command';
import { updateConfig } from '../../apps/server/src/configs/commands/update-config.command';
import { updateSchema } from '../../apps/server/src/configs/commands/update-schema.command';
import { configs as configRows } from '../../apps/server/src/configs/configs.table';
import type { CommandDefinition } from '../../apps/server/src/consensus/command';
import { withNote } from '../../apps/server/src/consensus/command-note';
import { createEnvironment } from '../../apps/server/src/environments/commands/create-environment.command';
import { createProject } from '../../apps/server/src/projects/commands/create-project.command';
import { deleteProject } from '../../apps/server/src/projects/commands/delete-project.command';
import { hardDeleteProject } from '../../apps/server/src/projects/commands/hard-delete-project.command';
import { expireApiKeys } from '../../apps/server/src/projects/commands/expire-api-keys.command';
import { regenerateApiKey } from '../../apps/server/src/projects/commands/regenerate-api-key.command';
import { restoreProject } from '../../apps/server/src/projects/commands/restore-project.command';
import { updateProject } from '../../apps/server/src/projects/commands/update-project.command';
import { changeRole } from '../../apps/server/src/roles/commands/change-role.command';
import { grantRole } from '../../apps/server/src/roles/commands/grant-role.command';
import { revokeRole } from '../../apps/server/src/roles/commands/revoke-role.command';
import { createSchema } from '../../apps/server/src/schemas/commands/create-schema.command';
import { createSchemaCycle } from '../../apps/server/src/schemas/commands/create-schema-cycle.command';
import { holdSchema } from '../../apps/server/src/schemas/commands/hold-schema.command';
import { restoreSchema } from '../../apps/server/src/schemas/commands/restore-schema.command';
import { schemas as schemaRows } from '../../apps/server/src/schemas/schemas.table';
import { createFirstAdmin } from '../../apps/server/src/users/commands/create-first-admin.command';
import { createUser } from '../../apps/server/src/users/commands/create-user.command';
import { deleteUser } from '../../apps/server/src/users/commands/delete-user.command';
import { hardDeleteUser } from '../../apps/server/src/users/commands/hard-delete-user.command';
import { resetPassword } from '../../apps/server/src/users/commands/reset-password.command';
import { restoreUser } from '../../apps/server/src/users/commands/restore-user.command';
import { updateUser } from '../../apps/server/src/users/commands/update-user.command';
import { accounts, frequentAccounts } from './account-attempts';
import type { ProposalGenerator, Proposal } from './attempt';
import { generatorFor } from './attempt';
import { cluster } from './cluster-attempts';
import { frequentRemovals, removals } from './removal-attempts';
import { frequentChangeRequestGenerators, changeRequestGenerators } from './request-attempts';
import { secretReferenceFields, secrets } from './secret-attempts';
import { text } from './texts';
import type { GeneratorContext } from './generator-context';
import { frequentTokens, tokens } from './token-attempts';
import { frequentWebhooks, webhooks } from './webhook-attempts';

const hashes = (world: GeneratorContext) => ({ apiKeyHash: world.newId('key'), apiKeyHint: 'hint' });

const users: readonly ProposalGenerator[] = [
  generatorFor(createFirstAdmin, (a) => ({
    userId: a.newId('user'),
    email: text(a.pick, 'mail'),
    passwordHash: a.newId('hash'),
  })),
  generatorFor(createUser, (a) => ({
    userId: a.newId('user'),
    email: text(a.pick, 'mail'),
    name: a.orNull(() => text(a.pick, 'name')),
    passwordHash: a.newId('hash'),
    isAdmin: a.pick.chance(0.3),
  })),
  generatorFor(updateUser, (a) => ({
    userId: a.userId(),
    ifMatch: a.ifMatch('users'),
    ...a.maybe('email', () => text(a.pick, 'mail')),
    ...a.maybe('name', () => a.orNull(() => text(a.pick, 'name'))),
    ...a.maybe('isAdmin', () => a.pick.chance(0.5)),
    ...a.maybe('passwordHash', () => a.newId('hash')),
    ...a.maybe('checkedPasswordHash', () => a.passwordHash()),
  })),
  generatorFor(hardDeleteUser, (a) => ({ userId: a.userId(), ifMatch: a.ifMatch('users') })),
  generatorFor(resetPassword, (a) => ({ userId: a.userId(), passwordHash: a.newId('hash'), nodeId: 'node-1' })),
  generatorFor(beginSession, (a) => {
    const userId = a.userId();
    const session = { familyId: a.newId('family'), userId, tokenHash: a.newId('token'), ttlMs: a.pick.below(20_000) };
    return { ...session, checkedPasswordHash: a.passwordHash(userId) };
  }),
  generatorFor(renewSession, (a) => {
    const familyId = a.familyId();
    const renewal = { familyId, nextHash: a.newId('token'), ttlMs: a.pick.below(20_000) };
    return { ...renewal, presentedHash: a.tokenHash(familyId) };
  }),
  generatorFor(endSession, (a) => ({ familyId: a.familyId() })),
  generatorFor(purgeExpiredSessions, (a) => ({ familyIds: [a.familyId(), a.familyId(), a.familyId()] })),
];

const userDeletions: readonly ProposalGenerator[] = [
  generatorFor(deleteUser, (a) => ({ userId: a.userId(), ifMatch: a.ifMatch('users') })),
  generatorFor(restoreUser, (a) => ({ userId: a.deletedId('users'), ...a.maybe('email', () => text(a.pick, 'mail')) })),
];

/** Both deletion commands miss half of the time, because configs need projects that survive for a while. */
const deletion = (a: GeneratorContext) => ({
  projectId: a.pick.chance(0.5) ? a.projectId() : 'nothing',
  ifMatch: a.ifMatch('projects'),
});

const projectRestores: readonly ProposalGenerator[] = [
  generatorFor(restoreProject, (a) => ({
    projectId: a.deletedId('projects'),
    ...a.maybe('name', () => text(a.pick, 'project')),
  })),
];

const projects: readonly ProposalGenerator[] = [
  generatorFor(createProject, (a) => ({
    projectId: a.newId('project'),
    name: text(a.pick, 'project'),
    description: a.orNull(() => text(a.pick, 'words')),
    ...hashes(a),
  })),
  generatorFor(updateProject, (a) => ({
    projectId: a.projectId(),
    ifMatch: a.ifMatch('projects'),
    ...a.maybe('name', () => text(a.pick, 'project')),
    ...a.maybe('description', () => a.orNull(() => text(a.pick, 'words'))),
  })),
  generatorFor(createEnvironment, (a) => ({
    projectId: a.projectId(),
    environmentId: a.newId('project'),
    name: text(a.pick, 'environment'),
    description: a.orNull(() => text(a.pick, 'words')),
    ...hashes(a),
  })),
  generatorFor(hardDeleteProject, deletion),
  generatorFor(deleteProject, deletion),
  ...projectRestores,
  generatorFor(regenerateApiKey, (a) => ({
    projectId: a.projectId(),
    ifMatch: a.ifMatch('projects'),
    graceMs: a.pick.of([0, 1, 5_000, 604_800_000]),
    ...hashes(a),
  })),
  generatorFor(expireApiKeys, (a) => ({ projectId: a.projectId() })),
  generatorFor(grantRole, (a) => ({ projectId: a.projectId(), userId: a.userId(), role: a.role() })),
  generatorFor(changeRole, (a) => ({ ...a.pickMembership(), role: a.role(), ifMatch: a.ifMatch('roles') })),
  generatorFor(revokeRole, (a) => ({ ...a.pickMembership(), ifMatch: a.ifMatch('roles') })),
];

const schemaDeletion = (a: GeneratorContext) => {
  const schemaId = a.unusedSchemaId();
  return { schemaId, ...a.schemaPrecondition(schemaId) };
};

/** These are also generated with a note. */
const schemas: readonly ProposalGenerator[] = [
  generatorFor(createSchema, (a) => ({
    schemaId: a.newId('schema'),
    ...a.schemaNames(),
    ...a.schemaFields(),
    ...a.maybe('projectId', a.projectId),
  })),
  generatorFor(updateSchema, (a) => {
    const schemaId = a.schemaId();
    const change = { schemaId, ...a.schemaPrecondition(schemaId), ...a.maybe('name', () => text(a.pick, 'schema')) };
    const inspected = { ...a.schemaFields(), schemaUri: a.schemaUri(schemaId), checkedIndex: a.checkedIndex() };
    return { ...change, ...inspected, ...a.maybe('projectId', () => a.orNull(a.projectId)) };
  }),
  generatorFor(hardDeleteSchema, schemaDeletion),
  generatorFor(deleteSchema, schemaDeletion),
];

const schemaRestores: readonly ProposalGenerator[] = [
  generatorFor(restoreSchema, (a) => {
    const { references, closure, schemaUri } = a.schemaFields();
    const schemaId = a.deletedId('schemas');
    const version = a.state.withDeleted(schemaRows).get(schemaId)?.version ?? 1;
    return { schemaId, version, schemaUri, references, closure, ...a.maybe('name', () => text(a.pick, 'schema')) };
  }),
];

const configs: readonly ProposalGenerator[] = [
  generatorFor(createConfig, (a) => ({ projectId: a.projectId(), key: a.key(), ...a.contentFields() })),
  generatorFor(updateConfig, (a) => {
    const place = a.pickConfig();
    const content = { ...a.contentFields(place), ...(a.pick.chance(0.2) && secretReferenceFields(a, place.projectId)) };
    const update = { ...place, ...content, ...a.configPrecondition(place) };
    const isRollback = a.pick.chance(0.2);
    return { ...update, namesSchema: a.pick.chance(0.5), ...(isRollback && { targetVersion: 1 + a.pick.below(5) }) };
  }),
  generatorFor(rollbackConfig, (a) => {
    const place = a.pickConfig();
    const target = { ...a.configPrecondition(place), targetVersion: 1 + a.pick.below(5) };
    return { ...place, ...a.contentFields(place), ...target };
  }),
  generatorFor(deleteConfig, (a) => {
    const place = a.pickConfig();
    return { ...place, ...a.configPrecondition(place) };
  }),
];

/** Items refer to distinct configs, as the API guarantees. Some are based on stale state. */
const changesets: readonly ProposalGenerator[] = [applyChangesetV1, applyChangeset].map((command) =>
  generatorFor(command, (a) => {
    const targets = Array.from({ length: 1 + a.pick.below(4) }, () => a.pickConfig());
    const items = [...new Map(targets.map((place) => [`${place.projectId} ${place.key}`, place])).values()].map(
      (place) => anItem(a, place),
    );
    const identity = { changesetId: a.newId('changeset'), title: text(a.pick, 'changeset') };
    const extraFields = { reverts: a.orNull(() => 'another'), ...a.maybe('reads', () => [a.projectId()]) };
    return { ...identity, note: a.orNull(() => text(a.pick, 'words')), ...extraFields, items };
  }),
);

function anItem(a: GeneratorContext, place: { readonly projectId: string; readonly key: string }): ChangesetItem {
  const exists = a.state.of(configRows).get(place.projectId, place.key) !== undefined;
  const operation = exists && a.pick.chance(0.9) ? a.pick.of(['update', 'rollback', 'delete'] as const) : 'create';
  const precondition = {
    ...a.configPrecondition(place),
    ...a.maybe('baseVersion', () => a.orNull(() => 1 + a.pick.below(5))),
  };
  if (operation === 'delete') return { operation, ...place, ...precondition };
  const item = { ...place, ...a.contentFields(place), ...precondition };
  if (operation === 'create') return { operation, ...item, expectedVersion: null };
  if (operation === 'update') return { operation, ...item, namesSchema: a.pick.chance(0.5) };
  return { operation, ...item, targetVersion: 1 + a.pick.below(5) };
}

const noteField = (a: GeneratorContext) => ({ note: text(a.pick, 'words') });

const schemaCycles: readonly ProposalGenerator[] = [
  generatorFor(createSchemaCycle, (a) => {
    const ids = Array.from({ length: 2 + a.pick.below(2) }, () => a.newId('schema'));
    const created = ids.map((schemaId) => {
      const { references, ...inspected } = a.schemaFields();
      return { schemaId, ...a.schemaNames(), ...inspected, references: [...references, ...ids] };
    });
    return { schemas: created, ...a.maybe('projectId', a.projectId), ...a.maybe('note', () => text(a.pick, 'words')) };
  }),
];

const holds: readonly ProposalGenerator[] = [
  generatorFor(holdSchema, (a) => ({ schemaId: a.schemaId(), forMs: a.pick.of([0, 5_000]) })),
];

/** Derives generators for the same commands with a note. */
const withNotes = (generators: readonly ProposalGenerator[]): readonly ProposalGenerator[] =>
  generators.map((generate) => (world) => {
    const { command, payload } = generate(world);
    return { command: withNote(command), payload: { ...payload, ...noteField(world) } };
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
  ...webhooks,
  ...tokens,
  ...accounts,
  ...changeRequestGenerators,
  ...secrets,
  ...cluster,
  ...removals,
  ...changesets,
  ...withNotes(schemas),
  ...withNotes(configs),
];

/** Weighted by need: configs depend on projects and schemas, and their history gets the most checks. */
export const weightedGenerators: readonly ProposalGenerator[] = [
  ...generators,
  ...generators,
  ...frequentWebhooks,
  ...frequentTokens,
  ...frequentAccounts,
  ...secrets,
  ...Array.from({ length: 4 }, () => frequentChangeRequestGenerators).flat(),
  ...Array.from({ length: 4 }, () => [
    ...userDeletions,
    ...projectRestores,
    ...projectRestores,
    ...schemaRestores,
    ...frequentRemovals,
  ]).flat(),
  ...webhooks,
  ...webhooks,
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
export function swapUniqueValues(a: GeneratorContext): readonly Proposal[] {
  const temporary = `between ${a.newId('exchange')}`;
  const change = a.pick.of([
    (userId: string, email: string) => ({ command: updateUser, payload: { userId, email, ifMatch: null } }),
    (projectId: string, name: string) => ({ command: updateProject, payload: { projectId, name, ifMatch: null } }),
  ]);
  const pairs = change('', '').command === updateUser ? a.twoUsers() : a.twoProjects();
  if (!pairs) return [];
  const [[one, valueOfOne], [other, valueOfOther]] = pairs;
  return [change(one, temporary), change(other, valueOfOne), change(one, valueOfOther)].map(({ command, payload }) => ({
    command: command as unknown as CommandDefinition,
    payload,
  }));
}
