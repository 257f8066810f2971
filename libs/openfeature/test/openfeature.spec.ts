import { fromValues, type LiveConfigs } from '@config-guardian/client';
import { type Client, type JsonValue, OpenFeature, ProviderEvents, ProviderStatus } from '@openfeature/server-sdk';
import { findDisagreements, flagConfigs, reasonVectors } from '../../../test/conformance/flag-vectors';
import { eventually } from '../../../test/support/common/eventually';
import { ScriptedNode } from '../../client/test/scripted-node';
import { ConfigGuardianProvider } from '../src';

const values = { banner: { isShown: true, text: 'Sale', 'a/b~c': 3, list: [1], nothing: null }, limit: 10 };

async function createClient(configs: LiveConfigs): Promise<Client> {
  await OpenFeature.setProviderAndWait('test', new ConfigGuardianProvider(configs));
  return OpenFeature.getClient('test');
}

const nextEvent = (client: Client, event: ProviderEvents) =>
  new Promise<unknown>((resolve) => client.addHandler(event, resolve));

afterEach(async () => {
  jest.restoreAllMocks();
  await OpenFeature.clearProviders();
  OpenFeature.clearHandlers();
});

describe('ConfigGuardianProvider with the OpenFeature SDK', () => {
  it('resolves configs and paths, with their version and index', async () => {
    const client = await createClient(fromValues(values));
    const common = { reason: 'STATIC', variant: '1', flagMetadata: { index: 1 } };
    expect(client.metadata.providerMetadata.name).toBe('config-guardian');
    expect(await client.getBooleanDetails('banner#/isShown', false)).toMatchObject({ value: true, ...common });
    expect(await client.getStringDetails('banner#/text', '')).toMatchObject({ value: 'Sale', ...common });
    expect(await client.getNumberDetails('banner#/a~1b~0c', 0)).toMatchObject({ value: 3, ...common });
    expect(await client.getNumberDetails('limit', 0)).toMatchObject({ value: 10, ...common });
    expect(await client.getObjectDetails<JsonValue>('banner', {})).toMatchObject({ value: values.banner, ...common });
    expect(await client.getNumberValue('banner#/list/0', 0)).toBe(1);
    expect(await client.getBooleanDetails('banner/isShown', false)).toMatchObject({ value: true, ...common });
    expect(await client.getNumberDetails('banner/a~1b~0c', 0)).toMatchObject({ value: 3, ...common });
    const { errorCode, errorMessage } = await client.getNumberDetails('limit', 0);
    expect([errorCode, errorMessage]).toEqual([undefined, undefined]);
  });

  it('resolves a test config whose key contains a slash', async () => {
    const client = await createClient(fromValues({ 'a/b': 1, a: { b: 2 } }));
    expect(await client.getNumberValue('a/b', 0)).toBe(1);
  });

  it('leaves a changed or new flag pending until it is evaluated again', async () => {
    const node = await ScriptedNode.start(values);
    const pendingKeys = async (): Promise<unknown> =>
      (await node.askForCounters(['banner', 'limit', 'new']))['unreadKeys'];
    try {
      const options = { urls: node.url, apiKey: 'cfg_test', app: 'flags', waitMs: 60_000 };
      await OpenFeature.setProviderAndWait('test', new ConfigGuardianProvider(options));
      const client = OpenFeature.getClient('test');
      const evaluate = () => Promise.all([client.getNumberValue('limit', 0), client.getNumberValue('new', 0)]);
      await evaluate();
      node.change({ banner: {}, limit: 11, new: 1 });
      expect(await pendingKeys()).toEqual(['limit', 'new']);
      await evaluate();
      expect(await pendingKeys()).toBeUndefined();
    } finally {
      await OpenFeature.clearProviders();
      await node.close();
    }
  });

  it('evaluates the shared flag vectors for the targeting key', async () => {
    jest.spyOn(process, 'emitWarning').mockImplementation();
    const client = await createClient(fromValues(flagConfigs));
    expect(
      await findDisagreements(({ path, id }) =>
        client.getBooleanValue(path, false, id === undefined ? {} : { targetingKey: id }),
      ),
    ).toEqual([]);
    const malformed = await client.getBooleanDetails('malformed#/misspelled', true, { targetingKey: 'acme' });
    expect(malformed).toMatchObject({ value: false, reason: 'DEFAULT' });
  });

  it.each(reasonVectors)('gives the reason $reason for $path and "$id"', async ({ path, id = '', isOn, reason }) => {
    jest.spyOn(process, 'emitWarning').mockImplementation();
    const client = await createClient(fromValues(flagConfigs));
    expect(await client.getBooleanDetails(path, !isOn, { targetingKey: id })).toEqual({
      flagKey: path,
      value: isOn,
      reason,
      variant: isOn ? 'on' : 'off',
      flagMetadata: { index: 1, version: 1 },
    });
  });

  it('reports a targeted flag as STALE if the values are, and a candidate in its metadata', async () => {
    const configs = fromValues(flagConfigs);
    const client = await createClient(configs);
    jest.spyOn(configs, 'status', 'get').mockReturnValue({ source: 'cache', index: 1, ageMs: 60_000 });
    jest.spyOn(configs, 'isCandidate').mockReturnValue(true);
    expect(await client.getBooleanDetails('whole', false, { targetingKey: 'acme' })).toMatchObject({
      reason: 'STALE',
      variant: 'on',
      flagMetadata: { version: 1, isCandidate: true },
    });
  });

  it.each([
    [42, { reason: 'TARGETING_MATCH' }],
    [{ id: 42 }, { errorCode: 'INVALID_CONTEXT' }],
    [42.5, { errorCode: 'INVALID_CONTEXT' }],
    [2 ** 53, { errorCode: 'INVALID_CONTEXT' }],
  ])('does not turn a flag with a deny list on for the targeting key %j', async (key, details) => {
    const client = await createClient(fromValues({ most: { $flag: { enabled: true, percent: 100, deny: ['42'] } } }));
    const context = { targetingKey: key as unknown as string };
    expect(await client.getBooleanDetails('most', false, context)).toMatchObject({ value: false, ...details });
  });

  it('ignores the evaluation context for plain values', async () => {
    const client = await createClient(fromValues(values));
    for (const targetingKey of ['ada', 'grace'])
      expect(await client.getNumberDetails('limit', 0, { targetingKey })).toMatchObject({
        value: 10,
        reason: 'STATIC',
      });
  });

  it.each([
    ['unknown', 'FLAG_NOT_FOUND'],
    ['banner#/unknown', 'FLAG_NOT_FOUND'],
    ['banner#/toString', 'FLAG_NOT_FOUND'],
    ['banner#/list/length', 'FLAG_NOT_FOUND'],
    ['banner#/text/0', 'FLAG_NOT_FOUND'],
    ['banner/unknown', 'FLAG_NOT_FOUND'],
    ['unknown/text', 'FLAG_NOT_FOUND'],
    ['banner#text', 'PARSE_ERROR'],
    ['banner#/a~2', 'PARSE_ERROR'],
    ['#/text', 'PARSE_ERROR'],
    ['banner#/isShown', 'TYPE_MISMATCH'],
  ])("returns the caller's default for %s with %s", async (flag, errorCode) => {
    const client = await createClient(fromValues(values));
    const details = await client.getStringDetails(flag, 'own');
    expect(details).toMatchObject({ value: 'own', reason: 'ERROR', errorCode });
    expect(details.errorMessage).toContain(flag);
  });

  it('does not return null as an object, because callers would read its fields', async () => {
    const client = await createClient(fromValues(values));
    const details = await client.getObjectDetails('banner#/nothing', { own: true });
    expect(details).toMatchObject({ value: { own: true }, errorCode: 'TYPE_MISMATCH' });
  });

  it('lists exactly the flags that changed', async () => {
    const configs = fromValues<Record<string, unknown>>(values);
    const client = await createClient(configs);
    const events = nextEvent(client, ProviderEvents.ConfigurationChanged);
    configs.set({ limit: 11, banner: { ...values.banner, 'a/b~c': 4, list: [1, { deep: 2 }] } });
    const flagsChanged = [
      'limit',
      'banner',
      'banner#/a~1b~0c',
      'banner/a~1b~0c',
      'banner#/list',
      'banner/list',
      'banner#/list/1',
      'banner/list/1',
      'banner#/list/1/deep',
      'banner/list/1/deep',
    ];
    expect(await events).toMatchObject({ flagsChanged });
  });

  it('emits STALE and READY, and keeps serving values in between', async () => {
    const configs = fromValues(values);
    const client = await createClient(configs);
    const becameStale = nextEvent(client, ProviderEvents.Stale);
    const status = jest.spyOn(configs, 'status', 'get').mockReturnValue({ source: 'cache', index: 1, ageMs: 60_000 });
    await becameStale;
    expect(client.providerStatus).toBe(ProviderStatus.STALE);
    expect(await client.getNumberDetails('limit', 0)).toMatchObject({ value: 10, reason: 'STALE', variant: '1' });
    const events: string[] = [];
    const becameCurrent = new Promise<void>((resolve) => {
      // The SDK calls a handler immediately if the provider is already in that state.
      client.addHandler(ProviderEvents.Ready, () => {
        events.push(client.providerStatus);
        resolve();
      });
    });
    status.mockRestore();
    await becameCurrent;
    expect(events).toEqual([ProviderStatus.READY]);
    expect(await client.getNumberDetails('limit', 0)).toMatchObject({ value: 10, reason: 'STATIC' });
  });

  it('does not close configs that were passed in', async () => {
    const configs = fromValues(values);
    const client = await createClient(configs);
    await OpenFeature.close();
    expect(await client.getNumberDetails('limit', 0)).toMatchObject({ value: 0, errorCode: 'PROVIDER_NOT_READY' });
    await expect(configs.confirm('limit')).resolves.toBe(10);
  });
});

