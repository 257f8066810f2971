import { eventually } from '../../support/common/eventually';
import { NodeWithWorkers } from '../../support/delivery/node-with-workers';
import { expectProblem } from '../../support/http/problem';

interface KeyUse {
  readonly kind?: string;
  readonly lastUsedOn?: string | null;
}

let fixture: NodeWithWorkers;
beforeAll(async () => {
  fixture = await NodeWithWorkers.start({ READ_WORKERS: '1' });
});
afterAll(() => fixture.close());

it('stores the last use of a key that a worker served, and still refuses to revoke it after a crash', async () => {
  const [world, project] = [fixture.world(), fixture.project()];
  const path = `/v1/projects/${project.id}`;
  const reviewKeys = async (): Promise<readonly KeyUse[]> => {
    const { body } = await world.asAdmin('get', `/v1/access-review?project=${project.id}`).expect(200);
    return (body.items[0].access as readonly KeyUse[]).filter(({ kind }) => kind === 'api-key');
  };
  await world.anApiKey(project, 'unused');
  expect((await reviewKeys()).flatMap(Object.keys)).not.toContain('useRecordedSince');
  await world.http('get', `/v1/read/${project.apiKey}/app`).expect(200);
  const lastUsedOn = await eventually('the use is stored', async () => (await reviewKeys())[0]?.lastUsedOn);

  await fixture.node.kill();
  await fixture.node.start();
  const useRecordedSince = expect.any(String);
  expect((await world.asAdmin('get', `${path}/api-keys`).expect(200)).body.items).toMatchObject([
    { name: 'default', lastUsedAt: null, lastUsedOn, useRecordedSince },
    { name: 'unused', lastUsedAt: null, lastUsedOn: null, useRecordedSince },
  ]);
  // A use leaves the key's creator known.
  const [used, unused] = await reviewKeys();
  expect(used).toMatchObject({ lastUsedOn, useRecordedSince, userId: world.admin.userId });
  expect(unused).not.toHaveProperty('lastUsedOn');

  const refusal = expectProblem(await world.asAdmin('post', `${path}/api-key/regenerate`), 409, 'risky-change');
  expect(refusal).toMatchObject({ warnings: [{ code: 'key-in-use', message: expect.stringContaining('restart') }] });
  await world.asAdmin('delete', `${path}/api-keys/unused`).expect(204);
});

it('stores a use that immediately precedes a graceful shutdown', async () => {
  const world = fixture.world();
  const project = await world.aProject();
  const apiKey = await world.anApiKey(project, 'orders');
  await world.http('get', `/v1/read/${apiKey}`).expect(200);
  expect(await fixture.node.stop()).toMatchObject({ code: 0 });
  await fixture.node.start();

  expectProblem(await world.asAdmin('delete', `/v1/projects/${project.id}/api-keys/orders`), 409, 'risky-change');
  const { body } = await world.asAdmin('get', `/v1/overview?ids=${project.id}`).expect(200);
  const connections = { apiKeyUsedAt: null, apiKeyUsedOn: expect.any(String) };
  expect(body.items).toMatchObject([{ environments: [{ connections }] }]);
});
