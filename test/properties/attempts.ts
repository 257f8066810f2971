import { beginSession } from '../../apps/server/src/auth/commands/begin-session.command';
import { endSession } from '../../apps/server/src/auth/commands/end-session.command';
import { purgeExpiredSessions } from '../../apps/server/src/auth/commands/purge-expired-sessions.command';
import { renewSession } from '../../apps/server/src/auth/commands/renew-session.command';
import type { ChangesetItem } from '../../apps/server/src/changesets/changeset.rules';
import { applyChangeset, applyEachItem } from '../../apps/server/src/changesets/commands/apply-changeset.command';
import { createConfig } from '../../apps/server/src/configs/commands/create-config.command';
import { deleteConfig } from '../../apps/server/src/configs/commands/delete-config.command';
import { deleteSchema } from '../../apps/server/src/configs/commands/delete-schema.command';
import { deleteSchemaAtOnce } from '../../apps/server/src/configs/commands/delete-schema-at-once.command';
import { rollbackConfig } from '../../apps/server/src/configs/commands/rollback-config.command';
import { updateConfig } from '../../apps/server/src/configs/commands/update-config.command';
import { updateSchema } from '../../apps/server/src/configs/commands/update-schema.command';
import { configs as configRows } from '../../apps/server/src/configs/configs.table';
import type { CommandDefinition } from '../../apps/server/src/consensus/command';
import { withNote } from '../../apps/server/src/consensus/command-note';
import { createEnvironment } from '../../apps/server/src/environments/commands/create-environment.command';
import { createProject } from '../../apps/server/src/projects/commands/create-project.command';
import { deleteProject } from '../../apps/server/src/projects/commands/delete-project.command';
import { deleteProjectAtOnce } from '../../apps/server/src/projects/commands/delete-project-at-once.command';
import { expireApiKeys } from '../../apps/server/src/projects/commands/expire-api-keys.command';
import { regenerateApiKey } from '../../apps/server/src/projects/commands/regenerate-api-key.command';
import { restoreProject } from '../../apps/server/src/projects/commands/restore-project.command';
import { updateProject } from '../../apps/server/src/projects/commands/update-project.command';
import { changeRole } from '../../apps/server/src/roles/commands/change-role.command';
import { grantRole } from '../../apps/server/src/roles/commands/grant-role.command';
import { revokeRole } from '../../apps/server/src/roles/commands/revoke-role.command';
import { createSchema } from '../../apps/server/src/schemas/commands/create-schema.command';
import { createSchemaCircle } from '../../apps/server/src/schemas/commands/create-schema-circle.command';
import { holdSchema } from '../../apps/server/src/schemas/commands/hold-schema.command';
import { restoreSchema } from '../../apps/server/src/schemas/commands/restore-schema.command';
import { schemas as schemaRows } from '../../apps/server/src/schemas/schemas.table';
import { createFirstAdmin } from '../../apps/server/src/users/commands/create-first-admin.command';
import { createUser } from '../../apps/server/src/users/commands/create-user.command';
import { deleteUser } from '../../apps/server/src/users/commands/delete-user.command';
import { deleteUserAtOnce } from '../../apps/server/src/users/commands/delete-user-at-once.command';
import { resetPassword } from '../../apps/server/src/users/commands/reset-password.command';
import { restoreUser } from '../../apps/server/src/users/commands/restore-user.command';
import { updateUser } from '../../apps/server/src/users/commands/update-user.command';
import { accounts, frequentAccounts } from './account-attempts';
import type { Maker, Proposal } from './attempt';
import { makes } from './attempt';
import { cluster } from './cluster-attempts';
import { frequentRemovals, removals } from './removal-attempts';
import { frequentRequests, requests } from './request-attempts';
import { referring, secrets } from './secret-attempts';
import { text } from './texts';
import type { Surroundings } from './surroundings';
import { frequentTokens, tokens } from './token-attempts';
import { frequentWebhooks, webhooks } from './webhook-attempts';

