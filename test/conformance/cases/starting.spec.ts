import { htmlPage, jsonError } from '../../support/http/gateway';
import type { Options } from '../protocol';
import {
  advanceUntil,
  advanceUntilSettled,
  connectDuringOutage,
  now,
  sdk,
  startNode,
  until,
  writeFile,
} from '../scenario';

it('reads the values, then watches from their index', async () => {
  const node = await startNode({ app: { port: 80 }, other: 1 });
  await sdk.connect({ keys: ['app', 'other'], app: 'shop é', group: 'eu-1/v42' });
  expect(await sdk.get('app')).toEqual({ port: 80 });
  expect(await sdk.status()).toEqual({ source: 'live', index: 10, ageMs: 0, unavailable: [] });
  const reads = node.requests.filter(({ method }) => method === 'GET');
  expect(reads.map(({ path }) => decodeURIComponent(path))).toEqual([
    '/v1/read?keys=app,other',
    '/v1/watch?keys=app,other',
  ]);
  expect(reads[1]?.headers).toMatchObject({
    'last-event-id': '10',
    'x-api-key': 'cfg_test',
    'x-config-app': 'shop%20%C3%A9',
    'x-config-instance': 'one',
    'x-config-group': 'eu-1%2Fv42',
    'x-config-client': expect.stringMatching(/^[\w-]{8,64}$/),
    'x-config-rollouts': '1',
  });
});

it('skips nodes that are stopping, down, unresponsive or of another cluster', async () => {
  const [stopping, down, frozen, foreign] = [
    await startNode(),
    await startNode(),
    await startNode(),
    await startNode(),
  ];
  await startNode({ app: 1 });
  stopping.mode = 'stopping';
  down.mode = 'resetting';
  frozen.mode = 'frozen';
  foreign.acceptedKey = 'cfg_of_another_cluster';
  const connecting = sdk.connect();
  await until(() => frozen.requests.length > 0);
  await advanceUntil(() => foreign.requests.length > 0, 5_000);
  await advanceUntilSettled(connecting, 10);
  expect(await sdk.get('app')).toBe(1);
});

it('uses the newest values of any node when there is no quorum', async () => {
  const nodes = [await startNode({ app: 1 }), await startNode({ app: 3 }), await startNode({ app: 1 })] as const;
  for (const node of nodes) node.mode = 'partitioned';
  nodes[1].index = 30;
  nodes[1].ageMs = 7_000;
  await sdk.connect();
  expect(await sdk.get('app')).toBe(3);
  expect(await sdk.status()).toMatchObject({ source: 'live', index: 30, ageMs: 7_000 });
});

it.each([htmlPage(200), jsonError(200), jsonError(401), jsonError(404)])(
  'keeps trying while a proxy returns $status as $type',
  async (response) => {
    const node = await startNode({ app: 1 });
    node.gatewayResponse = response;
    const connecting = sdk.connect();
    await advanceUntil(() => node.requests.length > 4);
    node.gatewayResponse = undefined;
    await advanceUntilSettled(connecting);
    expect(await sdk.get('app')).toBe(1);
  },
);

describe('defaults', () => {
  it('stand in only for configs that do not exist', async () => {
    await startNode({ app: null });
    await sdk.connect({ defaults: { app: 0, mail: { on: false } } });
    expect(await sdk.get('app')).toBeNull();
    expect(await sdk.get('mail')).toEqual({ on: false });
    await expect(sdk.get('typo')).rejects.toMatchObject({ code: 'no-config' });
    expect(await sdk.warnings()).toEqual([]);
  });

  it('are used with a warning after waitMs, until a node responds', async () => {
    const node = await startNode({ app: 3 });
    const startedAt = now();
    await connectDuringOutage(node, { waitMs: 8_000, defaults: { app: 1 } });
    expect(now() - startedAt).toBeGreaterThanOrEqual(8_000);
    expect(await sdk.status()).toMatchObject({ source: 'defaults', index: 0, ageMs: null });
    expect(await sdk.warnings()).not.toEqual([]);
    await sdk.listen('app');
    node.mode = 'healthy';
    await advanceUntil(async () => (await sdk.status()).source === 'live');
    expect(await sdk.calls(1)).toEqual([{ key: 'app', before: 1, after: 3 }]);
  });

  it.each([{}, { keys: ['app', 'mail'], defaults: { app: 1 } }])('do not suffice with %j', async (options) => {
    const node = await startNode();
    await expect(connectDuringOutage(node, options)).rejects.toMatchObject({ code: 'no-values' });
  });

  it('cause a warning if keys omits their config', async () => {
    await startNode({ app: 1, stopped: true });
    await sdk.connect({ keys: ['app'], defaults: { app: 0, stopped: false } });
    expect(await sdk.warnings()).toEqual([expect.stringContaining('will keep their defaults')]);
  });

  it('cause a warning if the API key does not permit their config', async () => {
    const node = await startNode({ app: 1 });
    node.forbidden.add('stopped');
    await sdk.connect({ defaults: { app: 0, stopped: false } });
    await until(async () => (await sdk.warnings()).length === 1);
  });
});

