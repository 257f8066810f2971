import { unique } from '../../support/node/remote-world';
import { ssoRows } from './sso-rows';
import { activityRows } from './activity-rows';
import type { MatrixFixture } from './actors';
import { changeRequestRows, changeRequestRowsForApiTokens } from './change-request-rows';
import { rolloutRows, rolloutRowsForApiTokens } from './rollout-rows';
import { type Call, type Row, row } from './row';
import * as may from './rules';
import { schemaRows } from './schema-rows';
import { shareRows } from './share-rows';
import { teamRows } from './team-rows';
import { webhookRows } from './webhook-rows';

const password = 'a long password';

async function aConfig({ world, project, schema }: MatrixFixture): Promise<{ key: string }> {
  const { key } = await world.aConfig(project, schema);
  return { key };
}

/** Grants or revokes the guest's role. */
async function setGuestRole({ world, project, guest }: MatrixFixture, hasRole: boolean): Promise<void> {
  const path = `/v1/projects/${project.id}/roles`;
  if (hasRole) await world.asAdmin('post', path).send({ userId: guest.userId, role: 'viewer' });
  else await world.asAdmin('delete', `${path}/${guest.userId}`);
}

async function aToken({ world, viewer }: MatrixFixture): Promise<{ readonly tokenId: string }> {
  const path = `/v1/users/${viewer.userId}/tokens`;
  const { body } = await world
    .as(viewer, 'post', path)
    .send({ name: unique('token') })
    .expect(201);
  return { tokenId: body.id };
}

const tokens: Readonly<Record<string, Row>> = {
  listTokens: row(may.targetUserOrAdmin),
  createToken: row(may.targetUserOnly, () => ({ body: { name: unique('token') } })),
  revokeToken: row(may.targetUserOrAdmin, async (fixture) => ({ parameters: await aToken(fixture) })),
};

const users: Readonly<Record<string, Row>> = {
  listUsers: row(may.systemAdmin),
  createUser: row(may.systemAdmin, () => ({ body: { email: `${unique('user')}@example.com`, password } })),
  registerUser: row(may.systemAdmin, () => ({ body: { email: `${unique('user')}@example.com`, password } })),
  getUser: row(may.targetUserOrAdmin),
  updateUser: row(may.targetUserOrAdmin, () => ({ body: { name: unique('name') } })),
  deleteUser: row(
    may.systemAdmin,
    async ({ world }) => ({ parameters: { userId: (await world.aUser()).userId } }),
    204,
  ),
  getDeletedUsers: row(may.allowApiTokens(may.anyUser), ({ viewer }) => ({ query: `?ids=${viewer.userId}` })),
  eraseUser: row(
    may.systemAdmin,
    async ({ world }) => {
      const { userId } = await world.aUser();
      await world.asAdmin('delete', `/v1/users/${userId}`).expect(204);
      return { parameters: { userId } };
    },
    204,
  ),
  restoreUser: row(may.systemAdmin, async ({ world }) => {
    const { userId } = await world.aUser();
    await world.asAdmin('delete', `/v1/users/${userId}`).expect(204);
    return { parameters: { userId } };
  }),
  listRolesOfUser: row(may.targetUserOrAdmin),
  getMe: row(may.anyUser),
  listSessions: row(may.anyUser),
  endSessions: row(may.anyUser, () => ({ body: {} }), 400),
  login: row(may.anybody, () => ({ body: {} }), 400),
  refreshTokens: row(may.anybody, () => ({ body: {} }), 400),
  logout: row(may.anybody, () => ({ body: { refreshToken: 'of nobody' } })),
};

