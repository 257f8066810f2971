import { aContext, addConfig, noPrecondition, root } from '../../../../../test/support/content/config-machine';
import {
  aMachineWithSchema,
  codeOf,
  integerSchemaUpTo,
  namedSchema,
  updateSchemaContent,
  createServices,
  closeValidator,
  validator,
} from '../../../../../test/support/content/schema-services';
import { Deadline } from '../../common/deadline';
import { canonicalText, type JsonValue } from '@config-guardian/values';
import { schemas } from '../schemas/schemas.table';
import { WorkerPool } from '../../common/threads/worker-pool';
import { deleteConfig } from './commands/delete-config.command';
import { configs } from './tables/configs.table';

afterAll(closeValidator);

describe('a config whose schema changes between validation and apply', () => {
  it('is revalidated and stored with the new schema version', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    const world = createServices(machine, (round) =>
      round === 1 ? updateSchemaContent(machine, schemaId, integerSchemaUpTo(20)) : undefined,
    );
    const config = await world.configs.create('p1', { key: 'app', schemaId, content: 5 }, aContext('admin'));
    expect(config).toMatchObject({ version: 1, schemaVersion: 2, content: 5 });
    expect(world.rounds()).toBe(2);
  });

  it('is rejected if it is no longer valid', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    const world = createServices(machine, (round) =>
      round === 1 ? updateSchemaContent(machine, schemaId, integerSchemaUpTo(4)) : undefined,
    );
    const creating = world.configs.create('p1', { key: 'app', schemaId, content: 5 }, aContext('admin'));
    await expect(creating).rejects.toMatchObject({
      code: 'content-invalid',
      detail: { errors: [{ pointer: '/content', keyword: 'maximum' }] },
    });
    expect(machine.state.of(configs).size).toBe(0);
  });

  it('fails after 20 attempts if the schema keeps changing', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    const world = createServices(machine, (round) =>
      updateSchemaContent(machine, schemaId, integerSchemaUpTo(100 + round)),
    );
    const creating = world.configs.create('p1', { key: 'app', schemaId, content: 5 }, aContext('admin'));
    expect(await codeOf(creating)).toBe('schema-changed');
    expect(world.rounds()).toBe(20);
  });

  it('returns the original outcome for a retry, even if the schema has changed since', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    const world = createServices(machine);
    const context = aContext('admin');
    const first = await world.configs.create('p1', { key: 'app', schemaId, content: 5 }, context);
    machine.run(deleteConfig, { projectId: 'p1', key: 'app', ...noPrecondition }, root);
    await updateSchemaContent(machine, schemaId, integerSchemaUpTo(1));
    expect(await world.configs.create('p1', { key: 'app', schemaId, content: 5 }, context)).toEqual(first);
    expect(machine.state.of(configs).size).toBe(0);
  });
});

describe('a config that has not been replicated to this node yet', () => {
  const change = { content: 7, expectedVersion: 1 };

  it('is updated after a read barrier', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    const { configs: service, consensus } = createServices(machine);
    const barrier = jest.spyOn(consensus, 'barrier').mockImplementation(() => {
      addConfig(machine, 'p1', 'new', schemaId);
      return Promise.resolve(machine.index);
    });
    const context = aContext('editor', { isUnconfirmed: true });
    await expect(service.update('p1', 'new', change, {}, context)).resolves.toMatchObject({ version: 2, content: 7 });
    expect(barrier).toHaveBeenCalledTimes(1);
  });

  it('is reported as missing only after a read barrier', async () => {
    const { machine } = await aMachineWithSchema();
    const { configs: service, consensus } = createServices(machine);
    const barrier = jest.spyOn(consensus, 'barrier').mockImplementation(() => Promise.resolve(machine.index));
    const update = (isUnconfirmed: boolean) =>
      codeOf(service.update('p1', 'new', change, {}, aContext('editor', { isUnconfirmed })));
    expect([await update(true), await update(false)]).toEqual(['config-not-found', 'config-not-found']);
    expect(barrier).toHaveBeenCalledTimes(1);
  });
});