describe('an API key', () => {
  it('that all nodes reject fails the start immediately, and is not in the error', async () => {
    const node = await startNode();
    node.acceptedKey = 'cfg_new';
    await expect(sdk.connect()).rejects.toMatchObject({
      code: 'no-values',
      message: expect.not.stringContaining('cfg_test'),
    });
  });

  it('that is limited to other configs fails the start immediately, even with defaults', async () => {
    const [node, other] = [await startNode(), await startNode()];
    node.mode = 'forbidden';
    other.mode = 'stopping';
    await expect(sdk.connect({ keys: ['app'], defaults: { app: 0 } })).rejects.toMatchObject({
      code: 'invalid-option',
    });
  });

  it('is read from its file again if it is rejected during the start', async () => {
    const node = await startNode({ app: 1 });
    node.mode = 'stopping';
    const connecting = sdk.connect({}, { CG_API_KEY_FILE: writeFile('key', 'cfg_old\n') });
    await until(() => node.requests.length > 0);
    writeFile('key', 'cfg_new\n');
    node.acceptedKey = 'cfg_new';
    node.mode = 'healthy';
    await advanceUntilSettled(connecting);
    expect(await sdk.get('app')).toBe(1);
  });
});

describe('options', () => {
  const variables = { CG_API_KEY: 'cfg_variable', CG_APP: 'shop', CG_INSTANCE: 'web-1', CG_GROUP: 'eu' };

  it('that are left out come from environment variables', async () => {
    const [stopping, node] = [await startNode(), await startNode()];
    stopping.mode = 'stopping';
    const none = { urls: undefined, apiKey: undefined, app: undefined, instance: undefined };
    await sdk.connect(none, { ...variables, CG_URL: `${stopping.url},${node.url}` });
    expect(node.requestsTo('/v1/watch')[0]?.headers).toMatchObject({
      'x-api-key': 'cfg_variable',
      'x-config-app': 'shop',
      'x-config-instance': 'web-1',
      'x-config-group': 'eu',
    });
  });

  it('accept several URLs in one string, separated by commas', async () => {
    const [stopping, node] = [await startNode(), await startNode({ app: 1 })];
    stopping.mode = 'stopping';
    await sdk.connect({ urls: [`${stopping.url}, ${node.url},`] });
    expect(await sdk.get('app')).toBe(1);
  });

  it('take precedence over environment variables', async () => {
    const [unused, node] = [await startNode(), await startNode()];
    await sdk.connect({ urls: [node.url], group: 'us' }, { ...variables, CG_URL: unused.url });
    expect(unused.requests).toEqual([]);
    expect(node.requestsTo('/v1/watch')[0]?.headers).toMatchObject({
      'x-api-key': 'cfg_test',
      'x-config-app': 'test',
      'x-config-instance': 'one',
      'x-config-group': 'us',
    });
  });

  it.each<[string, Options]>([
    ['no URL', { urls: undefined }],
    ['a URL without a scheme and host', { urls: ['/config'] }],
    ['no API key', { apiKey: undefined }],
    ['an API token', { apiKey: 'cgt_hunter2' }],
    ['no app', { app: undefined }],
    ['a name that is too long once encoded', { instance: 'ключ'.repeat(3) }],
    ['a NUL in a name', { app: 'nul\0x' }],
    ['an invalid config key', { keys: ['a b'] }],
  ])('are rejected with %s', async (_, options) => {
    const node = await startNode();
    await expect(sdk.connect(options)).rejects.toMatchObject({
      code: 'invalid-option',
      message: expect.not.stringContaining('hunter2'),
    });
    expect(node.requests).toEqual([]);
  });
});
