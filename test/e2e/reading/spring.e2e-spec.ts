import { expectProblem } from '../../support/http/problem';
import { sharedWorld } from '../../support/runner/shared-node';
import type { TestProject, TestSchema, World } from '../../support/node/world';

let world: World;
let shop: TestProject;
let schema: TestSchema;
beforeAll(async () => {
  world = await sharedWorld();
  schema = await world.aSchema(true);
});
beforeEach(async () => void (shop = await world.aProject()));

const read = (path: string, { apiKey }: Pick<TestProject, 'apiKey'> = shop) =>
  world.http('get', `/spring/${path}`).auth('any user', apiKey);
const putSecret = (value: string) =>
  world.asAdmin('put', `/v1/projects/${shop.id}/secrets/db`).send({ value }).expect(200);

describe("Spring's protocol", () => {
  it('returns JSON with resolved secrets whatever the client accepts, and follows a rotation', async () => {
    await putSecret('first');
    await world.aConfig(shop, schema, 'orders.on.docker', { db: { password: { $secret: 'db' } } });
    const before = await read('orders/docker').accept('application/vnd.spring-cloud.config-server.v2+json').expect(200);
    expect(before.type).toBe('application/json');
    expect(before.body).toEqual({
      name: 'orders',
      profiles: ['docker'],
      label: null,
      version: expect.stringMatching(/^[\da-f]{12}$/),
      state: '',
      propertySources: [{ name: 'orders.on.docker', source: { 'db.password': 'first' } }],
    });
    await putSecret('second');
    const { body } = await read('orders/docker').set('If-None-Match', before.get('ETag')!).expect(200);
    expect(body.propertySources[0].source).toEqual({ 'db.password': 'second' });
    expect(body.version).not.toBe(before.body.version);
  });

  it("returns 304 after a change to another application's config", async () => {
    await world.aConfig(shop, schema, 'orders');
    const etag = (await read('orders/default')).get('ETag')!;
    await world.aConfig(shop, schema, 'billing');
    await read('orders/default').set('If-None-Match', etag).expect(304);
  });

  it("serves an environment to that environment's API key", async () => {
    const environments = `/v1/projects/${shop.id}/environments`;
    const { body: staging } = await world.asAdmin('post', environments).send({ name: 'staging' }).expect(201);
    await world.aConfig(shop, schema, 'orders');
    const { body: base } = await read('orders/default');
    expect((await read('orders/default', staging)).body.propertySources).toEqual([]);
    await world
      .asAdmin('post', `/v1/projects/${staging.id}/promotions`)
      .send({ keys: ['orders'] })
      .expect(200);
    expect((await read('orders/default', staging)).body.propertySources).toEqual(base.propertySources);
  });

  it('returns a text config with placeholders resolved, in a form that a browser does not render', async () => {
    await world.aConfig(shop, schema, 'site__index.html', '<b>é ${port}</b>');
    expect((await read('orders/default/main/site/index.html')).text).toBe('<b>é ${port}</b>');
    await world.aConfig(shop, schema, 'orders', { port: 8080 });
    const { text, headers } = await read('orders/default/main/site/index.html').accept('text/html').expect(200);
    expect(text).toBe('<b>é 8080</b>');
    expect(headers).toMatchObject({
      'content-type': 'text/plain; charset=utf-8',
      'content-security-policy': expect.stringContaining('sandbox'),
      'x-content-type-options': 'nosniff',
    });
    const stored = await read('orders/default/site__index.html?useDefaultLabel&resolvePlaceholders=false');
    expect(stored.text).toBe('<b>é ${port}</b>');
  });

  it('rejects a missing or wrong key with a Basic challenge', async () => {
    await read('orders/default').expect(200);
    const missing = await world.http('get', '/spring/orders/default');
    const wrong = await read('orders/default', { apiKey: `${shop.apiKey.slice(0, -3)}xxx` });
    for (const response of [missing, wrong]) {
      expectProblem(response, 401, 'invalid-api-key');
      expect(response.get('WWW-Authenticate')).toBe('Basic realm="Config Guardian"');
    }
    expect(missing.body.detail).toContain('password');
  });

  it.each(['orders-docker.yml', 'main/orders-docker.properties'])('explains that %s is not supported', async (path) => {
    const response = await read(path);
    expectProblem(response, 404, 'route-not-found');
    expect(response.body.detail).toContain('not supported');
  });

  it('accepts the consistency parameters, and counts requests by route', async () => {
    for (const query of ['consistency=local', 'consistency=local&maxStaleness=1h'])
      expect((await read(`orders/default?${query}`).expect(200)).get('X-Config-Age')).toMatch(/^\d+$/);
    const { text } = await world.http('get', '/metrics');
    expect(text).toContain('_count{method="GET",route="/spring/:names/:profiles",status="200"}');
  });
});
