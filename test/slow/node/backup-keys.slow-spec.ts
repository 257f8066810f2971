import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { ApiClient } from '../../support/http/api-client';
import { NodeProcess } from '../../support/node/node-process';
import { OperatorCommand } from '../../support/node/operator-command';
import { adminPassword } from '../../support/node/remote-world';
import { createTestDatabase, type TestDatabase } from '../../support/postgres/postgres';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';

// The tests share one node, and run in order.
describe('the backup of a node that generated its encryption key', () => {
  const directory = temporaryDirectory();
  const pathOf = (...names: readonly string[]): string => join(directory.path, ...names);
  const [dataDir, file, keyFile] = [pathOf('source'), pathOf('backup.gz'), pathOf('saved-key')];
  const credentials = { ADMIN_PASSWORD: adminPassword };
  const nodes: NodeProcess[] = [];
  let source: NodeProcess;
  let database: TestDatabase;
  let admin: ApiClient;
  let apiKey: string;
  let kid: string;
  let secret: string;

  const backUp = (flags: readonly string[] = [], DATA_DIR = dataDir) =>
    new OperatorCommand('backup-command', ['--url', source.url, '--out', file, '--force', ...flags], {
      ...credentials,
      DATA_DIR,
    }).ended;
  const restore = (variables: object) =>
    new OperatorCommand('restore', [file], { DATA_DIR: pathOf('restored'), DATABASE_URL: database.url, ...variables })
      .ended;

  beforeAll(async () => {
    database = await createTestDatabase();
    source = await NodeProcess.onTestServer(dataDir, credentials);
    nodes.push(source);
    await source.start();
    admin = new ApiClient(source.url);
    await admin.logIn();
    [kid = '', secret = ''] = readFileSync(join(dataDir, 'secrets-keys'), 'utf8').trim().split(':');
  });
  afterAll(async () => {
    await Promise.all(nodes.map((node) => node.kill()));
    await database.drop();
    directory.remove();
  });

  it('needs no key while nothing is encrypted', async () => {
    expect(await backUp()).toEqual({ code: 0, output: expect.stringContaining('needs keys  none') });
  });

  it('is kept, but the command fails, once a secret needs the key', async () => {
    const project = await admin.call<{ id: string; apiKey: string }>('POST', '/v1/projects', { name: 'shop' });
    const { id: schemaId } = await admin.call<{ id: string }>('POST', '/v1/schemas', { name: 'any', content: {} });
    await admin.call('PUT', `/v1/projects/${project.id}/secrets/db`, { value: 'hunter2' });
    await admin.call('POST', `/v1/projects/${project.id}/configs`, { key: 'db', schemaId, content: { $secret: 'db' } });
    apiKey = project.apiKey;

    const { code, output } = await backUp();
    expect({ code, output }).toEqual({
      code: 1,
      output: expect.stringMatching(`${kid}[^]*--keys-out FILE.*--no-keys-out`),
    });
    expect(output).not.toContain('Saved and verified');
    const text = gunzipSync(readFileSync(file)).toString();
    expect([text.includes(`${kid}~`), text.includes(secret)]).toEqual([true, false]);
  });

  it('succeeds with --no-keys-out, and names the key', async () => {
    expect(await backUp(['--no-keys-out'])).toEqual({ code: 0, output: expect.stringContaining(`needs keys  ${kid}`) });
  });

  it('does not save a key that only has the right name, and never asks the node for it', async () => {
    mkdirSync(pathOf('other'));
    writeFileSync(pathOf('other', 'secrets-keys'), `${kid}:${'0'.repeat(64)}`);
    const result = await backUp(['--keys-out', keyFile], pathOf('other'));
    expect(result).toEqual({ code: 1, output: expect.stringContaining(`secrets-keys does not have ${kid}`) });
    expect(existsSync(keyFile)).toBe(false);
  });

  it('does not take a file in DATA_DIR for a copy of the key', async () => {
    const result = await backUp(['--keys-out', join(dataDir, 'secrets-keys')]);
    expect(result).toEqual({ code: 1, output: expect.stringContaining('is in DATA_DIR') });
  });

  it('does not overwrite another key, even with --force', async () => {
    writeFileSync(pathOf('older-key'), 'older');
    const result = await backUp(['--keys-out', pathOf('older-key')]);
    expect(result).toEqual({ code: 1, output: expect.stringContaining('already exists') });
    expect(readFileSync(pathOf('older-key'), 'utf8')).toBe('older');
  });

  it('saves the key privately with --keys-out, which a scheduled job can repeat', async () => {
    for (const _ of ['first night', 'second night']) {
      const { code, output } = await backUp(['--keys-out', keyFile]);
      expect({ code, output }).toEqual({ code: 0, output: expect.stringContaining(`saved in ${keyFile}`) });
      expect(output).not.toContain(secret);
    }
    expect(statSync(keyFile).mode & 0o777).toBe(0o600);
  });

  it.each([
    ['is missing', () => ({})],
    ['has a different value', () => ({ SECRETS_KEYS: `${kid}:${'0'.repeat(64)}` })],
  ])('is not restored if the key %s', async (cause, variables) => {
    const output = expect.stringMatching(`1 secret \\(key "${kid}" ${cause}\\).*--without-secrets`);
    expect(await restore(variables())).toEqual({ code: 1, output });
    expect(existsSync(pathOf('restored'))).toBe(false);
  });

  it('is restored with the saved key, and the new node serves the secret', async () => {
    const variables = { DATABASE_URL: database.url, SECRETS_KEYS_FILE: keyFile };
    expect(await restore(variables)).toEqual({ code: 0, output: expect.not.stringContaining('Warning') });
    const restored = await NodeProcess.on(pathOf('restored'), variables);
    nodes.push(restored);
    await restored.start();
    expect(await (await fetch(`${restored.url}/v1/read/${apiKey}/db`)).json()).toMatchObject({ content: 'hunter2' });
  });
});