const hashes = (around: Surroundings) => ({ apiKeyHash: around.mint('key'), apiKeyHint: 'hint' });

const people: readonly Maker[] = [
  makes(createFirstAdmin, (a) => ({
    userId: a.mint('user'),
    email: text(a.pick, 'mail'),
    passwordHash: a.mint('hash'),
  })),
  makes(createUser, (a) => ({
    ...{ userId: a.mint('user'), email: text(a.pick, 'mail'), name: a.orNull(() => text(a.pick, 'name')) },
    ...{ passwordHash: a.mint('hash'), isAdmin: a.pick.chance(0.3) },
  })),
  makes(updateUser, (a) => ({
    ...{ userId: a.userId(), ifMatch: a.ifMatch('users') },
    ...a.maybe('email', () => text(a.pick, 'mail')),
    ...a.maybe('name', () => a.orNull(() => text(a.pick, 'name'))),
    ...a.maybe('isAdmin', () => a.pick.chance(0.5)),
    ...a.maybe('passwordHash', () => a.mint('hash')),
    ...a.maybe('checkedPasswordHash', () => a.passwordHash()),
  })),
  makes(deleteUserAtOnce, (a) => ({ userId: a.userId(), ifMatch: a.ifMatch('users') })),
  makes(resetPassword, (a) => ({ userId: a.userId(), passwordHash: a.mint('hash'), nodeId: 'node-1' })),
  makes(beginSession, (a) => {
    const userId = a.userId();
    const session = { familyId: a.mint('family'), userId, tokenHash: a.mint('token'), ttlMs: a.pick.below(20_000) };
    return { ...session, checkedPasswordHash: a.passwordHash(userId) };
  }),
  makes(renewSession, (a) => {
    const familyId = a.familyId();
    const renewal = { familyId, nextHash: a.mint('token'), ttlMs: a.pick.below(20_000) };
    return { ...renewal, presentedHash: a.tokenHash(familyId) };
  }),
  makes(endSession, (a) => ({ familyId: a.familyId() })),
  makes(purgeExpiredSessions, (a) => ({ familyIds: [a.familyId(), a.familyId(), a.familyId()] })),
];

const leavers: readonly Maker[] = [
  makes(deleteUser, (a) => ({ userId: a.userId(), ifMatch: a.ifMatch('users') })),
  makes(restoreUser, (a) => ({ userId: a.deletedId('users'), ...a.maybe('email', () => text(a.pick, 'mail')) })),
];

/** Both deletion commands miss half of the time, because configs need projects that survive for a while. */
const deletion = (a: Surroundings) => ({
  ...{ projectId: a.pick.chance(0.5) ? a.projectId() : 'nothing', ifMatch: a.ifMatch('projects') },
});

const returns: readonly Maker[] = [
  makes(restoreProject, (a) => ({
    projectId: a.deletedId('projects'),
    ...a.maybe('name', () => text(a.pick, 'project')),
  })),
];

const projects: readonly Maker[] = [
  makes(createProject, (a) => ({
    ...{
      projectId: a.mint('project'),
      name: text(a.pick, 'project'),
      description: a.orNull(() => text(a.pick, 'words')),
    },
    ...hashes(a),
  })),
  makes(updateProject, (a) => ({
    ...{ projectId: a.projectId(), ifMatch: a.ifMatch('projects') },
    ...a.maybe('name', () => text(a.pick, 'project')),
    ...a.maybe('description', () => a.orNull(() => text(a.pick, 'words'))),
  })),
  makes(createEnvironment, (a) => ({
    ...{ projectId: a.projectId(), environmentId: a.mint('project') },
    ...{ name: text(a.pick, 'environment'), description: a.orNull(() => text(a.pick, 'words')) },
    ...hashes(a),
  })),
  makes(deleteProjectAtOnce, deletion),
  makes(deleteProject, deletion),
  ...returns,
  makes(regenerateApiKey, (a) => ({
    ...{ projectId: a.projectId(), ifMatch: a.ifMatch('projects'), graceMs: a.pick.of([0, 1, 5_000, 604_800_000]) },
    ...hashes(a),
  })),
  makes(expireApiKeys, (a) => ({ projectId: a.projectId() })),
  makes(grantRole, (a) => ({ projectId: a.projectId(), userId: a.userId(), role: a.role() })),
  makes(changeRole, (a) => ({ ...a.rolePlace(), role: a.role(), ifMatch: a.ifMatch('roles') })),
  makes(revokeRole, (a) => ({ ...a.rolePlace(), ifMatch: a.ifMatch('roles') })),
];

