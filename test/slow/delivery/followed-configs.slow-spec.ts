import type { Test } from 'supertest';
import { connect } from '../../../libs/client/src';
import { eventually } from '../../support/common/eventually';
import { expectProblem } from '../../support/http/problem';
import { type TestProject, type TestSchema, World } from '../../support/node/world';

const accept = 'accept=deletes-followed-config';

let world: World;
let schema: TestSchema;
let project: TestProject;
let services: { close(): Promise<void> }[];

beforeAll(async () => {
  // Instances that report their health after a change are not asked what they have read.
  world = await World.create({ CHANGE_HEALTH: 'false' });
  schema = await world.aSchema({});
});
afterAll(() => world.close());
beforeEach(async () => {
  services = [];
  project = await world.aProject();
  for (const key of ['web', 'mail']) await world.aConfig(project, schema, key, { port: 80 });
});
afterEach(() => Promise.all(services.map((service) => service.close())));

const pathOf = (rest = ''): string => `/v1/projects/${project.id}${rest}`;
const post = (path: string, body: object): Test => world.asAdmin('post', path).send(body);
const deletionOf = (key: string) => ({
  title: 'Clean up',
  items: [{ projectId: project.id, key, operation: 'delete' }],
});

async function startService(options: { readonly keys?: string[]; readonly apiKey?: string } = {}, id = project.id) {
  const service = await connect({ urls: world.url, apiKey: project.apiKey, app: 'shop', ...options });
  services.push(service);
  await eventually('its stream', async () => {
    const { body } = await world.asAdmin('get', `/v1/projects/${id}/instances`);
    return body.items.length === services.length;
  });
  return service;
}

async function expectRefused(deletion: Test, message = 'It is followed by 1 running instance of shop.'): Promise<void> {
  expect(expectProblem(await deletion, 409, 'risky-change')).toMatchObject({
    warnings: [{ code: 'deletes-followed-config', level: 'risk', message: expect.stringContaining(message) }],
  });
}

it.each<[string, (query: string) => Test]>([
  ['a DELETE', (query) => world.asAdmin('delete', pathOf(`/configs/web?${query}`))],
  ['a changeset', (query) => post(`/v1/changesets?${query}`, deletionOf('web'))],
  ['a change request', (query) => post(`/v1/requests?${query}`, { ...deletionOf('web'), publishOnApproval: true })],
  ['the deletion of its project', (query) => world.asAdmin('delete', pathOf(`?${query}`))],
])('%s takes a config from an instance that names it only if it accepts the risk', async (_name, send) => {
  await startService({ keys: ['web'] });
  await expectRefused(send(''));
  await world.asAdmin('get', pathOf('/configs/web')).expect(200);

  expect((await send(accept)).ok).toBe(true);
  await world.asAdmin('get', pathOf('/configs/web')).expect(404);
});

it('deletes a config that an instance does not name', async () => {
  await startService({ keys: ['web'] });
  await world.asAdmin('delete', pathOf('/configs/mail')).expect(204);
});

it('asks an instance of the whole project which configs it has read', async () => {
  const service = await startService();
  const findRisks = async (key: string): Promise<unknown> =>
    (await post('/v1/changesets', { ...deletionOf(key), dryRun: true })).body.warnings;
  // On a busy machine, the report can come too late, which counts as a risk.
  await eventually('a dry run without risks', async () => (await findRisks('web')) === undefined);

  service.get('web');
  await expectRefused(world.asAdmin('delete', pathOf('/configs/web')), '1 running instance of shop');
  await eventually('the deletion', async () => (await world.asAdmin('delete', pathOf('/configs/mail'))).ok);
});

it('refuses to publish a change request whose config an instance has started to follow', async () => {
  const { id, hash } = (await post('/v1/requests', deletionOf('web')).expect(201)).body;
  await startService({ keys: ['web'] });
  const { body } = await world.asAdmin('get', `/v1/requests/${id}`);
  expect(body.warnings).toMatchObject([{ code: 'deletes-followed-config', key: 'web' }]);
  await expectRefused(post(`/v1/requests/${id}/publish`, { hash }));
});

it("protects an environment's instances from a promotion, and from the deletion of the base project", async () => {
  const { body: environment } = await post(pathOf('/environments'), { name: 'production' }).expect(201);
  const promote = (): Test => post(`/v1/projects/${environment.id}/promotions`, {});
  expect((await promote()).ok).toBe(true);
  await startService({ keys: ['web'], apiKey: environment.apiKey }, environment.id);

  await world.asAdmin('delete', pathOf('/configs/web')).expect(204);
  await expectRefused(promote());
  await expectRefused(world.asAdmin('delete', pathOf('?include=environments')));
});

it('only reports the risk of an undo or an emergency change', async () => {
  const items = [{ projectId: project.id, key: 'new', operation: 'create', schemaId: schema.id, content: 1 }];
  const { body: created } = await post('/v1/changesets', { title: 'Add', items }).expect(201);
  await startService({ keys: ['new', 'web'] });
  const undo = await post(`/v1/changesets/${created.id}/revert`, {}).expect(201);
  expect(undo.body.warnings).toMatchObject([{ code: 'deletes-followed-config', key: 'new' }]);
  await world.asAdmin('delete', pathOf('/configs/web?emergency=Outage')).expect(204);
});

it.each([{ emergency: 'Outage' }, { isRollback: true }])(
  'does not ask instances about the recovery %j',
  async (fields) => {
    await startService();
    const { body } = await post('/v1/changesets', { ...deletionOf('web'), ...fields }).expect(201);
    // The instance would have answered that it has not read the config.
    expect(body.warnings).toMatchObject([{ message: expect.stringContaining('which may read it') }]);
  },
);

it('reports a version conflict before the risk', async () => {
  await startService({ keys: ['web'] });
  expectProblem(await world.asAdmin('delete', pathOf('/configs/web?expectedVersion=7')), 409, 'version-conflict');
});
