import { once } from 'node:events';
import { connect } from 'node:net';
import {
  type EvaluationFailureResponse,
  type EvaluationSuccessResponse,
  handleEvaluationError,
  OFREPApi,
  toResolutionDetails,
} from '@openfeature/ofrep-core';
import {
  type Client,
  type JsonValue,
  OpenFeature,
  type Provider,
  type ResolutionDetails,
} from '@openfeature/server-sdk';
import {
  type FlagVector,
  findDisagreements,
  flagConfigs,
  malformedVectors,
  reasonVectors,
} from '../../../../../test/conformance/flag-vectors';
import { FakeAgentValues } from '../../../../../test/support/cli/fake-agent-values';
import { readResponse } from '../../../../../test/support/http/raw-http';
import type { OpenPort } from './listener';
import { openPort } from './open-port';

const checkout = '{"port":8080,"id":12345678901234567890,"list":["EUR"],"a/b c":"x","é":true,"none":null}';
const flags = '/ofrep/v1/evaluate/flags';
const context = '{"context":{"targetingKey":"ada"}}';

/** Recorded flag requests of each provider: path, headers and body. */
const requests: readonly (readonly [provider: string, path: string, headers: readonly string[], body: string])[] = [
  // @openfeature/ofrep-provider 0.1.3, then 0.2.5, on Node 20.
  ['Node', 'checkout/port', ['connection: keep-alive', 'sec-fetch-mode: cors', 'content-length: 34'], context],
  [
    'Node',
    'checkout%2Fport',
    ['connection: keep-alive', 'sec-fetch-mode: cors', 'content-length: 14'],
    '{"context":{}}',
  ],
  // openfeature-provider-ofrep 0.3.0 with requests 2.28. Without a context, the body is empty or `{}`.
  ['Python', 'checkout/port', ['Connection: keep-alive', 'Content-Type: application/json', 'Content-Length: 2'], '{}'],
  // dev.openfeature.contrib.providers.ofrep 0.0.2 on Java 17, which requests an HTTP/2 upgrade every time.
  [
    'Java',
    'checkout/port',
    [
      'Connection: Upgrade, HTTP2-Settings',
      'Upgrade: h2c',
      'Content-Length: 34',
      'HTTP2-Settings: AAEAAEAAAAIAAAAAAAMAAAAAAAQBAAAAAAUAAEAAAAYABgAA',
    ],
    context,
  ],
  // go-sdk-contrib/providers/ofrep 0.1.7. Older versions send no Content-Type, and the context may be null.
  ['Go', 'checkout/port', ['Content-Length: 34', 'Accept-Encoding: gzip'], context],
  ['Go', 'checkout/port', ['Content-Length: 16', 'Accept-Encoding: gzip'], '{"context":null}'],
  // OpenFeature.Providers.Ofrep 0.1.5. Its JsonContent sends no Content-Length.
  [
    '.NET',
    'checkout%2Fport',
    ['Content-Type: application/json; charset=utf-8', 'Transfer-Encoding: chunked'],
    `E\r\n{"context":{}}\r\n0\r\n\r\n`,
  ],
  // openfeature-ofrep-provider 0.1.2 with Faraday.
  ['Ruby', 'checkout%2Fport', ['Connection: keep-alive', 'Keep-Alive: 30', 'Content-Length: 34'], context],
];