describe('ConfigGuardianProvider with its own connection', () => {
  let node: ScriptedNode;
  const options = (overrides: object = {}) => ({
    urls: node.url,
    apiKey: 'cfg_test',
    app: 'flags',
    waitMs: 60_000,
    warn: () => undefined,
    ...overrides,
  });
  beforeEach(async () => void (node = await ScriptedNode.start({ limit: 1 })));
  afterEach(() => node.close());

  const leaveReports = () => node.requestsTo('/v1/watch/applied').filter(({ body }) => body.includes('"leaving":true'));

  it('deregisters on close, and can be initialized again', async () => {
    const provider = new ConfigGuardianProvider(options());
    for (const round of [1, 2]) {
      await OpenFeature.setProviderAndWait('own', provider);
      expect(await OpenFeature.getClient('own').getNumberValue('limit', 0)).toBe(1);
      await OpenFeature.clearProviders();
      await provider.onClose();
      expect(leaveReports()).toHaveLength(round);
    }
  });

  it('reports the evaluated configs as used, and a flag that has lost its type as a failure', async () => {
    node.change({ misread: 1, unread: 1 });
    const provider = new ConfigGuardianProvider(options());
    await OpenFeature.setProviderAndWait('own', provider);
    const client = OpenFeature.getClient('own');
    await client.getNumberValue('limit', 0);
    await client.getNumberValue('missing', 0);
    await client.getStringValue('misread', '');
    node.change({ limit: 'ten' });
    const keys = ['limit', 'missing', 'unread'];
    const counters = { warmUpMs: 0, beforeMs: 0, recentMs: 0 };
    node.offerWindow({ id: 1, ageMs: 0, change: { index: 1, ageMs: 0 }, keys, reportMs: 5_000, counters });
    const report = await eventually('a report', () => node.requestsTo('/v1/watch/counters')[0]);
    expect(JSON.parse(report.body).used).toEqual(['limit', 'missing']);
    await client.getNumberValue('limit', 0);
    await provider.onClose();
    expect(leaveReports().map(({ body }) => JSON.parse(body).failures)).toEqual([[{ key: 'limit', kind: 'parse' }]]);
  });

  it('aborts initialization on close, and closes a connection that succeeds later', async () => {
    node.mode = 'stopping';
    const provider = new ConfigGuardianProvider(options());
    const starting = OpenFeature.setProviderAndWait('own', provider);
    await Promise.all([
      expect(starting).rejects.toThrow('The provider was closed during initialization.'),
      provider.onClose(),
    ]);
    node.mode = 'healthy';
    await eventually('the client deregisters', () => leaveReports().length === 1);
    expect(await OpenFeature.getClient('own').getNumberDetails('limit', 7)).toMatchObject({
      value: 7,
      reason: 'ERROR',
    });
  });

  it('emits exactly one READY or ERROR event', async () => {
    const events: (string | undefined)[][] = [];
    for (const event of [ProviderEvents.Ready, ProviderEvents.Error] as const)
      OpenFeature.addHandler(event, (details) => {
        if (details?.providerName === 'config-guardian') events.push([event, details.message?.replace(/,.*/, '')]);
      });
    await OpenFeature.setProviderAndWait('own', new ConfigGuardianProvider(options()));
    node.mode = 'stopping';
    const failing = new ConfigGuardianProvider(options({ waitMs: 50 }));
    await expect(OpenFeature.setProviderAndWait('failing', failing)).rejects.toThrow('Could not load the configs');
    expect(events).toEqual([
      [ProviderEvents.Ready, undefined],
      [ProviderEvents.Error, 'Could not load the configs from any node'],
    ]);
  });

  it('is ready with the DEFAULT reason if only defaults are available', async () => {
    node.mode = 'stopping';
    await OpenFeature.setProviderAndWait(
      'own',
      new ConfigGuardianProvider(options({ waitMs: 50, defaults: { limit: 5 } })),
    );
    const client = OpenFeature.getClient('own');
    expect(client.providerStatus).toBe(ProviderStatus.READY);
    const details = await client.getNumberDetails('limit', 0);
    expect(details).toMatchObject({ value: 5, reason: 'DEFAULT', flagMetadata: { index: 0 } });
    expect(details.variant).toBeUndefined();
  });

  it('reports an error without any values, keeps retrying, and becomes ready once a node responds', async () => {
    node.mode = 'stopping';
    const provider = new ConfigGuardianProvider(options({ waitMs: 50 }));
    await expect(OpenFeature.setProviderAndWait('own', provider)).rejects.toThrow('Could not load the configs');
    const client = OpenFeature.getClient('own');
    expect(client.providerStatus).toBe(ProviderStatus.ERROR);
    expect(await client.getNumberDetails('limit', 7)).toMatchObject({ value: 7, errorCode: 'PROVIDER_NOT_READY' });
    const becameReady = nextEvent(client, ProviderEvents.Ready);
    node.mode = 'healthy';
    await becameReady;
    expect(await client.getNumberDetails('limit', 7)).toMatchObject({ value: 1, reason: 'STATIC' });
  });

  it('counts only an evaluation as using a candidate, marks its variant, and can reject it', async () => {
    const provider = new ConfigGuardianProvider(options({}));
    await OpenFeature.setProviderAndWait('own', provider);
    const client = OpenFeature.getClient('own');
    const reports = () =>
      node.requestsTo('/v1/watch/health').map(({ body }) => JSON.parse(body) as Record<string, unknown>);
    const changed = nextEvent(client, ProviderEvents.ConfigurationChanged);
    const candidates = [{ key: 'limit', content: 2 }];
    node.offer([{ id: 'r', attempt: 1, everyone: true, cuts: [], reportMs: 5_000, candidates }]);
    expect(await changed).toMatchObject({ flagsChanged: ['limit'] });
    expect(await eventually(() => reports()[0])).toMatchObject({ status: 'healthy', used: false });
    expect(await client.getNumberDetails('limit', 0)).toMatchObject({ value: 2, variant: '1-candidate' });
    await eventually(() => reports().some(({ used }) => used));
    expect(provider.reject('limit', 'Too high.')).toBe(true);
    expect(await client.getNumberDetails('limit', 0)).toMatchObject({ value: 1, variant: '1' });
    await eventually(() => reports().some(({ reason }) => reason === 'limit: Too high.'));
  });

  it('is fatal only for invalid options', async () => {
    const provider = new ConfigGuardianProvider(options({ app: '' }));
    await expect(OpenFeature.setProviderAndWait('own', provider)).rejects.toThrow('app: expected a name');
    expect(OpenFeature.getClient('own').providerStatus).toBe(ProviderStatus.FATAL);
  });
});
