import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import request from 'supertest';
import { NodeProcess } from '../../../support/node/node-process';
import { expectProblem } from '../../../support/http/problem';
import { adminEmail, adminPassword } from '../../../support/node/remote-world';

describe('a node that requires HTTPS, behind a proxy', () => {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-require-https-'));
  const viaHttps = { 'X-Forwarded-Proto': 'https' };
  let node: NodeProcess;
  let apiKey: string;

  const send = (method: 'get' | 'post', path: string, headers = {}) => request(node.url)[method](path).set(headers);

  beforeAll(async () => {
    const variables = { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword, LOG_LEVEL: 'warn' };
    node = await NodeProcess.onTestServer(directory, { ...variables, REQUIRE_HTTPS: 'true', TRUST_PROXY: 'loopback' });
    await node.start();
    const credentials = { email: adminEmail, password: adminPassword };
    const { body: session } = await send('post', '/v1/auth/login', viaHttps).send(credentials).expect(200);
    const authorized = { ...viaHttps, Authorization: `Bearer ${session.accessToken}` };
    const { body: project } = await send('post', '/v1/projects', authorized).send({ name: 'project' }).expect(201);
    apiKey = project.apiKey;
    const { body: schema } = await send('post', '/v1/schemas', authorized)
      .send({ name: 'all', content: {} })
      .expect(201);
    const config = { key: 'app', schemaId: schema.id, content: { port: 1 } };
    await send('post', `/v1/projects/${project.id}/configs`, authorized).send(config).expect(201);
  });
  afterAll(async () => {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  it.each([{}, { 'X-Forwarded-Proto': 'http' }, { 'X-Forwarded-Proto': 'http, https' }])(
    'rejects requests that reached the proxy over plain HTTP: %j',
    async (headers) => {
      const reads = [`/v1/read/${apiKey}/app`, `/v1/read/${apiKey}`, `/v1/read/${apiKey}/app?waitIndex=1`];
      for (const path of [...reads, `/v1/watch/${apiKey}?keys=app`, '/v1/projects', '/nowhere']) {
        const response = await send('get', path, headers);
        expectProblem(response, 403, 'https-required');
        expect(response.headers['connection']).toBe('close');
      }
    },
  );

  it('serves requests that reached the proxy over HTTPS, and probes over either', async () => {
    expect((await send('get', `/v1/read/${apiKey}/app`, viaHttps).expect(200)).body.content).toEqual({ port: 1 });
    for (const path of ['/health', '/metrics']) await send('get', path).expect(200);
    await node.untilReady();
  });
});
