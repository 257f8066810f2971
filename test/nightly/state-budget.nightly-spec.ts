import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { constants, createBrotliCompress } from 'node:zlib';
import { RawClient } from '../support/limits/raw-client';
import { mebibyte } from '../support/limits/small-heap-node';
import { NodeProcess } from '../support/node/node-process';
import { adminPassword } from '../support/node/remote-world';
import { temporaryDirectory } from '../support/postgres/postgres-directory';

/** Node's defaults in a container of 1 GiB. */
const podHeapFlags = '--max-old-space-size=512 --max-semi-space-size=16';
const budgetBytes = 144 * mebibyte;

let directory: ReturnType<typeof temporaryDirectory>;
let node: NodeProcess;
let client: RawClient;
let accessToken: string;
let project: { readonly id: string; readonly apiKey: string };

beforeEach(async () => {
  directory = temporaryDirectory();
  const variables = { NODE_OPTIONS: podHeapFlags, ADMIN_PASSWORD: adminPassword, ACCESS_TOKEN_TTL: '1d' };
  node = await NodeProcess.onTestServer(directory.path, variables);
  await node.start();
  client = await RawClient.logIn(node.url, adminPassword);
  const login = { email: 'admin@example.com', password: adminPassword };
  ({ accessToken } = await client.ok<{ accessToken: string }>('POST', '/v1/auth/login', login));
  project = await client.ok<typeof project>('POST', '/v1/projects', { name: 'shop' });
});
afterEach(async () => {
  await node.kill();
  directory.remove();
});

function* generateFile(count: number, content: string): Generator<Buffer> {
  yield Buffer.from('{"format":1,"schemas":{"any":{}},"configs":{');
  for (let n = 0; n < count; n++) yield Buffer.from(`${n > 0 ? ',' : ''}"c${n}":{"schema":"any","content":${content}}`);
  yield Buffer.from('}}');
}

/** Returns the status, or the code of a problem. */
async function importConfigs(count: number, content: string, query = ''): Promise<number | string> {
  // An upload must arrive within 30 s, which a busy machine manages only if it is compressed.
  const compressor = createBrotliCompress({ params: { [constants.BROTLI_PARAM_QUALITY]: 2 } });
  const body = await buffer(Readable.from(generateFile(count, content)).pipe(compressor));
  const response = await fetch(`${node.url}/v1/projects/${project.id}/import${query}`, {
    method: 'POST',
    headers: { authorization: `Bearer ${accessToken}`, 'content-type': 'application/json', 'content-encoding': 'br' },
    body,
  });
  const { code } = (await response.json()) as { readonly code?: string };
  return code ?? response.status;
}

async function readGauge(name: string): Promise<number> {
  const { text } = await client.send({ method: 'GET', path: '/metrics' });
  return Number(new RegExp(`^config_guardian_${name} (\\S+)`, 'm').exec(text)?.[1]);
}

async function expectToServe(minBytes: number): Promise<void> {
  for (const path of [`/v1/read/${project.apiKey}`, `/v1/projects/${project.id}/export`]) {
    const { status, bytes } = await client.sendUntilServed({ method: 'GET', path });
    expect({ path, status, isComplete: bytes > minBytes }).toEqual({ path, status: 200, isComplete: true });
  }
  expect(await client.sendUntilServed({ method: 'GET', path: '/v1/cluster/backup' })).toMatchObject({ status: 200 });
}

const largeText = (letter: string): string => JSON.stringify(letter.repeat(1_000_000));

describe('a node with a heap of 512 MiB', () => {
  it('refuses an import of 700 MB and its dry run, and stays up', async () => {
    expect(await readGauge('state_budget_bytes')).toBe(budgetBytes);
    for (const query of ['?dryRun=true', ''])
      expect(await importConfigs(700, largeText('x'), query)).toBe('state-too-large');
    expect(await client.ok('GET', `/v1/projects/${project.id}/configs`)).toMatchObject({ items: [] });
  });

  it.each<[string, number, string, string | undefined]>([
    // Replacing all configs also fills the buffer of recent changes, while caches still hold the old values.
    ['large configs', 148, largeText('x'), largeText('y')],
    ['large configs that are not ASCII', 74, `["€",${largeText('x')}]`, `["€",${largeText('y')}]`],
    ['configs of 400 bytes', 104_000, JSON.stringify('x'.repeat(400)), undefined],
  ])(
    'serves, exports, backs up and restarts with a full budget of %s',
    async (_name, count, content, replacement) => {
      expect(await importConfigs(count, content)).toBe(200);
      expect(await readGauge('state_bytes')).toBeGreaterThan(0.95 * budgetBytes);
      await expectToServe(count * content.length);
      if (replacement) {
        for (let n = 0; n < count; n++) await client.send({ method: 'GET', path: `/v1/read/${project.apiKey}/c${n}` });
        expect(await importConfigs(count, replacement, '?onConflict=replace')).toBe(200);
        await expectToServe(count * content.length);
      }
      const { id } = await client.ok('POST', `/v1/projects/${project.id}/environments`, { name: 'production' });
      const promotion = await client.sendUntilServed({
        method: 'POST',
        path: `/v1/projects/${id}/promotions`,
        body: '{}',
      });
      expect(promotion).toMatchObject({ status: 409, text: expect.stringContaining('state-too-large') });

      await node.kill();
      node.configure({ MAX_STATE_BYTES: '10MiB' });
      await node.start();
      await expectToServe(count * content.length);
    },
    20 * 60_000,
  );
});
