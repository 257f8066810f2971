import { addSchema, aConfigMachine, root } from '../../../../../test/support/content/config-machine';
import { createSchema } from './commands/create-schema.command';
import { bundleOf, SchemaCatalogue } from './schema-bundle';
import { closureOf, dependentsOf, referencesOf, summaryOf, requireSchema } from './schema.rules';
import { schemaReferences, schemaVersions } from './schemas.table';
import { updateSchema } from '../configs/commands/update-schema.command';

const aSchema = (overrides: object = {}) => ({
  schemaId: 'a',
  name: 'a',
  description: null,
  content: '{}',
  draft: '2020-12',
  schemaUri: null,
  references: [],
  closure: [],
  ...overrides,
});
const ids = (rows: readonly { readonly id: string }[]) => rows.map(({ id }) => id).sort();

/** Creates a cycle: b and c reference a, d references b and c, and a references d. */
function aCycle() {
  const machine = aConfigMachine();
  addSchema(machine, 'a');
  addSchema(machine, 'b', { references: ['a'] });
  addSchema(machine, 'c', { references: ['a'] });
  addSchema(machine, 'd', { references: ['b', 'c'] });
  const change = { schemaId: 'a', draft: '2020-12', schemaUri: 'https://example.com/a', content: '{"$ref":"d"}' };
  const validation = { references: ['d'], closure: [], checkedIndex: machine.index };
  machine.run(updateSchema, { ...change, ...validation, expectedVersion: 1, ifMatch: null }, root);
  return machine;
}

describe('createSchema', () => {
  it('stores version 1 and adds it to the history', () => {
    const machine = aConfigMachine();
    const { changes, outcome, events } = machine.append(createSchema, aSchema(), root);
    expect(outcome).toMatchObject({ status: 'applied', result: { id: 'a', version: 1, references: [] } });
    expect(outcome).not.toHaveProperty('result.content');
    expect(changes.find(({ table }) => table === schemaVersions)?.after).toMatchObject({ version: 1, content: '{}' });
    expect(events.map(({ type }) => type)).toEqual(['schema.created']);
  });

  it.each([
    ['a duplicate name', { schemaId: 'b' }, 'name-taken'],
    ['a duplicate $id', { schemaId: 'b', name: 'b', schemaUri: 'https://example.com/x' }, 'schema-id-taken'],
    [
      'a reference that changed after validation',
      { schemaId: 'b', name: 'b', closure: [{ schemaId: 'x', version: 2 }] },
      'schema-changed',
    ],
    [
      'a reference to a deleted schema',
      { schemaId: 'b', name: 'b', closure: [{ schemaId: 'y', version: 1 }] },
      'schema-changed',
    ],
  ])('rejects %s', (_name, overrides, code) => {
    const machine = aConfigMachine();
    addSchema(machine, 'x');
    machine.run(createSchema, aSchema(), root);
    expect(machine.expectRejection(createSchema, aSchema(overrides), root)).toBe(code);
  });

  it('requires a system administrator for a schema without a project', () => {
    const machine = aConfigMachine();
    expect(machine.expectRejection(createSchema, aSchema(), { actor: 'admin' })).toBe('forbidden');
    expect(machine.expectRejection(createSchema, aSchema(), { actor: 'nobody' })).toBe('unauthenticated');
  });

  it('stores no outcome for a proposal that needs revalidation', () => {
    const machine = aConfigMachine();
    const stale = aSchema({ closure: [{ schemaId: 'x', version: 1 }] });
    const { changes } = machine.append(createSchema, stale, { ...root, id: 'the same command' });
    expect(changes).toEqual([]);
    addSchema(machine, 'x');
    expect(machine.run(createSchema, stale, { ...root, id: 'the same command' })).toMatchObject({ version: 1 });
  });
});

describe('schema references', () => {
  it('are followed in both directions, including through cycles', () => {
    const { state } = aCycle();
    expect(ids(referencesOf(state, 'd'))).toEqual(['a', 'b', 'c', 'd']);
    expect(ids(dependentsOf(state, 'd'))).toEqual(['a', 'b', 'c', 'd']);
    expect(closureOf(state, 'b').map(({ id }) => id)[0]).toBe('b');
    expect(ids(closureOf(state, 'b'))).toEqual(['a', 'b', 'c', 'd']);
  });

  it('include the root schema in its bundle only if it is part of a cycle', () => {
    const { state } = aCycle();
    expect(
      bundleOf(state, 'a')
        .references.map(({ key }) => key)
        .sort(),
    ).toEqual(['a@2', 'b@1', 'c@1', 'd@1']);
    const plain = aConfigMachine();
    addSchema(plain, 'a');
    addSchema(plain, 'b', { references: ['a'] });
    expect(bundleOf(plain.state, 'b').references.map(({ key }) => key)).toEqual(['a@1']);
  });

  it('are reported with their current versions', () => {
    const { state } = aCycle();
    expect(summaryOf(state, requireSchema(state, 'b')).references).toEqual([{ schemaId: 'a', version: 2 }]);
  });

  it('are replaced by an update', () => {
    const machine = aCycle();
    const change = { schemaId: 'd', draft: '2020-12', schemaUri: 'https://example.com/d', content: '{}' };
    const validation = { references: ['c'], closure: [], checkedIndex: machine.index };
    machine.run(updateSchema, { ...change, ...validation, expectedVersion: 1, ifMatch: null }, root);
    const rows = [...machine.state.of(schemaReferences).list('bySchema', ['d'])];
    expect(rows.map(({ referredId }) => referredId)).toEqual(['c']);
  });
});

describe('SchemaCatalogue', () => {
  it('keeps returning the version from the first lookup after the schema changes', () => {
    const machine = aConfigMachine();
    addSchema(machine, 'a');
    const catalogue = new SchemaCatalogue(machine.state);
    const source = catalogue.get('https://example.com/a');
    const change = { schemaId: 'a', draft: '2020-12', schemaUri: 'https://example.com/a', content: '[]' };
    const validation = { references: [], closure: [], checkedIndex: machine.index };
    machine.run(updateSchema, { ...change, ...validation, expectedVersion: 1, ifMatch: null }, root);
    expect(catalogue.get('https://example.com/a')).toBe(source);
    expect(catalogue.versionsOf(source ? [source] : [])).toEqual([{ schemaId: 'a', version: 1 }]);
  });
});
