import request from 'supertest';
import {
  addConfig,
  addSchema,
  aConfigMachine,
  noPrecondition,
  root,
} from '../../../../../test/support/content/config-machine';
import { aReadApp, type ReadApp } from '../../../../../test/support/delivery/read-app';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { updateConfig } from '../../content/configs/commands/update-config.command';
import { configs } from '../../content/configs/tables/configs.table';
import { generateApiKey } from '../../access/projects/api-key';
import { createProject } from '../../access/projects/commands/create-project.command';

const { apiKey, hash, hint } = generateApiKey('shop');
const path = `/v1/read/${apiKey}`;
const large = JSON.stringify('x'.repeat(1024 ** 2));

describe('reading a project that is too large for a single buffer', () => {
  let machine: MachineWithLog;
  let { app, events } = {} as ReadApp;

  beforeEach(async () => {
    machine = aConfigMachine();
    addSchema(machine, 's1');
    const project = { projectId: 'shop', name: 'shop', description: null, apiKeyHash: hash, apiKeyHint: hint };
    machine.run(createProject, project, root);
    for (let n = 0; n < 9; n++) addConfig(machine, 'shop', `large-${n}`, 's1', large);
    ({ app, events } = await aReadApp(machine));
  });

  afterEach(() => app.close());

  const send = (method: 'get' | 'head', codings = 'identity') =>
    request(app.getHttpServer())[method](path).set('Accept-Encoding', codings);
  const spyOnList = () => jest.spyOn(machine.state.of(configs), 'list');

  function changeOne(): void {
    const target = { projectId: 'shop', key: 'large-0', schemaId: 's1', namesSchema: false, ...noPrecondition };
    const closure = [{ schemaId: 's1', version: 1 }];
    events.publish(machine.append(updateConfig, { ...target, content: '1', closure }, root).events);
  }

  it('streams all configs', async () => {
    const { body, headers } = await send('get').expect(200);
    expect(headers['content-length']).toBeUndefined();
    expect(body.items).toHaveLength(9);
    expect(JSON.stringify(body.items[8].content)).toBe(large);
    await send('get')
      .set('If-None-Match', headers['etag'] ?? '')
      .expect(304);
  });

  it('returns 304 without listing the configs, even for the ETag of a new revision', async () => {
    const { headers } = await send('head').expect(200);
    const list = spyOnList();
    for (const codings of ['identity', 'gzip', 'br', 'gzip, identity;q=0']) {
      const conditional = send('get', codings).set('If-None-Match', headers['etag'] ?? '');
      expect((await conditional.expect(304)).headers['etag']).toBe(headers['etag']);
    }
    changeOne();
    await send('get').set('If-None-Match', `"0", W/"${machine.index}-gzip"`).expect(304);
    expect(list).not.toHaveBeenCalled();
  });

  it('lists the configs only once for all GET and HEAD requests', async () => {
    await send('head').expect(200);
    const list = spyOnList();
    for (const codings of ['identity', 'gzip', 'br']) await send('get', codings).expect(200);
    await send('head').expect(200);
    await send('get').set('If-None-Match', '*').expect(304);
    expect(list).not.toHaveBeenCalled();
  });
});