const projects: Readonly<Record<string, Row>> = {
  getOverview: row(may.anyUser),
  listProjects: row(may.anyUser),
  // An authorized caller gets a validation error, because a successful stream would never end.
  watchProject: row(may.members, () => ({ query: '?keys=,' }), 400),
  createProject: row(may.systemAdmin, () => ({ body: { name: unique('project') } })),
  'createProject like another': row(may.systemAdminOfProject, ({ project }) => ({
    body: { name: unique('project'), like: project.id },
  })),
  getProject: row(may.members),
  getProjectPermissions: row(may.members),
  getDelegation: row(may.allowApiTokens(may.members)),
  // The other rows need a project whose editors cannot create configs.
  setDelegation: row(may.projectManagers, () => ({ body: { editorsCreateConfigs: false } })),
  listInstances: row(may.members),
  updateProject: row(may.projectAdmins, () => ({ body: { description: unique('text') } })),
  regenerateApiKey: row(may.projectManagers, () => ({ body: { gracePeriodSeconds: 3600 } })),
  listApiKeys: row(may.members),
  createApiKey: row(may.projectManagers, () => ({ body: { name: unique('key'), configs: ['orders'] } })),
  revokeApiKey: row(may.projectManagers, async ({ world, project }) => {
    const keyName = unique('key');
    await world.anApiKey(project, keyName);
    return { parameters: { keyName } };
  }),
  deleteProject: row(
    may.systemAdminOfProject,
    async ({ world, project }, actor) => ({
      parameters: { projectId: actor === 'system admin' ? (await world.aProject()).id : project.id },
    }),
    204,
  ),
  restoreProject: row(may.onlySystemAdmin, async ({ world }) => {
    const { id: projectId } = await world.aProject();
    await world.asAdmin('delete', `/v1/projects/${projectId}`).expect(204);
    return { parameters: { projectId } };
  }),
  listRoles: row(may.allowManageTokens(may.members)),
  grantRole: row(may.projectManagers, async (fixture) => {
    await setGuestRole(fixture, false);
    return { body: { userId: fixture.guest.userId, role: 'viewer' } };
  }),
  changeRole: row(may.projectManagers, ({ viewer }) => ({
    parameters: { userId: viewer.userId },
    body: { role: 'viewer' },
  })),
  revokeRole: row(may.projectManagers, async (fixture) => {
    await setGuestRole(fixture, true);
    return { parameters: { userId: fixture.guest.userId } };
  }),
};

async function anEnvironment({ world, project }: MatrixFixture): Promise<{ readonly projectId: string }> {
  const path = `/v1/projects/${project.id}/environments`;
  const { body } = await world
    .asAdmin('post', path)
    .send({ name: unique('environment') })
    .expect(201);
  return { projectId: body.id };
}

const sharedEnvironments = new WeakMap<MatrixFixture, { readonly projectId: string }>();

/** A project has at most 50 environments, so rows that leave theirs usable share one. */
async function theEnvironment(fixture: MatrixFixture): Promise<{ readonly projectId: string }> {
  const environment = sharedEnvironments.get(fixture) ?? (await anEnvironment(fixture));
  sharedEnvironments.set(fixture, environment);
  return environment;
}

/** An environment with the project's roles and a config that is behind its base. */
async function aConfigBehindBase(fixture: MatrixFixture): Promise<Call> {
  const { world, project } = fixture;
  const [environment, { key }] = [await anEnvironment(fixture), await aConfig(fixture)];
  const promote = () => world.asAdmin('post', `/v1/projects/${environment.projectId}/promotions`).send({ keys: [key] });
  await promote().expect(200);
  const change = { content: { port: 2 }, expectedVersion: 1 };
  await world.asAdmin('put', `/v1/projects/${project.id}/configs/${key}`).send(change).expect(200);
  return { parameters: { ...environment, key }, body: { keys: [key] } };
}

const environments: Readonly<Record<string, Row>> = {
  listEnvironments: row(may.projectAdmins),
  createEnvironment: row(may.projectAdmins, () => ({ body: { name: unique('environment') } })),
  'createEnvironment like another': row(may.projectAdmins, async (fixture) => ({
    body: { name: unique('environment'), like: (await theEnvironment(fixture)).projectId },
  })),
  promote: row(may.editors, aConfigBehindBase),
  'promote as a dry run': row(may.members, async (fixture) => ({
    parameters: await theEnvironment(fixture),
    body: { dryRun: true },
  })),
  listValues: row(may.members),
  getValuesRevision: row(may.members),
  listOverrides: row(may.members, async (fixture) => {
    const { parameters = {} } = await aConfigBehindBase(fixture);
    return { parameters };
  }),
  'updateProject that is an environment': row(may.projectAdmins, async (fixture) => ({
    parameters: await theEnvironment(fixture),
    body: { description: unique('text') },
  })),
  'deleteProject that is an environment': row(
    may.projectAdmins,
    async (fixture) => ({
      parameters: await anEnvironment(fixture),
    }),
    204,
  ),
};