const schemaDeletion = (a: Surroundings) => {
  const schemaId = a.unusedSchemaId();
  return { schemaId, ...a.schemaPrecondition(schemaId) };
};

/** These are also generated with a note. */
const schemas: readonly Maker[] = [
  makes(createSchema, (a) => ({
    ...{ schemaId: a.mint('schema'), ...a.schemaNames(), ...a.inspected() },
    ...a.maybe('projectId', a.projectId),
  })),
  makes(updateSchema, (a) => {
    const schemaId = a.schemaId();
    const change = { schemaId, ...a.schemaPrecondition(schemaId), ...a.maybe('name', () => text(a.pick, 'schema')) };
    const inspected = { ...a.inspected(), schemaUri: a.schemaUri(schemaId), checkedIndex: a.checkedIndex() };
    return { ...change, ...inspected, ...a.maybe('projectId', () => a.orNull(a.projectId)) };
  }),
  makes(deleteSchemaAtOnce, schemaDeletion),
  makes(deleteSchema, schemaDeletion),
];

const schemaReturns: readonly Maker[] = [
  makes(restoreSchema, (a) => {
    const { references, closure, schemaUri } = a.inspected();
    const schemaId = a.deletedId('schemas');
    const version = a.state.withDeleted(schemaRows).get(schemaId)?.version ?? 1;
    return { schemaId, version, schemaUri, references, closure, ...a.maybe('name', () => text(a.pick, 'schema')) };
  }),
];

const configs: readonly Maker[] = [
  makes(createConfig, (a) => ({ projectId: a.projectId(), key: a.key(), ...a.checkedContent() })),
  makes(updateConfig, (a) => {
    const place = a.configPlace();
    const content = { ...a.checkedContent(place), ...(a.pick.chance(0.2) && referring(a, place.projectId)) };
    const update = { ...place, ...content, ...a.configPrecondition(place) };
    const isReturn = a.pick.chance(0.2);
    return { ...update, namesSchema: a.pick.chance(0.5), ...(isReturn && { targetVersion: 1 + a.pick.below(5) }) };
  }),
  makes(rollbackConfig, (a) => {
    const place = a.configPlace();
    const target = { ...a.configPrecondition(place), targetVersion: 1 + a.pick.below(5) };
    return { ...place, ...a.checkedContent(place), ...target };
  }),
  makes(deleteConfig, (a) => {
    const place = a.configPlace();
    return { ...place, ...a.configPrecondition(place) };
  }),
];

/** Items refer to distinct configs, as the API guarantees. Some are based on stale state. */
const changesets: readonly Maker[] = [applyEachItem, applyChangeset].map((command) =>
  makes(command, (a) => {
    const places = Array.from({ length: 1 + a.pick.below(4) }, () => a.configPlace());
    const items = [...new Map(places.map((place) => [`${place.projectId} ${place.key}`, place])).values()].map(
      (place) => anItem(a, place),
    );
    const about = { changesetId: a.mint('changeset'), title: text(a.pick, 'changeset') };
    const more = { reverts: a.orNull(() => 'another'), ...a.maybe('reads', () => [a.projectId()]) };
    return { ...about, note: a.orNull(() => text(a.pick, 'words')), ...more, items };
  }),
);