describe('flags for some users at the OFREP endpoint', () => {
  const configs = { ...flagConfigs, numeric: { $flag: { enabled: true, allow: ['42', '9007199254740993'] } } };
  const texts = Object.entries(configs).map(([key, content]) => [key, JSON.stringify(content)] as const);
  const warnings: string[] = [];
  const values = new FakeAgentValues(Object.fromEntries(texts));
  let port: OpenPort;
  beforeAll(async () => {
    const warn = (message: string): void => void warnings.push(message);
    port = await openPort({ listen: '127.0.0.1:0', allowRemote: false }, values, { warn });
  });
  afterAll(() => port.close());

  const post = (path: string, targetingKey?: string, headers = {}): Promise<Response> =>
    fetch(`http://${port.address}${flags}${path}`, {
      method: 'POST',
      headers,
      body: JSON.stringify({ context: { targetingKey } }),
    });

  it('agree with the shared vectors, alone and in bulk, and a malformed one is logged once', async () => {
    const evaluateOne = async ({ path, id }: FlagVector): Promise<unknown> =>
      ((await (await post(`/${path}`, id)).json()) as EvaluationSuccessResponse).value;
    const evaluateAll = async ({ path, id }: FlagVector): Promise<unknown> => {
      const all = (await (await post('', id)).json()) as { readonly flags: readonly EvaluationSuccessResponse[] };
      return all.flags.find(({ key }) => key === path)?.value;
    };
    // OFREP has no types, so the agent serves values without `$flag` as they are, and the provider rejects them.
    const plainPaths = ['malformed/text', 'malformed/number', 'malformed/object'];
    for (const evaluate of [evaluateOne, evaluateAll])
      expect((await findDisagreements(evaluate)).map(({ path }) => path)).toEqual(plainPaths);
    expect(warnings).toHaveLength(malformedVectors.length - plainPaths.length);
  });

  it.each(reasonVectors)('have the reason $reason for $path and "$id"', async ({ path, id, isOn, reason }) => {
    const result = { key: path, value: isOn, reason, variant: isOn ? 'on' : 'off' };
    expect(await (await post(`/${path}`, id)).json()).toEqual({ ...result, metadata: { version: 3, index: 7 } });
    const all = (await (await post('', id)).json()) as { readonly flags: readonly object[] };
    expect(all.flags).toContainEqual({ ...result, metadata: { version: 3 } });
  });

  it('do not include plain booleans, which stay static', async () => {
    expect(await (await post('/flags/off', 'acme')).json()).toMatchObject({ reason: 'STATIC', variant: '3' });
  });

  it('follow a candidate, which has the version beneath it, and say so in the metadata', async () => {
    await post('/whole', 'acme');
    const candidate = { text: '{"$flag":{"enabled":false}}', version: 3, isCandidate: true };
    jest.spyOn(values, 'get').mockReturnValueOnce(candidate);
    const metadata = { version: 3, isCandidate: true };
    expect(await (await post('/whole', 'acme')).json()).toMatchObject({ value: false, metadata });
  });

  it.each([
    ['42', true],
    ['9007199254740993', true],
    ['9007199254740992', false],
  ])('treat the numeric targeting key %s as its exact digits', async (digits, value) => {
    const body = `{"context":{"targetingKey":${digits}}}`;
    const response = await fetch(`http://${port.address}${flags}/numeric`, { method: 'POST', body });
    expect(await response.json()).toMatchObject({ value });
  });

  it.each(['42.0', '4.2e1', '1.5', '{"id":42}', '[42]', 'true'])('reject the targeting key %s', async (key) => {
    const request = { method: 'POST', body: `{"context":{"targetingKey":${key}}}` };
    const url = `http://${port.address}${flags}`;
    for (const path of ['/numeric', '']) {
      const response = await fetch(url + path, request);
      expect([response.status, await response.json()]).toMatchObject([400, { errorCode: 'INVALID_CONTEXT' }]);
    }
    expect(await (await fetch(`${url}/flags/off`, request)).json()).toMatchObject({ reason: 'STATIC' });
  });

  it('have a bulk ETag that depends on the targeting key', async () => {
    const headers = { 'If-None-Match': (await post('', 'acme')).headers.get('etag') };
    expect((await post('', 'acme', headers)).status).toBe(304);
    expect((await post('', 'other', headers)).status).toBe(200);
  });
});