const configs: Readonly<Record<string, Row>> = {
  findConfigs: row(may.anyUser, () => ({ query: '?q=port' })),
  getLastChanges: row(may.anyUser, () => ({ query: '?projectIds=any' })),
  listConfigs: row(may.members),
  createConfig: row(may.projectAdmins, ({ schema }) => ({
    body: { key: unique('config'), schemaId: schema.id, content: { port: 1 } },
  })),
  getConfig: row(may.members),
  validateConfig: row(may.members, () => ({ body: { content: 1 } })),
  updateConfig: row(may.editors, async (fixture) => ({
    parameters: await aConfig(fixture),
    body: { content: { port: 2 }, expectedVersion: 1 },
  })),
  'updateConfig with another schema': row(may.projectAdmins, async (fixture) => ({
    parameters: await aConfig(fixture),
    body: { content: { port: 1 }, expectedVersion: 1, schemaId: (await fixture.world.aSchema({})).id },
  })),
  deleteConfig: row(may.projectAdmins, async (fixture) => ({ parameters: await aConfig(fixture) }), 204),
  rollbackConfig: row(may.projectAdmins, async (fixture) => ({
    parameters: await aConfig(fixture),
    body: { targetVersion: 1, expectedVersion: 1 },
  })),
  listRevisions: row(may.members),
  getRevision: row(may.members),
  diffRevisions: row(may.members, () => ({ query: '?from=1&to=1' })),
  exportConfigs: row(may.members),
  importConfigs: row(may.editors, () => ({ body: { format: 1, configs: {} } })),
};

const secrets: Readonly<Record<string, Row>> = {
  listSecrets: row(may.members),
  putSecret: row(may.editors, () => ({ parameters: { name: unique('secret') }, body: { value: 'of nobody' } })),
  undoSecret: row(may.editors, async ({ world, project }) => {
    const name = unique('secret');
    const path = `/v1/projects/${project.id}/secrets/${name}`;
    for (const value of ['old', 'new'])
      await world.asAdmin('put', path).send({ value, keepPrevious: true }).expect(200);
    return { parameters: { name }, body: { expectedVersion: 2 } };
  }),
  createRotation: row(may.editors, async ({ world, project }) => {
    const name = unique('secret');
    await world.asAdmin('put', `/v1/projects/${project.id}/secrets/${name}`).send({ value: 'old' }).expect(200);
    return { parameters: { name }, body: { value: 'new' } };
  }),
  deleteSecret: row(
    may.editors,
    async ({ world, project }) => {
      const name = unique('secret');
      const path = `/v1/projects/${project.id}/secrets/${name}`;
      await world.asAdmin('put', path).send({ value: 'of nobody' }).expect(200);
      return { parameters: { name } };
    },
    204,
  ),
};

/** Each item is authorized like the equivalent single change. */
const changesets: Readonly<Record<string, Row>> = {
  listChangesets: row(may.anyUser),
  'listChangesets of a project': row(may.members, ({ project }) => ({ query: `?projectId=${project.id}` })),
  createChangeset: row(may.editors, (fixture) => aChangeset(fixture, 'update'), 201),
  'createChangeset that deletes': row(may.projectAdmins, (fixture) => aChangeset(fixture, 'delete'), 201),
  'createChangeset as a dry run': row(may.editors, (fixture) => aChangeset(fixture, 'update', { dryRun: true })),
  getChangeset: row(may.membersOfChangeset, async (fixture) => ({
    parameters: await aWrittenChangeset(fixture, 'update'),
  })),
  revertChangeset: row(
    may.editorsOfChangeset,
    async (fixture) => ({ parameters: await aWrittenChangeset(fixture, 'update') }),
    201,
  ),
  'revertChangeset that deletes': row(
    may.adminsOfChangeset,
    async (fixture) => ({ parameters: await aWrittenChangeset(fixture, 'delete') }),
    201,
  ),
};

async function aChangeset(
  fixture: MatrixFixture,
  operation: 'update' | 'delete',
  overrides: object = {},
): Promise<Call> {
  const item = { ...(await aConfig(fixture)), projectId: fixture.project.id, operation, expectedVersion: 1 };
  return {
    body: {
      title: 'together',
      items: [operation === 'update' ? { ...item, content: { port: 2 } } : item],
      ...overrides,
    },
  };
}

async function aWrittenChangeset(
  fixture: MatrixFixture,
  operation: 'update' | 'delete',
): Promise<{ changesetId: string }> {
  const { body } = await aChangeset(fixture, operation);
  const written = await fixture.world.asAdmin('post', '/v1/changesets').send(body).expect(201);
  return { changesetId: written.body.id };
}

