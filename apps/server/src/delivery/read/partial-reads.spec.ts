import request from 'supertest';
import { addConfig, addSchema, aConfigMachine, root } from '../../../../../test/support/content/config-machine';
import { aReadApp, type ReadApp } from '../../../../../test/support/delivery/read-app';
import { StringCipher } from '../../common/string-cipher';
import { createConfig } from '../../content/configs/commands/create-config.command';
import { putSecret } from '../../content/secrets/commands/put-secret.command';
import { generateApiKey } from '../../access/projects/api-key';
import { createApiKey } from '../../access/projects/commands/create-api-key.command';
import { createProject } from '../../access/projects/commands/create-project.command';
import { purposeOf } from '../../content/secret-values/encrypted-secrets';

const { apiKey, hash, hint } = generateApiKey('shop');
const limited = generateApiKey('shop', ['fl*']);
const partial = { 'X-Config-Partial': 'true' };
const flags = { key: 'flags', version: 1, content: { on: true } };
let app: ReadApp['app'];

beforeAll(async () => {
  const machine = aConfigMachine();
  addSchema(machine, 's1');
  const project = { projectId: 'shop', name: 'shop', description: null, apiKeyHash: hash, apiKeyHint: hint };
  machine.run(createProject, project, root);
  machine.run(createApiKey, { projectId: 'shop', name: 'flags', configs: ['fl*'], hash: limited.hash, hint }, root);
  addConfig(machine, 'shop', 'flags', 's1', '{"on":true}');
  const secret = { projectId: 'shop', name: 'password', version: 1 };
  const sealed = new StringCipher([{ kid: 'a', secret: 'a mistyped key' }]).encrypt('value', purposeOf(secret));
  machine.run(putSecret, { ...secret, sealed, expectedVersion: null, checkedIndex: machine.index }, root);
  const schema = { schemaId: 's1', closure: [{ schemaId: 's1', version: 1 }] };
  const content = { content: '{"$secret":"password"}', secrets: '{"password":1}' };
  machine.run(createConfig, { projectId: 'shop', key: 'db', ...schema, ...content }, root);
  ({ app } = await aReadApp(machine));
});
afterAll(() => app.close());

const read = (path: string, headers: Record<string, string> = {}) =>
  request(app.getHttpServer())
    .get(`/v1/read${path}`)
    .set({ 'X-API-Key': apiKey, ...headers });

describe('a read that includes a config that the node cannot decrypt', () => {
  it.each(['', '?keys=db,flags'])(
    'lists it as unavailable if the client accepts partial responses (%s)',
    async (query) => {
      const { body, headers } = await read(query, partial).expect(200);
      expect(body).toEqual({ index: expect.any(Number), unavailable: ['db'], items: [flags] });
      const revalidate = { 'If-None-Match': headers['etag'] ?? '' };
      await read(query, { ...partial, ...revalidate }).expect(304);
      // Older clients would take the omission for a deletion.
      expect((await read(query, revalidate).expect(503)).body.code).toBe('secrets-key-missing');
    },
  );

  it('does not name it to an API key that is limited to other configs', async () => {
    const { body } = await read('', { ...partial, 'X-API-Key': limited.apiKey }).expect(200);
    expect(body).toEqual({ index: expect.any(Number), items: [flags] });
  });

  it('returns 503, not 404, for that config alone', async () => {
    await read('/db', partial).expect(503);
  });

  it('does not affect a client that requests only other configs', async () => {
    expect((await read('?keys=flags', partial).expect(200)).body).toEqual({
      index: expect.any(Number),
      items: [flags],
    });
  });
});
