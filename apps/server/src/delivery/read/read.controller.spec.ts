import request from 'supertest';
import {
  addConfig,
  addSchema,
  aConfigMachine,
  noPrecondition,
  root,
} from '../../../../../test/support/content/config-machine';
import { aConsensus } from '../../../../../test/support/storage/consensus';
import { aReadApp, type ReadApp } from '../../../../../test/support/delivery/read-app';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { createConfig } from '../../content/configs/commands/create-config.command';
import { deleteConfig } from '../../content/configs/commands/delete-config.command';
import { rollbackConfig } from '../../content/configs/commands/rollback-config.command';
import { updateConfig } from '../../content/configs/commands/update-config.command';
import type { CommandDefinition, CommandResult } from '../../storage/consensus/command';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { generateApiKey } from '../../access/projects/api-key';
import { ApiKeyAuthentication } from '../../access/projects/api-key-authentication';
import { createProject } from '../../access/projects/commands/create-project.command';
import { regenerateApiKey } from '../../access/projects/commands/regenerate-api-key.command';
import { apiKeys } from '../../access/projects/projects.table';
import { updateProject } from '../../access/projects/commands/update-project.command';
import { ProjectRevisions } from './project-revisions';

const { apiKey, hash, hint } = generateApiKey('shop');
const content = '{"10":1,"2":[1.5,null],"__proto__":{"ü":"\\u2028"},"port":8080}';
const closure = [{ schemaId: 's1', version: 1 }];