const others: Readonly<Record<string, Row>> = {
  listAuditRecords: row(may.allowAuditTokens(may.systemAdmin)),
  'listAuditRecords by name': row(may.allowAuditTokens(may.systemAdmin), ({ project }) => ({
    query: `?project=${project.name}`,
  })),
  'listAuditRecords of a project': row(may.allowAuditTokens(may.projectManagers), ({ project }) => ({
    query: `?projectId=${project.id}`,
  })),
  verifyAudit: row(may.allowAuditTokens(may.systemAdmin)),
  getAccessReview: row(may.allowAuditTokens(may.systemAdmin)),
  getUserLeftovers: row(may.systemAdmin),
  getMemberLeftovers: row(may.projectManagers),
  readSnapshot: row(may.anybody, undefined, 401),
  readConfigOrSnapshot: row(may.anybody),
  readConfig: row(may.anybody),
  readSpringEnvironment: row(may.anybody, () => ({ parameters: springParameters }), 401),
  readSpringEnvironmentAtLabel: row(may.anybody, () => ({ parameters: springParameters }), 401),
  readSpringResource: row(may.anybody, () => ({ parameters: springParameters }), 401),
  reportApplied: row(may.anybody, () => ({ body: { app: 'a', instance: 'b', index: 1 } }), 401),
  watchByHeader: row(may.anybody, undefined, 401),
  watchByPath: row(may.anybody, () => ({ parameters: { apiKey: 'nobody' } }), 401),
  listProblems: row(may.anybody),
  getProblem: row(may.anybody),
  getHealth: row(may.anybody),
  getReadiness: row(may.anybody),
  getMetrics: row(may.anybody),
};

/**
 * A single-node cluster allows few membership changes, so an administrator's request is rejected for another reason.
 */
const cluster: Readonly<Record<string, Row>> = {
  getCluster: row(may.anyUser),
  getMirror: row(may.systemAdmin),
  rebuildMirror: row(may.systemAdmin, undefined, 409),
  addMember: row(
    may.systemAdmin,
    () => ({ body: { id: 'node-2', raftAddress: '127.0.0.1:7402', apiAddress: 'http://127.0.0.1:8082' } }),
    409,
  ),
  removeMember: row(may.systemAdmin, undefined, 409),
  promoteMember: row(may.systemAdmin),
  demoteMember: row(may.systemAdmin, undefined, 409),
  transferLeadership: row(may.systemAdmin, undefined, 409),
  takeBackup: row(may.systemAdminOrBackupToken),
  restoreBackup: row(may.systemAdmin, undefined, 409),
};

/** All other operations are forbidden for API tokens. */
const apiTokenRows: Readonly<Record<string, Row>> = {
  ...environments,
  ...schemaRows,
  ...configs,
  ...secrets,
  ...changesets,
  ...activityRows,
  ...changeRequestRowsForApiTokens,
  ...rolloutRowsForApiTokens,
  ...pick(
    projects,
    'getOverview',
    'listProjects',
    'getProject',
    'getProjectPermissions',
    'listInstances',
    'listApiKeys',
    'watchProject',
  ),
  ...pick(users, 'getMe'),
};

const retention: Readonly<Record<string, Row>> = {
  getRetention: row(may.systemAdmin),
  setRetention: row(may.systemAdmin, () => ({ body: { versions: null, days: null } })),
  listDeletedProjects: row(may.systemAdmin),
  // A project that can no longer be restored would need a day to pass.
  eraseProjectHistory: row(may.systemAdmin, () => ({}), 409),
  eraseVersions: row(may.systemAdmin, async (fixture) => {
    const { key } = await aConfig(fixture);
    const path = `/v1/projects/${fixture.project.id}/configs/${key}`;
    await fixture.world
      .asAdmin('put', path)
      .send({ content: { port: 2 }, expectedVersion: 1 })
      .expect(200);
    return { parameters: { key }, body: { versions: [1] } };
  }),
};

function pick(from: Readonly<Record<string, Row>>, ...names: readonly string[]): Readonly<Record<string, Row>> {
  return Object.fromEntries(names.map((name) => [name, from[name] as Row]));
}

const springParameters = { names: 'orders', profiles: 'default', label: 'main', path: 'logback.xml' };

/** Keyed by operationId. Additional rows for an operation have a suffix that describes the variant. */
export const rows: Readonly<Record<string, Row>> = {
  ...users,
  ...tokens,
  ...projects,
  ...ssoRows,
  ...teamRows,
  ...webhookRows,
  ...changeRequestRows,
  ...rolloutRows,
  ...shareRows,
  ...retention,
  ...cluster,
  ...others,
  ...Object.fromEntries(
    Object.entries(apiTokenRows).map(([name, baseRow]) => [
      name,
      { ...baseRow, rule: may.allowApiTokens(baseRow.rule) },
    ]),
  ),
};