describe('a schema whose configs change between validation and apply', () => {
  it('is rejected if a new config would become invalid', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    const createLateConfig = () =>
      createServices(machine).configs.create('p1', { key: 'late', schemaId, content: 9 }, aContext('admin'));
    const world = createServices(machine, (round) => (round === 1 ? createLateConfig() : undefined));
    const context = aContext('root', { ifMatch: '*' });
    await expect(world.changes.update(schemaId, { content: integerSchemaUpTo(8) }, {}, context)).rejects.toMatchObject({
      code: 'schema-breaks-configs',
      detail: { breaks: [{ projectId: 'p1', key: 'late', errors: [{ pointer: '/content', keyword: 'maximum' }] }] },
    });
    expect(machine.state.of(schemas).get(schemaId)?.version).toBe(1);
  });

  it('validates only the new configs in the second round', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    for (let index = 0; index < 200; index++) addConfig(machine, 'p1', `config-${index}`, schemaId);
    const createLateConfig = () =>
      createServices(machine).configs.create('p1', { key: 'late', schemaId, content: 3 }, aContext('admin'));
    const [validate, validateMany] = [jest.spyOn(validator, 'validate'), jest.spyOn(validator, 'validateMany')];
    const world = createServices(machine, (round) => (round === 1 ? createLateConfig() : undefined));
    const context = aContext('root', { ifMatch: '*' });
    const updated = await world.changes.update(schemaId, { content: integerSchemaUpTo(8) }, {}, context);
    expect(updated).toMatchObject({ version: 2, content: integerSchemaUpTo(8) });
    const results = await Promise.all(
      validateMany.mock.results.map(({ value }) => value as Promise<readonly unknown[]>),
    );
    // 200 in the first round, plus the late config in the second. Its creation is the single `validate` call.
    expect(results.flat()).toHaveLength(201);
    expect(validate).toHaveBeenCalledTimes(1);
    validate.mockRestore();
    validateMany.mockRestore();
  });
});