function anItem(a: Surroundings, place: { readonly projectId: string; readonly key: string }): ChangesetItem {
  const isThere = a.state.of(configRows).get(place.projectId, place.key) !== undefined;
  const operation = isThere && a.pick.chance(0.9) ? a.pick.of(['update', 'rollback', 'delete'] as const) : 'create';
  const precondition = {
    ...a.configPrecondition(place),
    ...a.maybe('baseVersion', () => a.orNull(() => 1 + a.pick.below(5))),
  };
  if (operation === 'delete') return { operation, ...place, ...precondition };
  const item = { ...place, ...a.checkedContent(place), ...precondition };
  if (operation === 'create') return { operation, ...item, expectedVersion: null };
  if (operation === 'update') return { operation, ...item, namesSchema: a.pick.chance(0.5) };
  return { operation, ...item, targetVersion: 1 + a.pick.below(5) };
}

const explanation = (a: Surroundings) => ({ note: text(a.pick, 'words') });

const circles: readonly Maker[] = [
  makes(createSchemaCircle, (a) => {
    const ids = Array.from({ length: 2 + a.pick.below(2) }, () => a.mint('schema'));
    const created = ids.map((schemaId) => {
      const { references, ...inspected } = a.inspected();
      return { schemaId, ...a.schemaNames(), ...inspected, references: [...references, ...ids] };
    });
    return { schemas: created, ...a.maybe('projectId', a.projectId), ...a.maybe('note', () => text(a.pick, 'words')) };
  }),
];

const holds: readonly Maker[] = [makes(holdSchema, (a) => ({ schemaId: a.schemaId(), forMs: a.pick.of([0, 5_000]) }))];

/** Derives generators for the same commands with a note. */
const explanationsOf = (makers: readonly Maker[]): readonly Maker[] =>
  makers.map((make) => (around) => {
    const { command, payload } = make(around);
    return { command: withNote(command), payload: { ...payload, ...explanation(around) } };
  });

/** One generator for every command. */
export const makers: readonly Maker[] = [
  ...[
    ...people,
    ...leavers,
    ...projects,
    ...schemas,
    ...schemaReturns,
    ...circles,
    ...holds,
    ...configs,
    ...webhooks,
    ...tokens,
    ...accounts,
    ...requests,
    ...secrets,
    ...cluster,
  ],
  ...[...removals, ...changesets, ...explanationsOf(schemas), ...explanationsOf(configs)],
];

/** Weighted by need: configs depend on projects and schemas, and their history gets the most checks. */
export const weightedMakers: readonly Maker[] = [
  ...makers,
  ...makers,
  ...frequentWebhooks,
  ...frequentTokens,
  ...frequentAccounts,
  ...secrets,
  ...Array.from({ length: 4 }, () => frequentRequests).flat(),
  ...Array.from({ length: 4 }, () => [
    ...leavers,
    ...returns,
    ...returns,
    ...schemaReturns,
    ...frequentRemovals,
  ]).flat(),
  ...webhooks,
  ...webhooks,
  ...configs,
  ...configs,
  ...configs,
  ...explanationsOf(configs),
  ...explanationsOf(configs),
  ...changesets,
  ...changesets,
  ...changesets,
];

/** Builds three commands that swap the unique values of two users or two projects. */
export function exchange(a: Surroundings): readonly Proposal[] {
  const between = `between ${a.mint('exchange')}`;
  const change = a.pick.of([
    (userId: string, email: string) => ({ command: updateUser, payload: { userId, email, ifMatch: null } }),
    (projectId: string, name: string) => ({ command: updateProject, payload: { projectId, name, ifMatch: null } }),
  ]);
  const pairs = change('', '').command === updateUser ? a.twoUsers() : a.twoProjects();
  if (!pairs) return [];
  const [[one, valueOfOne], [other, valueOfOther]] = pairs;
  return [change(one, between), change(other, valueOfOne), change(one, valueOfOther)].map(({ command, payload }) => ({
    command: command as unknown as CommandDefinition,
    payload,
  }));
}