describe('the read API', () => {
  let machine: MachineWithLog;
  let { app, consensus, events } = {} as ReadApp;

  beforeEach(async () => {
    machine = aConfigMachine();
    addSchema(machine, 's1');
    const project = { projectId: 'shop', name: 'shop', description: null, apiKeyHash: hash, apiKeyHint: hint };
    machine.run(createProject, project, root);
    addConfig(machine, 'shop', 'app', 's1', content);
    ({ app, consensus, events } = await aReadApp(machine));
  });

  afterEach(() => app.close());

  describe('format=text', () => {
    const text = '\ufeff<script>\r\nü 😀';

    it('returns the exact bytes, with an ETag of their own', async () => {
      addConfig(machine, 'shop', 'page', 's1', JSON.stringify(text));
      const { body, headers } = await get(`/${apiKey}/page?format=text`).responseType('blob').expect(200);
      expect(body).toEqual(Buffer.from(text));
      expect(headers['content-type']).toBe('text/plain; charset=utf-8');
      expect(headers['content-security-policy']).toContain("default-src 'none'; sandbox");
      const revalidate = (query: string) => get(`/${apiKey}/page?${query}`).set('If-None-Match', headers['etag'] ?? '');
      await revalidate('format=text').expect(304);
      await revalidate('raw=true').expect(200);
    });

    it.each([
      ['an object', '/app?format=text', 422, 'config-not-text'],
      ['a lone surrogate', '/broken?format=text', 422, 'config-not-text'],
      ['all configs', '?format=text', 400, 'validation-failed'],
      ['another format', '/app?format=xml', 400, 'validation-failed'],
    ])('rejects %s', async (_, path, status, code) => {
      addConfig(machine, 'shop', 'broken', 's1', '"\\ud800"');
      expect((await get(`/${apiKey}${path}`).expect(status)).body.code).toBe(code);
    });
  });

  describe('a minIndex far in the future', () => {
    const never = new Promise<number>(() => undefined);
    const path = (key: string) => `/${key}/app?minIndex=999999999999`;
    const onFarIndex = (wait: () => Promise<number>) =>
      jest
        .spyOn(consensus, 'barrier')
        .mockImplementation((read) => (read.minIndex === null ? Promise.resolve(0) : wait()));

    it('is not awaited with an unknown API key', async () => {
      onFarIndex(() => never);
      const { body } = await get(path(generateApiKey('shop').apiKey)).expect(401);
      expect(body.code).toBe('invalid-api-key');
    });

    it('is awaited with a valid API key, even one just created on another node', async () => {
      const barrier = onFarIndex(() => Promise.resolve(0));
      await get(path(apiKey)).expect(200);
      expect(barrier).toHaveBeenCalledTimes(1);
      const fresh = generateApiKey('shop');
      barrier.mockImplementation((read) => {
        const project = { projectId: 'new', name: 'new', description: null, apiKeyHash: fresh.hash, apiKeyHint: 'x' };
        if (read.minIndex === null) machine.run(createProject, project, root);
        return Promise.resolve(0);
      });
      await get(`/${fresh.apiKey}?minIndex=999999999999`).expect(200);
    });
  });

  const get = (path: string) => request(app.getHttpServer()).get(`/v1/read${path}`);

  function apply<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
  ): void {
    const { outcome, events: emitted } = machine.append(command, payload, root);
    expect(outcome).toMatchObject({ status: 'applied' });
    events.publish(emitted);
  }

  const target = { projectId: 'shop', key: 'app' };
  const changes: Readonly<Record<string, () => void>> = {
    'a new config': () => apply(createConfig, { projectId: 'shop', key: 'db', schemaId: 's1', content: '1', closure }),
    'an update': () =>
      apply(updateConfig, {
        ...target,
        schemaId: 's1',
        content: '1',
        closure,
        namesSchema: false,
        ...noPrecondition,
      }),
    'a rollback': () =>
      apply(rollbackConfig, { ...target, schemaId: 's1', content, closure, targetVersion: 1, ...noPrecondition }),
    'a deletion': () => apply(deleteConfig, { ...target, ...noPrecondition }),
  };

  describe('reading one config', () => {
    it.each([
      ['with the key in the path', () => get(`/${apiKey}/app`)],
      ['with the key in the header', () => get('/app').set('X-API-Key', apiKey)],
    ])('returns the config %s', async (_name, send) => {
      const { text, headers } = await send().expect(200);
      expect(text).toBe(`{"key":"app","version":1,"content":${content}}`);
      expect(headers).toMatchObject({
        'content-type': 'application/json; charset=utf-8',
        'content-length': String(Buffer.byteLength(text)),
        'cache-control': 'private, no-cache',
        'x-config-index': String(machine.index),
        etag: expect.stringMatching(/^"\d+"$/),
        vary: 'X-API-Key, Accept-Encoding',
      });
    });

    it('returns the raw content byte for byte, with a distinct ETag', async () => {
      const plain = await get(`/${apiKey}/app`).expect(200);
      const raw = await get(`/${apiKey}/app?raw=true`).expect(200);
      expect(raw.text).toBe(content);
      expect(raw.headers['etag']).not.toBe(plain.headers['etag']);
      const again = get(`/${apiKey}/app?raw=false`).set('If-None-Match', raw.headers['etag'] ?? '');
      await again.expect(200, plain.text);
    });

    it('returns 304 with the same headers and no body until the config changes', async () => {
      const first = await get(`/${apiKey}/app`);
      const second = await get(`/${apiKey}/app`).set('If-None-Match', `"0", W/${first.headers['etag']}`).expect(304);
      expect(second.text).toBe('');
      for (const header of ['etag', 'x-config-index', 'cache-control', 'vary'])
        expect(second.headers[header]).toBe(first.headers[header]);
      changes['an update']?.();
      const third = await get(`/${apiKey}/app`)
        .set('If-None-Match', first.headers['etag'] ?? '')
        .expect(200);
      expect(third.body).toEqual({ key: 'app', version: 2, content: 1 });
    });

    it('responds to HEAD like GET, without a body', async () => {
      const path = `/v1/read/${apiKey}/app`;
      const body = await get(`/${apiKey}/app`);
      const head = await request(app.getHttpServer()).head(path).expect(200);
      expect(head.text).toBeUndefined();
      expect(head.headers).toMatchObject({
        etag: body.headers['etag'],
        'content-length': body.headers['content-length'],
      });
    });

    it('returns config-not-found for a missing config, without echoing the API key', async () => {
      const { text, body } = await get(`/${apiKey}/nothing`).expect(404);
      expect(body).toMatchObject({ code: 'config-not-found', instance: '/v1/read/***/nothing' });
      expect(text).not.toContain(apiKey);
      changes['a deletion']?.();
      await get(`/${apiKey}/app`).expect(404);
    });

    it('reads a config whose key looks like an API key with path authentication, but not with the header', async () => {
      const key = generateApiKey('shop').apiKey;
      apply(createConfig, { projectId: 'shop', key, schemaId: 's1', content: '1', closure });
      await get(`/${apiKey}/${key}`).expect(200, { key, version: 1, content: 1 });
      const { body } = await get(`/${key}`).set('X-API-Key', apiKey).expect(400);
      expect(body).toMatchObject({ code: 'validation-failed', errors: [{ header: 'X-API-Key' }] });
    });
  });

  describe('reading all configs', () => {
    const project = () => get(`/${apiKey}`).expect(200);

    it('returns them sorted by key, with the index of the last change', async () => {
      changes['a new config']?.();
      const changeIndex = machine.index;
      addConfig(machine, 'p1', 'elsewhere', 's1');
      const { text, headers } = await project();
      expect(text).toBe(
        `{"index":${changeIndex},"items":[{"key":"app","version":1,"content":${content}},{"key":"db","version":1,"content":1}]}`,
      );
      expect(headers).toMatchObject({ etag: `"${changeIndex}"`, 'x-config-index': String(machine.index) });
      await get('').set('X-API-Key', apiKey).expect(200, text);
    });

    it('returns no items for an empty project', async () => {
      changes['a deletion']?.();
      expect((await project()).body).toMatchObject({ items: [] });
    });

    it.each(Object.keys(changes))('returns a new ETag after %s', async (name) => {
      const before = await project();
      await get(`/${apiKey}`)
        .set('If-None-Match', before.headers['etag'] ?? '')
        .expect(304);
      changes[name]?.();
      const after = await get(`/${apiKey}`)
        .set('If-None-Match', before.headers['etag'] ?? '')
        .expect(200);
      expect(after.text).not.toBe(before.text);
      expect(after.body.index).toBe(machine.index);
    });

    it('keeps the ETag when other projects change', async () => {
      const before = await project();
      addConfig(machine, 'p1', 'elsewhere', 's1');
      await get(`/${apiKey}`)
        .set('If-None-Match', before.headers['etag'] ?? '')
        .expect(304);
    });

    it('derives the same ETag from the rows alone, without events', async () => {
      for (const change of Object.values(changes)) change();
      apply(updateProject, { projectId: 'shop', name: 'shop 2', ifMatch: null });
      apply(createConfig, { ...target, schemaId: 's1', content: '3', closure });
      const { headers } = await project();
      const fresh = new ProjectRevisions(aConsensus(machine).consensus, new DomainEvents());
      expect(`"${fresh.of('shop').index}"`).toBe(headers['etag']);
    });

    it('rejects the raw parameter', async () => {
      const { body } = await get(`/${apiKey}?raw=true`).expect(400);
      expect(body).toMatchObject({ code: 'validation-failed', errors: [{ parameter: 'raw' }] });
    });
  });

  it.each([
    ['an unknown key', () => get(`/${generateApiKey('shop').apiKey}/app`)],
    ['an unknown key in the header', () => get('/app').set('X-API-Key', generateApiKey('shop').apiKey)],
    ['a config key without an API key', () => get('/app')],
    ['two segments without an API key', () => get('/app/db')],
    ['no key', () => get('')],
    ['an empty header', () => get('/app').set('X-API-Key', '')],
  ])('rejects %s', async (_name, send) => {
    const { body, headers } = await send().expect(401);
    expect(body.code).toBe('invalid-api-key');
    expect(headers['www-authenticate']).toBe('ApiKey');
  });

  it('rejects a key as soon as it is rotated, even while the request is waiting', async () => {
    await get(`/${apiKey}/app`).expect(200);
    const next = generateApiKey('shop');
    const authentication = app.get(ApiKeyAuthentication);
    const authenticate = authentication.authenticate.bind(authentication);
    jest.spyOn(authentication, 'authenticate').mockImplementation(async (incoming) => {
      const projectId = await authenticate(incoming);
      const rotation = { projectId: 'shop', apiKeyHash: next.hash, apiKeyHint: next.hint, graceMs: 0, ifMatch: null };
      if (machine.state.of(apiKeys).get(next.hash) === undefined) apply(regenerateApiKey, rotation);
      return projectId;
    });
    expect((await get(`/${apiKey}/app`).expect(401)).body.code).toBe('invalid-api-key');
    await get(`/${next.apiKey}/app`).expect(200);
  });

  it.each([
    'waitIndex=-1',
    'wait=30s',
    'wait=6m&waitIndex=3',
    'wait=soon&waitIndex=3',
    'Raw=true',
    'raw=yes',
    'raw=',
    'consistency=eventual',
    'minIndex=-1',
    'maxStaleness=1s',
    'raw=true&raw=true',
  ])('rejects ?%s', async (query) => {
    const { body } = await get(`/${apiKey}/app?${query}`).expect(400);
    const parameter = query.split('=')[0];
    expect(body).toMatchObject({ code: 'validation-failed', errors: [{ parameter }] });
  });

  it('accepts the consistency parameters', async () => {
    await get(`/${apiKey}/app?consistency=local&maxStaleness=5s&minIndex=1`).expect(200);
    await get(`/${apiKey}?consistency=linearizable`).expect(200);
  });
});
