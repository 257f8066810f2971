import { portSchema, unique } from '../../support/node/remote-world';
import { type Case, cases, type ProblemFixture } from './case';

const conflict = (what: string, code: string, send: Case['send']): Case => cases(409, code)(what, send);
const required = cases(428, 'version-required');
const uri = 'https://schemas.example.com/taken';

const duplicates: readonly Case[] = [
  conflict('an erasure of the current version', 'version-in-use', (shop) =>
    shop.asAdmin('post', shop.configPath('/erasures'), { versions: [1] }),
  ),
  conflict('a duplicate email address', 'email-taken', (shop) =>
    shop.asAdmin('post', '/v1/users', { email: shop.viewer.email.toUpperCase(), password: 'nine purple lanterns' }),
  ),
  conflict("another user's email address", 'email-taken', (shop) =>
    shop.asAdmin('patch', `/v1/users/${shop.viewer.userId}`, { email: shop.world.admin.email }),
  ),
  conflict('a duplicate key', 'key-taken', (shop) =>
    shop.asAdmin('post', shop.projectPath('/configs'), {
      key: shop.key,
      schemaId: shop.schema.id,
      content: { port: 1 },
    }),
  ),
  conflict('an import with a different schema of the same name', 'import-differs', async (shop) => {
    const name = unique('schema');
    await shop.world.aSchema({}, name);
    return shop.asAdmin('post', shop.projectPath('/import'), { format: 1, schemas: { [name]: true } });
  }),
  conflict('a write that empties a config', 'risky-change', async (shop) => {
    const key = unique('config');
    await shop.world.aConfig(shop.project, await shop.world.aSchema({}), key);
    return shop.asAdmin('put', shop.projectPath(`/configs/${key}`), { content: {}, expectedVersion: 1 });
  }),
  conflict('a duplicate project name', 'name-taken', (shop) =>
    shop.asAdmin('post', '/v1/projects', { name: shop.project.name }),
  ),
  conflict('a duplicate schema name', 'name-taken', async (shop) => {
    const name = unique('schema');
    await shop.world.aSchema({}, name);
    return shop.asAdmin('post', '/v1/schemas', { name, content: {} });
  }),
  conflict('a second role', 'role-exists', (shop) =>
    shop.asAdmin('post', shop.projectPath('/roles'), { email: shop.viewer.email, role: 'admin' }),
  ),
  conflict('the deletion of a team that has a role', 'team-in-use', async (shop) => {
    const { body: team } = await shop.asAdmin('post', '/v1/teams', { name: unique('team') }).expect(201);
    await shop.asAdmin('post', shop.projectPath('/team-roles'), { teamId: team.id, role: 'viewer' }).expect(201);
    return shop.asAdmin('delete', `/v1/teams/${team.id}`);
  }),
  conflict('a reused login code', 'code-used', async (shop) => {
    const grant = { code: '0123456789abcde', machine: 'laptop' };
    await shop.asAdmin('post', '/v1/auth/grants', grant).expect(200);
    return shop.asViewer('post', '/v1/auth/grants', grant);
  }),
  conflict('a duplicate $id', 'schema-id-taken', async (shop) => {
    await shop.world.aSchema({ $id: uri });
    return shop.asAdmin('post', '/v1/schemas', { name: unique('schema'), content: { $id: uri } });
  }),
  conflict('the $id of a meta-schema', 'schema-id-taken', (shop) =>
    shop.asAdmin('post', '/v1/schemas', {
      name: unique('schema'),
      content: { $id: 'http://json-schema.org/draft-07/schema' },
    }),
  ),
];

const createEnvironment = async (shop: ProblemFixture): Promise<string> => {
  const created = await shop
    .asAdmin('post', shop.projectPath('/environments'), { name: unique('environment') })
    .expect(201);
  return created.body.id;
};

const blockedByState: readonly Case[] = [
  conflict('deleting a project with environments', 'project-has-environments', async (shop) => {
    await createEnvironment(shop);
    return shop.asAdmin('delete', shop.projectPath(''));
  }),
  conflict('an environment of an environment', 'nested-environment', async (shop) =>
    shop.asAdmin('post', `/v1/projects/${await createEnvironment(shop)}/environments`, { name: 'test' }),
  ),
  conflict('promoting to a project that is not an environment', 'not-an-environment', (shop) =>
    shop.asAdmin('post', shop.projectPath('/promotions')),
  ),
  conflict('too many environments', 'too-many-environments', async (shop) => {
    for (;;) {
      const response = await shop.asAdmin('post', shop.projectPath('/environments'), { name: unique('environment') });
      if (response.status !== 201) return response;
    }
  }),
  conflict('protecting a project that links an unprotected config', 'source-less-protected', async (shop) => {
    const { id } = await shop.world.aProject();
    await shop.asAdmin('put', shop.projectPath(`/shares/${shop.key}/${id}`)).expect(200);
    await shop.asAdmin('put', `/v1/projects/${id}/links/${shop.key}`, { sourceProjectId: shop.project.id }).expect(200);
    const response = await shop.asAdmin('put', `/v1/projects/${id}/protection`, { approvals: 1 });
    await shop.asAdmin('delete', shop.projectPath(`/shares/${shop.key}/${id}?confirm=true`)).expect(204);
    return response;
  }),
  conflict('lowering the approvals with tightenOnly', 'would-weaken', async (shop) => {
    const path = `/v1/projects/${(await shop.world.aProject()).id}/protection`;
    await shop.asAdmin('put', path, { approvals: 2 }).expect(200);
    return shop.asAdmin('put', path, { approvals: 1, tightenOnly: true });
  }),
  conflict('deleting a schema in use', 'schema-in-use', (shop) =>
    shop.asAdmin('delete', `/v1/schemas/${shop.schema.id}`),
  ),
  conflict('a schema that breaks configs', 'schema-breaks-configs', (shop) =>
    shop.asAdmin('put', `/v1/schemas/${shop.schema.id}`, { content: { type: 'string' }, expectedVersion: 1 }),
  ),
  conflict('deleting the last administrator', 'last-admin', (shop) =>
    shop.asAdmin('delete', `/v1/users/${shop.world.admin.userId}`),
  ),
  conflict('demoting the last administrator', 'last-admin', (shop) =>
    shop.asAdmin('patch', `/v1/users/${shop.world.admin.userId}`, { isAdmin: false }),
  ),
];