describe('agent OFREP endpoint', () => {
  const values = new FakeAgentValues({ checkout, stopped: 'false' });
  let port: OpenPort;
  let url: string;
  beforeAll(async () => {
    port = await openPort({ listen: '127.0.0.1:0', allowRemote: false }, values);
    url = `http://${port.address}`;
  });
  afterAll(() => port.close());

  const evaluate = async (flag: string, body?: string): Promise<readonly [status: number, body: unknown]> => {
    const response = await fetch(`${url}${flags}/${flag}`, { method: 'POST', ...(body !== undefined && { body }) });
    return [response.status, await response.json()];
  };

  it.each(requests)('serves the %s provider, which requests %s', async (_provider, path, headers, body) => {
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    const pendingResponse = readResponse(socket);
    socket.write([`POST ${flags}/${path} HTTP/1.1`, 'Host: localhost:8016', ...headers, '', body].join('\r\n'));
    await once(socket, 'data');
    // Every provider reuses its connection.
    socket.write('GET /configs/stopped HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n');
    const response = await pendingResponse;
    const [firstBody = '', secondResponse] = response.body.split('HTTP/1.1 200 OK');
    expect([response.status, JSON.parse(firstBody)]).toEqual([
      200,
      { key: 'checkout/port', value: 8080, reason: 'STATIC', variant: '3', metadata: { index: 7 } },
    ]);
    expect(secondResponse).toMatch(/\r\n\r\nfalse$/);
  });

  it.each([
    ['stopped', 'stopped', 'false'],
    ['checkout', 'checkout', checkout],
    ['checkout/id', 'checkout/id', '12345678901234567890'],
    ['checkout/list/0', 'checkout/list/0', '"EUR"'],
    ['checkout/a~1b%20c', 'checkout/a~1b c', '"x"'],
    // The Ruby provider's encoding of the same flag.
    ['checkout%2Fa~1b+c', 'checkout/a~1b+c', '"x"'],
    ['checkout/%C3%A9?flagConfigEtag=1', 'checkout/é', 'true'],
  ])('returns the value of %s at full precision', async (path, key, text) => {
    const response = await fetch(`${url}${flags}/${path}`, { method: 'POST' });
    expect(response.headers.get('content-type')).toBe('application/json');
    expect(await response.text()).toContain(`{"key":"${key}","value":${text},"reason":"STATIC"`);
  });

  it('reports null as DISABLED, and a default as the variant "default"', async () => {
    const disabled = { key: 'checkout/none', reason: 'DISABLED', variant: '3', metadata: { index: 7 } };
    expect(await evaluate('checkout/none')).toEqual([200, disabled]);
    values.set('limit', '10', null);
    expect(await evaluate('limit')).toMatchObject([200, { value: 10, reason: 'STATIC', variant: 'default' }]);
  });

  it.each([
    ['chekcout', undefined, 404, 'FLAG_NOT_FOUND', 'Config "chekcout" was not found or not permitted.'],
    ['checkout/prot', undefined, 404, 'FLAG_NOT_FOUND', 'checkout has no value at /prot.'],
    ['checkout/list/length', undefined, 404, 'FLAG_NOT_FOUND', 'checkout has no value at /list/length.'],
    ['checkout%23/port', undefined, 404, 'FLAG_NOT_FOUND', 'or a path inside a config, such as checkout/port.'],
    ['', undefined, 404, 'FLAG_NOT_FOUND', 'Config "" was not found or not permitted.'],
    ['checkout/a~b', undefined, 400, 'PARSE_ERROR', 'escape ~ in a field name as ~0'],
    ['checkout/100%', undefined, 400, 'PARSE_ERROR', 'encode a percent sign in the path as %25'],
    ['checkout', '{"context":', 400, 'PARSE_ERROR', 'The request body is not valid JSON: '],
    ['checkout', `"${'x'.repeat(300_000)}"`, 400, 'INVALID_CONTEXT', 'The context is larger than 262144 bytes.'],
  ])('returns a descriptive error for %s', async (path, body, status, errorCode, errorDetails) => {
    const key = path.replace('%23', '#');
    const details = expect.stringContaining(errorDetails) as string;
    expect(await evaluate(path, body)).toEqual([status, { key, errorCode, errorDetails: details, metadata: {} }]);
  });

  it('returns PROVIDER_NOT_READY with status 500 before the configs are loaded', async () => {
    const { status } = values;
    values.status = { source: 'defaults', index: 0, ageMs: Infinity };
    expect(await evaluate('other')).toMatchObject([500, { key: 'other', errorCode: 'PROVIDER_NOT_READY' }]);
    values.status = status;
  });

  it('allows only POST, and returns an OFREP error for unknown paths', async () => {
    expect((await fetch(`${url}${flags}/checkout`)).headers.get('allow')).toBe('POST');
    const unknownPath = await fetch(`${url}/ofrep/v1/configuration`);
    expect([unknownPath.status, await unknownPath.json()]).toMatchObject([404, { errorCode: 'GENERAL' }]);
  });

  describe("with the Node provider's library", () => {
    let api: OFREPApi;
    let client: Client;
    beforeAll(async () => {
      api = new OFREPApi({ baseUrl: url });
      await OpenFeature.setProviderAndWait('agent', providerWith(api));
      client = OpenFeature.getClient('agent');
    });
    afterAll(() => OpenFeature.clearProviders());

    it("returns values of each type, or the caller's default with a reason", async () => {
      expect(await client.getNumberDetails('checkout/port', 1)).toMatchObject({ value: 8080, variant: '3' });
      expect(await client.getBooleanValue('stopped', true)).toBe(false);
      expect(await client.getStringValue('checkout/list/0', '')).toBe('EUR');
      expect(await client.getObjectValue<JsonValue>('checkout/list', [])).toEqual(['EUR']);
      expect(await client.getNumberDetails('checkout/none', 1)).toMatchObject({ value: 1, reason: 'DISABLED' });
      const missing = { value: 1, errorCode: 'FLAG_NOT_FOUND', errorMessage: 'checkout has no value at /prot.' };
      expect(await client.getNumberDetails('checkout/prot', 1)).toMatchObject(missing);
      expect(await client.getNumberDetails('stopped', 1)).toMatchObject({ value: 1, errorCode: 'TYPE_MISMATCH' });
    });

    it('returns all flags in bulk, and 304 until one changes', async () => {
      const all = await api.postBulkEvaluateFlags({ context: { targetingKey: 'ada' } });
      const bulkFlags = (all.httpStatus === 200 && all.value.flags) || [];
      expect(bulkFlags.map(({ key }) => key)).toEqual([
        'checkout',
        'checkout/port',
        'checkout/id',
        'checkout/list',
        'checkout/list/0',
        'checkout/a~1b c',
        'checkout/é',
        'checkout/none',
        'limit',
        'stopped',
      ]);
      expect(bulkFlags[1]).toEqual({ key: 'checkout/port', value: 8080, reason: 'STATIC', variant: '3', metadata: {} });
      const etag = all.httpResponse?.headers.get('etag');
      expect((await api.postBulkEvaluateFlags({}, etag)).httpStatus).toBe(304);
      values.set('stopped', 'true', 4);
      expect((await api.postBulkEvaluateFlags({}, etag)).httpStatus).toBe(200);
      values.set('stopped', 'false');
    });
  });
});

/** Uses the library in the same way as the `@openfeature/ofrep-provider` package. */
function providerWith(api: OFREPApi): Provider {
  const resolve = async <Value extends JsonValue>(
    flag: string,
    defaultValue: Value,
  ): Promise<ResolutionDetails<Value>> => {
    const { httpStatus, value } = await api.postEvaluateFlag(flag, { context: {} });
    return httpStatus === 200
      ? toResolutionDetails(value as EvaluationSuccessResponse, defaultValue)
      : handleEvaluationError(value as EvaluationFailureResponse, defaultValue);
  };
  return {
    metadata: { name: 'ofrep' },
    resolveBooleanEvaluation: resolve,
    resolveStringEvaluation: resolve,
    resolveNumberEvaluation: resolve,
    resolveObjectEvaluation: resolve,
  };
}