describe('schemas that reference each other', () => {
  const uri = (name: string) => `https://example.com/${name}`;
  const port = (limit: number): JsonValue => ({ $id: uri('port'), $defs: { port: integerSchemaUpTo(limit) } });
  const service: JsonValue = { $id: uri('service'), properties: { port: { $ref: 'port#/$defs/port' } } };

  async function aMachineWithReference() {
    const { machine, schemaId: portId } = await aMachineWithSchema(port(100));
    const { id: serviceId } = await createServices(machine).schemas.create(namedSchema('service', service), aContext());
    return { machine, portId, serviceId, world: createServices(machine) };
  }

  it('store their references and use them for validation', async () => {
    const { world, portId, serviceId } = await aMachineWithReference();
    expect(world.schemas.get(serviceId).references).toEqual([{ schemaId: portId, version: 1 }]);
    expect(await world.schemas.validate(serviceId, { port: 101 })).toMatchObject({
      valid: false,
      errors: [{ pointer: '/content/port', keyword: 'maximum' }],
    });
  });

  it('are checked transitively before an update, consistently with the dry run', async () => {
    const { world, portId, serviceId, machine } = await aMachineWithReference();
    await world.configs.create('p1', { key: 'app', schemaId: serviceId, content: { port: 80 } }, aContext('admin'));
    const errors = [{ pointer: '/content/port', keyword: 'maximum' }];
    expect(await world.changes.impact(portId, port(79), aContext())).toMatchObject({
      breaks: [{ projectId: 'p1', key: 'app', errors }],
      checked: 1,
    });
    expect(await world.changes.impact(portId, port(81), aContext())).toMatchObject({ breaks: [], checked: 1 });
    expect(await codeOf(updateSchemaContent(machine, portId, port(79)))).toBe('schema-breaks-configs');
    expect(await updateSchemaContent(machine, portId, port(81))).toMatchObject({ version: 2 });
    expect(await world.schemas.validate(serviceId, { port: 90 })).toMatchObject({ valid: false });
  });

  it('cannot drop a definition that another schema references', async () => {
    const { machine, portId } = await aMachineWithReference();
    await expect(updateSchemaContent(machine, portId, { $id: uri('port') })).rejects.toMatchObject({
      code: 'schema-in-use',
      message: expect.stringContaining('"service"') as string,
    });
    expect(await codeOf(updateSchemaContent(machine, portId, integerSchemaUpTo(1)))).toBe('schema-in-use');
  });

  it('may form a cycle, which is validated with the updated content', async () => {
    const { machine, portId, serviceId, world } = await aMachineWithReference();
    const cyclicSchema = (limit: number): JsonValue => ({
      $id: uri('port'),
      $defs: {
        port: {
          ...(integerSchemaUpTo(limit) as object),
          type: ['integer', 'object'],
          properties: { of: { $ref: 'service' } },
        },
      },
    });
    await updateSchemaContent(machine, portId, cyclicSchema(100));
    await world.configs.create(
      'p1',
      { key: 'app', schemaId: serviceId, content: { port: { of: { port: 50 } } } },
      aContext('admin'),
    );
    expect(await codeOf(updateSchemaContent(machine, portId, cyclicSchema(49)))).toBe('schema-breaks-configs');
    expect(await updateSchemaContent(machine, portId, cyclicSchema(50))).toMatchObject({
      version: 3,
      references: [{ schemaId: serviceId }],
    });
    expect(await codeOf(world.changes.delete(portId, {}, {}, aContext()))).toBe('schema-in-use');
  });

  it.each<[string, JsonValue, string]>([
    ['an unresolvable $ref', { $ref: 'https://example.com/none' }, 'schema-invalid'],
    ['a duplicate $id', { $id: uri('port') }, 'schema-id-taken'],
    ['the $id of a meta-schema', { $id: 'http://json-schema.org/draft-07/schema' }, 'schema-id-taken'],
    ['an $id of more than 1000 bytes', { $id: uri('x'.repeat(1000)) }, 'schema-invalid'],
  ])('reject %s', async (_name, content, code) => {
    const { world } = await aMachineWithReference();
    expect(await codeOf(world.schemas.create(namedSchema('new', content), aContext()))).toBe(code);
  });

  it('report errors with pointers into the request body', async () => {
    const { world } = await aMachineWithReference();
    await expect(
      world.schemas.create(namedSchema('new', { properties: { a: { $ref: '#/none' } } }), aContext()),
    ).rejects.toMatchObject({
      code: 'schema-invalid',
      detail: { errors: [{ pointer: '/content/properties/a/$ref', keyword: '$ref' }] },
    });
  });
});

