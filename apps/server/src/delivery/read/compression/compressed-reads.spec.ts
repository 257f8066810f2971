import request from 'supertest';
import {
  addConfig,
  addSchema,
  aConfigMachine,
  noPrecondition,
  root,
} from '../../../../../../test/support/content/config-machine';
import { eventually } from '../../../../../../test/support/common/eventually';
import { aReadApp, type ReadApp } from '../../../../../../test/support/delivery/read-app';
import type { MachineWithLog } from '../../../../../../test/support/storage/state-machine';
import { updateConfig } from '../../../content/configs/commands/update-config.command';
import { generateApiKey } from '../../../access/projects/api-key';
import { createProject } from '../../../access/projects/commands/create-project.command';

const { apiKey, hash, hint } = generateApiKey('shop');

describe('read API compression', () => {
  let machine: MachineWithLog;
  let { app, events } = {} as ReadApp;

  beforeEach(async () => {
    machine = aConfigMachine();
    addSchema(machine, 's1');
    const project = { projectId: 'shop', name: 'shop', description: null, apiKeyHash: hash, apiKeyHint: hint };
    machine.run(createProject, project, root);
    addConfig(machine, 'shop', 'app', 's1', '{"port":8080}');
    ({ app, events } = await aReadApp(machine));
  });

  afterEach(() => app.close());

  const get = (path: string) => request(app.getHttpServer()).get(`/v1/read${path}`);

  function changeLarge(): void {
    const target = { projectId: 'shop', key: 'large', schemaId: 's1', namesSchema: false, ...noPrecondition };
    const closure = [{ schemaId: 's1', version: 1 }];
    events.publish(machine.append(updateConfig, { ...target, content: '1', closure }, root).events);
  }

  const large = JSON.stringify('ü'.repeat(2_000));
  const getWithEncoding = (path: string, codings: string) => get(path).set('Accept-Encoding', codings);
  const waitForEncoding = (path: string, coding: string) =>
    eventually(`the response is compressed with ${coding}`, async () => {
      const response = await getWithEncoding(path, coding).expect(200);
      return response.headers['content-encoding'] === coding && response;
    });

  it.each([
    ['a config', () => `/${apiKey}/large`],
    ['raw content', () => `/${apiKey}/large?raw=true`],
    ['a whole project', () => `/${apiKey}`],
  ])('serves %s with a distinct ETag per coding, and returns 304 for any of them', async (_label, path) => {
    addConfig(machine, 'shop', 'large', 's1', large);
    const plain = await getWithEncoding(path(), 'identity').expect(200);
    const etags = [plain.headers['etag']];
    for (const coding of ['gzip', 'br']) {
      const { text, headers } = await waitForEncoding(path(), coding);
      expect(text).toBe(plain.text);
      expect(Number(headers['content-length'])).toBeLessThan(Number(plain.headers['content-length']));
      expect(headers).toMatchObject({ vary: 'X-API-Key, Accept-Encoding', 'cache-control': 'private, no-cache' });
      const head = await request(app.getHttpServer()).head(`/v1/read${path()}`).set('Accept-Encoding', coding);
      for (const name of ['content-encoding', 'content-length', 'etag', 'vary'])
        expect(head.headers[name]).toBe(headers[name]);
      etags.push(headers['etag']);
    }
    expect(etags).toEqual(['', '-gzip', '-br'].map((suffix) => plain.headers['etag']?.replace(/"$/, `${suffix}"`)));
    for (const etag of etags) {
      const notModified = await getWithEncoding(path(), 'gzip').set('If-None-Match', `"0", ${etag}`).expect(304);
      expect(notModified.headers).toMatchObject({ etag, vary: 'X-API-Key, Accept-Encoding' });
      expect(notModified.headers['content-encoding']).toBeUndefined();
    }
    changeLarge();
    for (const etag of etags) await getWithEncoding(path(), 'gzip').set('If-None-Match', String(etag)).expect(200);
  });

  it('compresses even a small body on the first request if the client rejects identity', async () => {
    const { headers, text } = await getWithEncoding(`/${apiKey}/app`, 'gzip, identity;q=0').expect(200);
    expect(headers).toMatchObject({ 'content-encoding': 'gzip', etag: expect.stringMatching(/-gzip"$/) });
    expect(text).toBe((await getWithEncoding(`/${apiKey}/app`, 'gzip').expect(200)).text);
  });

  it.each(['gzip', 'br'])('streams a large project with %s compression', async (coding) => {
    const content = JSON.stringify('x'.repeat(1024 ** 2));
    for (let n = 0; n < 9; n++) addConfig(machine, 'shop', `large-${n}`, 's1', content);
    const { body, headers } = await getWithEncoding(`/${apiKey}`, coding).expect(200);
    expect(headers).toMatchObject({ 'content-encoding': coding, etag: expect.stringMatching(`-${coding}"$`) });
    expect(JSON.stringify(body.items[9].content)).toBe(content);
    await getWithEncoding(`/${apiKey}`, coding)
      .set('If-None-Match', headers['etag'] ?? '')
      .expect(304);
  });
});
