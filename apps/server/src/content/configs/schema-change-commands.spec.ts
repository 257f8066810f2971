import {
  addConfig,
  addSchema,
  aConfigMachine,
  noPrecondition,
  root,
} from '../../../../../test/support/content/config-machine';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { schemas, schemaVersions } from '../schemas/schemas.table';
import { deleteConfig } from './commands/delete-config.command';
import { deleteSchema } from './commands/delete-schema.command';
import { type UpdateSchema, updateSchema } from './commands/update-schema.command';

/** `top` references `middle` and `side`, and `middle` references `base`. Config `app` uses `top`. */
function aMachineWithSchemas(): MachineWithLog {
  const machine = aConfigMachine();
  addSchema(machine, 'base');
  addSchema(machine, 'side');
  addSchema(machine, 'middle', { references: ['base'] });
  addSchema(machine, 'top', { references: ['middle', 'side'] });
  addSchema(machine, 'alone');
  addConfig(machine, 'p1', 'app', 'top');
  return machine;
}

const change = (machine: MachineWithLog, schemaId: string, overrides: Partial<UpdateSchema> = {}): UpdateSchema => ({
  schemaId,
  content: '{"title":"new"}',
  draft: '2020-12',
  schemaUri: `https://example.com/${schemaId}`,
  references: [],
  closure: [],
  checkedIndex: machine.index,
  ...noPrecondition,
  ...overrides,
});

describe('updateSchema', () => {
  it('creates a new version, stores it in the history and emits an event', () => {
    const machine = aMachineWithSchemas();
    const { outcome, changes, events } = machine.append(updateSchema, change(machine, 'base'), root);
    expect(outcome).toMatchObject({ status: 'applied', result: { version: 2, name: 'base' } });
    expect(changes.find(({ table }) => table === schemaVersions)?.after).toMatchObject({
      version: 2,
      content: '{"title":"new"}',
    });
    expect(events).toMatchObject([{ type: 'schema.updated', payload: { schema: { version: 2 } } }]);
  });

  it('changes the name and description only if they are provided', () => {
    const machine = aMachineWithSchemas();
    expect(machine.run(updateSchema, change(machine, 'base', { description: 'd' }), root)).toMatchObject({
      name: 'base',
    });
    expect(machine.run(updateSchema, change(machine, 'base', { name: 'n' }), root)).toMatchObject({ description: 'd' });
    expect(machine.run(updateSchema, change(machine, 'base', { description: null }), root)).toMatchObject({
      name: 'n',
      description: null,
    });
  });

  it.each([
    ['a duplicate name', { name: 'top' }, 'name-taken'],
    ['a duplicate $id', { schemaUri: 'https://example.com/top' }, 'schema-id-taken'],
    ['changing the $id of a referenced schema', { schemaUri: 'https://example.com/other' }, 'schema-in-use'],
    ['removing the $id of a referenced schema', { schemaUri: null }, 'schema-in-use'],
    ['a stale expectedVersion', { expectedVersion: 2 }, 'version-conflict'],
    ['a reference that changed after validation', { closure: [{ schemaId: 'alone', version: 2 }] }, 'schema-changed'],
    ['a missing schema', { schemaId: 'none' }, 'schema-not-found'],
  ])('rejects %s', (_name, overrides, code) => {
    const machine = aMachineWithSchemas();
    expect(machine.expectRejection(updateSchema, change(machine, 'base', overrides), root)).toBe(code);
  });

  it('allows changing the $id of an unreferenced schema', () => {
    const machine = aMachineWithSchemas();
    machine.run(updateSchema, change(machine, 'alone', { schemaUri: null }), root);
    expect(machine.state.of(schemas).find('schemaUri', 'https://example.com/alone')).toBeUndefined();
  });

  describe('revalidation', () => {
    it.each([
      ['a config is created for a dependent schema', (m: MachineWithLog) => addConfig(m, 'p1', 'new', 'middle')],
      [
        'a dependent schema changes',
        (m: MachineWithLog) => m.run(updateSchema, change(m, 'middle', { references: ['base'] }), root),
      ],
      ['a new schema references it', (m: MachineWithLog) => addSchema(m, 'new', { references: ['base'] })],
      // `app` could be valid through either the old `base` or the old `side`, and break if both change concurrently.
      [
        'another schema used by the same configs changes',
        (m: MachineWithLog) => m.run(updateSchema, change(m, 'side'), root),
      ],
    ])('is required when %s', (_name, interfere) => {
      const machine = aMachineWithSchemas();
      const stale = change(machine, 'base');
      interfere(machine);
      expect(machine.expectRejection(updateSchema, stale, root)).toBe('schema-changed');
      expect(machine.run(updateSchema, change(machine, 'base'), root)).toMatchObject({ version: 2 });
    });

    it('is not required after unrelated changes', () => {
      const machine = aMachineWithSchemas();
      const prepared = change(machine, 'base');
      addConfig(machine, 'p1', 'other', 'alone');
      machine.run(updateSchema, change(machine, 'alone'), root);
      machine.run(deleteConfig, { projectId: 'p1', key: 'app', ...noPrecondition }, root);
      expect(machine.run(updateSchema, prepared, root)).toMatchObject({ version: 2 });
    });
  });
});

describe('deleteSchema', () => {
  const tryDelete = (machine: MachineWithLog, schemaId: string, overrides: object = {}) =>
    machine.attempt(deleteSchema, { schemaId, ...noPrecondition, ...overrides }, root);

  it('is rejected while configs use the schema, and names them', () => {
    expect(tryDelete(aMachineWithSchemas(), 'top')).toMatchObject({
      code: 'schema-in-use',
      detail: { detail: 'Configs use it: app in p1.' },
    });
  });

  it('is rejected while other schemas reference it, and names them', () => {
    expect(tryDelete(aMachineWithSchemas(), 'base')).toMatchObject({
      code: 'schema-in-use',
      detail: { detail: 'Other schemas refer to it: "middle" (middle).' },
    });
  });

  it('releases the name, $id and references', () => {
    const machine = aMachineWithSchemas();
    machine.run(deleteConfig, { projectId: 'p1', key: 'app', ...noPrecondition }, root);
    for (const schemaId of ['top', 'middle', 'base']) machine.run(deleteSchema, { schemaId, ...noPrecondition }, root);
    expect(machine.state.of(schemas).find('name', 'top')).toBeUndefined();
    addSchema(machine, 'top');
  });

  it('enforces preconditions and requires a system administrator', () => {
    const machine = aMachineWithSchemas();
    expect(tryDelete(machine, 'alone', { expectedVersion: 2 })).toMatchObject({ code: 'version-conflict' });
    expect(tryDelete(machine, 'none')).toMatchObject({ code: 'schema-not-found' });
    const payload = { schemaId: 'alone', ...noPrecondition };
    expect(machine.expectRejection(deleteSchema, payload, { actor: 'admin' })).toBe('forbidden');
  });
});