describe('validating many configs against a new schema', () => {
  it('counts all configs, lists the first 100 failures, and yields to the event loop', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    for (let index = 0; index < 1500; index++) addConfig(machine, index % 2 ? 'p1' : 'p2', `c${index}`, schemaId, '5');
    let turns = 0;
    const count = (): void => {
      turns += 1;
      counting = setImmediate(count);
    };
    let counting = setImmediate(count);
    const { breaks, checked } = await createServices(machine).changes.impact(
      schemaId,
      integerSchemaUpTo(4),
      aContext(),
    );
    clearImmediate(counting);
    expect([breaks.length, checked]).toEqual([100, 1500]);
    expect(turns).toBeGreaterThan(5);
  });

  it.each([
    ['Ajv', { propertyNames: { pattern: '^[a-z]+$' } }],
    ['Hyperjump', { unevaluatedProperties: false }],
  ])('sends configs to the worker in batches with %s', async (_engine, keywords) => {
    const { machine, schemaId } = await aMachineWithSchema();
    for (let index = 0; index < 400; index++) addConfig(machine, 'p1', `c${index}`, schemaId, String(index % 10));
    const run = jest.spyOn(WorkerPool.prototype, 'run');
    const schemaChanges = createServices(machine).changes;
    const { breaks, checked } = await schemaChanges.impact(
      schemaId,
      { type: 'integer', maximum: 4, ...keywords },
      aContext(),
    );
    // The count includes the call that inspects the schema. Under load, a worker may return before finishing its batch.
    expect(run.mock.calls.length).toBeLessThan(100);
    run.mockRestore();
    expect([breaks.length, checked]).toEqual([100, 400]);
    for (const { key, errors } of breaks) {
      expect([key, Number(key.slice(1)) % 10 > 4]).toEqual([key, true]);
      expect(errors).toMatchObject([{ pointer: '/content', keyword: 'maximum' }]);
    }
    const compatible = await schemaChanges.impact(schemaId, { type: 'integer', maximum: 9, ...keywords }, aContext());
    expect(compatible).toMatchObject({ breaks: [], checked: 400 });
  });

  it('stops at the request deadline', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    for (let index = 0; index < 100; index++) addConfig(machine, 'p1', `c${index}`, schemaId, '5');
    const expiredContext = aContext('root', { deadline: Deadline.after(0) });
    expect(await codeOf(createServices(machine).changes.impact(schemaId, integerSchemaUpTo(9), expiredContext))).toBe(
      'timeout',
    );
  });

  it('stops at the request deadline between slow validations', async () => {
    const { machine, schemaId } = await aMachineWithSchema({});
    const slow = JSON.stringify(`${'a'.repeat(20)}!`);
    for (let index = 0; index < 1000; index++) addConfig(machine, 'p1', `c${index}`, schemaId, slow);
    const context = aContext('root', { deadline: Deadline.after(500), ifMatch: '*' });
    const changing = createServices(machine).changes.update(schemaId, { content: { pattern: '^(a+)+$' } }, {}, context);
    await expect(changing).rejects.toMatchObject({
      code: 'timeout',
      message: expect.stringMatching(/^Only \d{1,3} configs could be validated before the timeout/) as string,
    });
    expect(machine.state.of(schemas).get(schemaId)?.version).toBe(1);
  });
});

describe('config content', () => {
  it('is limited by the byte size of its canonical JSON', async () => {
    const { machine, schemaId } = await aMachineWithSchema({});
    const create = (content: JsonValue) =>
      createServices(machine).configs.create('p1', { key: 'app', schemaId, content }, aContext('admin'));
    expect(await codeOf(create('é'.repeat(512)))).toBe('payload-too-large');
    expect(await codeOf(create('é'.repeat(511)))).toBe('done');
  });

  it('is returned exactly as stored, even with unusual field names', async () => {
    const { machine, schemaId } = await aMachineWithSchema({});
    const content = JSON.parse(
      '{"b":1,"__proto__":{"x":-0.5e-3},"2":null,"1":["\\u0000é\\"",1e21],"toString":{}}',
    ) as JsonValue;
    const { configs: service } = createServices(machine);
    const created = await service.create('p1', { key: 'app', schemaId, content }, aContext('admin'));
    const stored = machine.state.of(configs).get('p1', 'app')?.content;
    expect(stored).toBe(canonicalText(content));
    for (const response of [created, service.get('p1', 'app', aContext('admin'))])
      expect(JSON.stringify(response.content)).toBe(stored);
  });

  it('is validated first, while the precondition is checked and recorded in apply', async () => {
    const { machine, schemaId } = await aMachineWithSchema();
    const { configs: service } = createServices(machine);
    await service.create('p1', { key: 'app', schemaId, content: 1 }, aContext('admin'));
    const update = (content: JsonValue, expectedVersion?: number) =>
      codeOf(service.update('p1', 'app', { content, expectedVersion }, {}, aContext('editor')));
    expect(await update('wrong', 7)).toBe('content-invalid');
    expect(await update(2, 7)).toBe('version-conflict');
    expect(await update('wrong', 1)).toBe('content-invalid');
    expect(await update(2)).toBe('version-required');
    expect(await update(2, 1)).toBe('done');
  });
});
