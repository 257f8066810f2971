// Uses the types from openapi-typescript. Each story in this folder takes the same steps.
import { connect } from './connection.mjs';

const { CG_URL = '', CG_TOKEN = '', VALUES_PROJECT_ID = '', PROTECTED_PROJECT_ID = '' } = process.env;
const api = connect(CG_URL, CG_TOKEN);
const configPath = '/v1/projects/{projectId}/configs/{key}';

async function ok<Data>(call: Promise<{ data?: Data; error?: unknown }>): Promise<Data> {
  const { data, error } = await call;
  if (error) throw new Error(JSON.stringify(error));
  return data as Data;
}

const updateItems = (projectId: string, key: string, content: unknown, expectedVersion: number) => [
  { projectId, key, operation: 'update' as const, content, expectedVersion },
];

async function writeConfig(projectId: string): Promise<void> {
  const params = { path: { projectId, key: 'db' } };
  const schema = await ok(api.POST('/v1/schemas', { body: { name: 'db', content: { type: 'object' } } }));
  const config = { key: 'db', schemaId: schema.id, content: { port: 5432 } };
  const created = await ok(api.POST('/v1/projects/{projectId}/configs', { params, body: config }));
  console.log(`created version ${created.version}`);

  const update = { content: { port: 5433 }, expectedVersion: 1 };
  const updated = await ok(api.PUT(configPath, { params, body: update }));
  console.log(`updated to version ${updated.version}`);
  const { error } = await api.PUT(configPath, { params, body: update });
  console.log(`conflict ${error?.status} ${error?.code}`);

  const rollback = { targetVersion: 1, expectedVersion: 2 };
  const rolledBack = await ok(api.POST(`${configPath}/rollback`, { params, body: rollback }));
  console.log(`rolled back to version ${rolledBack.version}`);
}

async function applyChangeset(projectId: string): Promise<void> {
  const body = { title: 'Move', items: updateItems(projectId, 'db', { port: 5434 }, 3) };
  const dryRun = await ok(api.POST('/v1/changesets', { body: { ...body, dryRun: true } }));
  if ('valid' in dryRun) console.log(`dry run changes ${dryRun.items[0].changes?.[0].pointer}`);
  const changeset = await ok(api.POST('/v1/changesets', { body }));
  console.log(`changeset wrote version ${changeset.items[0].version}`);
}

async function rollOut(projectId: string): Promise<void> {
  const items = updateItems(projectId, 'db', { port: 5435 }, 4);
  const body = { title: 'Roll out', items, stages: [{ percent: 100, seconds: 600 }] };
  const { id: requestId, hash } = await ok(api.POST('/v1/requests', { body }));
  const started = await ok(api.POST('/v1/rollouts', { body: { requestId, hash } }));
  console.log(`rollout ${started.state}`);
  const finished = await ok(api.POST('/v1/rollouts/{requestId}/finish', { params: { path: { requestId } }, body: {} }));
  console.log(`rollout ${finished.state}`);
}

async function undoLatest(projectId: string): Promise<void> {
  const activity = await ok(api.GET('/v1/activity', { params: { query: { projectId } } }));
  const [{ index, title }] = activity.items;
  console.log(`latest activity ${title}`);
  const { items, reverts } = await ok(api.POST('/v1/activity/{index}/undo', { params: { path: { index } } }));
  const undo = await ok(api.POST('/v1/changesets', { body: { title: 'Undo', items, reverts: reverts ?? undefined } }));
  console.log(`undo wrote version ${undo.items[0].version}`);
}

async function copyAndDelete(projectId: string): Promise<void> {
  const exported = await ok(api.GET('/v1/projects/{projectId}/export', { params: { path: { projectId } } }));
  const copy = await ok(api.POST('/v1/projects', { body: { name: 'copy' } }));
  const params = { path: { projectId: copy.id, key: 'db' } };
  const imported = await ok(api.POST('/v1/projects/{projectId}/import', { params, body: exported }));
  console.log(`imported ${imported.changesets[0].items[0].key}`);
  await ok(api.DELETE(configPath, { params }));
  console.log('deleted');
}

async function writeValuesBack(projectId: string): Promise<void> {
  const configs = await ok(api.GET('/v1/projects/{projectId}/configs', { params: { path: { projectId } } }));
  for (const { key } of configs.items) {
    const params = { path: { projectId, key } };
    const { content } = await ok(api.GET(configPath, { params }));
    const written = await ok(api.PUT(configPath, { params, body: { content, expectedVersion: 1 } }));
    const items = updateItems(projectId, key, written.content, 2);
    await ok(api.POST('/v1/changesets', { body: { title: 'Write back', items } }));
  }
}

async function changeSomeSettings(projectId: string): Promise<void> {
  const params = { path: { projectId } };
  await ok(api.PATCH('/v1/projects/{projectId}', { params, body: { name: 'renamed' } }));
  await ok(api.PUT('/v1/projects/{projectId}/protection', { params, body: { approvals: 1, undoHours: 1 } }));
}

const { PROJECT_ID: projectId = '', API_KEY: apiKey = '' } = process.env;
const staging = await ok(
  api.POST('/v1/projects/{projectId}/environments', { params: { path: { projectId } }, body: { name: 'staging' } }),
);
await writeConfig(projectId);
await applyChangeset(projectId);
await rollOut(projectId);
await undoLatest(projectId);
const config = await ok(api.GET('/v1/read/{apiKey}/{key}', { params: { path: { apiKey, key: 'db' } } }));
console.log(`read ${JSON.stringify(config.content)}`);
const promotion = await ok(
  api.POST('/v1/projects/{projectId}/promotions', { params: { path: { projectId: staging.id } }, body: {} }),
);
console.log(`promoted ${promotion.changesets[0].items[0].key}`);
await copyAndDelete(projectId);
await writeValuesBack(VALUES_PROJECT_ID);
await changeSomeSettings(PROTECTED_PROJECT_ID);
if ((await ok(api.GET('/v1/audit/verify'))).valid) console.log('audit log valid');