const node = { id: 'node-2', raftAddress: '127.0.0.1:7402', apiAddress: 'http://127.0.0.1:8082' };
const clusterConflicts: readonly Case[] = [
  conflict('removing the only node', 'last-voter', (shop) => shop.asAdmin('delete', '/v1/cluster/members/node-1')),
  conflict('demoting the only voter', 'last-voter', (shop) =>
    shop.asAdmin('post', '/v1/cluster/members/node-1/demote'),
  ),
  conflict('transferring leadership without another voter', 'last-voter', (shop) =>
    shop.asAdmin('post', '/v1/cluster/leader/transfer'),
  ),
  conflict('adding a node to a cluster without a secret', 'node-not-joinable', (shop) =>
    shop.asAdmin('post', '/v1/cluster/members', node),
  ),
  conflict('restoring into a cluster that is in use', 'cluster-not-empty', (shop) =>
    shop.asAdmin('post', '/v1/cluster/restore'),
  ),
  conflict('rebuilding a disabled mirror', 'mirror-off', (shop) => shop.asAdmin('post', '/v1/cluster/mirror/rebuild')),
];

const stale: readonly Case[] = [
  conflict('a stale expectedVersion', 'version-conflict', (shop) =>
    shop.asAdmin('put', shop.configPath(), { content: { port: 1 }, expectedVersion: 7 }),
  ),
  conflict('a stale expectedVersion in a query', 'version-conflict', (shop) =>
    shop.asAdmin('delete', `${shop.configPath()}?expectedVersion=7`),
  ),
  conflict('a stale expectedVersion in the body of a delete', 'version-conflict', (shop) =>
    shop.asAdmin('delete', shop.configPath(), { expectedVersion: 7 }),
  ),
  conflict('a stale expectedVersion in the body of a schema delete', 'version-conflict', (shop) =>
    shop.asAdmin('delete', `/v1/schemas/${shop.schema.id}`, { expectedVersion: 7 }),
  ),
  conflict('a stale expectedVersion for a schema', 'version-conflict', (shop) =>
    shop.asAdmin('put', `/v1/schemas/${shop.schema.id}`, { content: portSchema, expectedVersion: 7 }),
  ),
  conflict('a stale expectedVersion for a rollback', 'version-conflict', (shop) =>
    shop.asAdmin('post', shop.configPath('/rollback'), { targetVersion: 1, expectedVersion: 7 }),
  ),
  ...(['config', 'project', 'user', 'schema', 'role'] as const).map((kind) =>
    cases(412, 'version-conflict')(`a stale If-Match for a ${kind}`, (shop) => {
      const path = {
        config: shop.configPath(),
        project: shop.projectPath(''),
        user: `/v1/users/${shop.viewer.userId}`,
        schema: `/v1/schemas/${shop.schema.id}`,
        role: shop.projectPath(`/roles/${shop.viewer.userId}`),
      }[kind];
      return shop.asAdmin('delete', path).set('If-Match', '"1"');
    }),
  ),
  cases(412, 'version-conflict')('an ETag from another server', (shop) =>
    shop.asAdmin('put', shop.configPath(), { content: { port: 1 }, expectedVersion: 1 }).set('If-Match', '"abc"'),
  ),
];

const missingPreconditions: readonly Case[] = [
  required('a config PUT', (shop) => shop.asAdmin('put', shop.configPath(), { content: { port: 1 } })),
  required('a rollback', (shop) => shop.asAdmin('post', shop.configPath('/rollback'), { targetVersion: 1 })),
  required('a schema PUT', (shop) => shop.asAdmin('put', `/v1/schemas/${shop.schema.id}`, { content: portSchema })),
];

export const conflicts: readonly Case[] = [
  ...duplicates,
  ...blockedByState,
  ...clusterConflicts,
  ...stale,
  ...missingPreconditions,
];
