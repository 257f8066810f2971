import {
  addConfig,
  addSchema,
  aConfigMachine,
  noPrecondition,
  root,
} from '../../../../../test/support/content/config-machine';
import { deletions } from '../../storage/consensus/deletions/deletions.table';
import { createEnvironment } from '../../changes/environments/commands/create-environment.command';
import { removeSchema } from '../schemas/commands/remove-schema.command';
import { type RestoreSchema, restoreSchema } from '../schemas/commands/restore-schema.command';
import { closureOf, versionOf } from '../schemas/schema.rules';
import { schemaReferences, schemas } from '../schemas/schemas.table';
import { deleteSchema } from './commands/delete-schema.command';
import { hardDeleteSchema } from './commands/hard-delete-schema.command';
import { updateSchema } from './commands/update-schema.command';

type Machine = ReturnType<typeof aConfigMachine>;

/** Creates the schemas `bulb` and `lamp`, where `lamp` references `bulb`. */
function aMachineWithSchemas(): Machine {
  const machine = aConfigMachine();
  addSchema(machine, 'bulb');
  addSchema(machine, 'lamp', { references: ['bulb'] });
  return machine;
}

const target = (schemaId: string) => ({ schemaId, ...noPrecondition });
const uriOf = (schemaId: string): string => `https://example.com/${schemaId}`;
/** Builds the restore payload that the service would build from the current state. */
const restorePayload = ({ state }: Machine, schemaId: string, references: readonly string[] = []): RestoreSchema => ({
  schemaId,
  version: state.withDeleted(schemas).get(schemaId)?.version ?? 1,
  schemaUri: uriOf(schemaId),
  references,
  closure: references.flatMap((id) => closureOf(state, id).map(versionOf)),
});

describe('a deleted schema', () => {
  it('is hidden immediately and restored with its version and references', () => {
    const machine = aMachineWithSchemas();
    const change = {
      content: '{"a":1}',
      draft: '2020-12',
      schemaUri: uriOf('lamp'),
      references: ['bulb'],
      closure: [],
    };
    machine.run(updateSchema, { ...target('lamp'), ...change, checkedIndex: machine.index }, root);
    const before = machine.state.of(schemas).get('lamp');
    const { events } = machine.append(deleteSchema, target('lamp'), root);
    expect(events).toMatchObject([{ type: 'schema.deleted', payload: { schemaId: 'lamp' } }]);
    const { state } = machine;
    expect(state.of(schemas).get('lamp')).toBeUndefined();
    expect(Array.from(state.of(schemas).all(), ({ id }) => id)).toEqual(['bulb']);
    expect([...state.of(schemaReferences).all()]).toEqual([]);
    const { modIndex, updatedAt } = machine.run(restoreSchema, restorePayload(machine, 'lamp', ['bulb']), root);
    expect(state.of(schemas).get('lamp')).toEqual({ ...before, modIndex, updatedAt });
    expect(Array.from(state.of(schemaReferences).all(), ({ referredId }) => referredId)).toEqual(['bulb']);
    expect([...state.of(deletions).all()]).toEqual([]);
  });

  it('releases its name and $id, and reports a conflict on restore if they were reused', () => {
    const machine = aMachineWithSchemas();
    machine.run(deleteSchema, target('lamp'), root);
    addSchema(machine, 'other');
    const other = { content: '1', draft: '2020-12', references: [], closure: [], checkedIndex: machine.index };
    machine.run(updateSchema, { ...target('other'), ...other, name: 'lamp', schemaUri: null }, root);
    const tryRestore = (payload: RestoreSchema) => machine.attempt(restoreSchema, payload, root);
    expect(tryRestore(restorePayload(machine, 'lamp'))).toMatchObject({
      code: 'name-taken',
      detail: { detail: expect.stringContaining('give "name"') },
    });
    const takeUriUpdate = { ...target('other'), ...other, schemaUri: uriOf('lamp'), checkedIndex: machine.index };
    machine.run(updateSchema, takeUriUpdate, root);
    expect(tryRestore({ ...restorePayload(machine, 'lamp'), name: 'old' })).toMatchObject({
      code: 'schema-id-taken',
      detail: { detail: expect.stringContaining('"lamp" (other) now: change or delete') },
    });
    machine.run(deleteSchema, target('other'), root);
    expect(machine.run(restoreSchema, restorePayload(machine, 'lamp'), root).name).toBe('lamp');
    expect(machine.expectRejection(restoreSchema, restorePayload(machine, 'lamp'), root)).toBe('schema-not-found');
  });

  it('gets a placeholder name that is too long for any user to choose', () => {
    const machine = aMachineWithSchemas();
    machine.run(deleteSchema, target('lamp'), root);
    const [name] = Array.from(machine.state.withDeleted(schemas).all(), (row) => row.name).filter(
      (candidate) => candidate !== 'bulb',
    );
    expect(name?.length).toBeGreaterThan(200);
  });

  it('can be restored only after the schemas it references, at the validated versions', () => {
    const machine = aMachineWithSchemas();
    expect(machine.expectRejection(deleteSchema, target('bulb'), root)).toBe('schema-in-use');
    const restoreLamp = () => restorePayload(machine, 'lamp', ['bulb']);
    const stale = restoreLamp();
    machine.run(deleteSchema, target('lamp'), root);
    machine.run(deleteSchema, target('bulb'), root);
    expect(machine.expectRejection(restoreSchema, stale, root)).toBe('schema-changed');
    machine.run(restoreSchema, restorePayload(machine, 'bulb'), root);
    const change = { content: '1', draft: '2020-12', schemaUri: uriOf('bulb'), references: [], closure: [] };
    machine.run(updateSchema, { ...target('bulb'), ...change, checkedIndex: machine.index }, root);
    expect(machine.expectRejection(restoreSchema, stale, root)).toBe('schema-changed');
    machine.run(restoreSchema, restoreLamp(), root);
    expect(machine.expectRejection(deleteSchema, target('bulb'), root)).toBe('schema-in-use');
  });

  it('is purged after a day, but not before the schemas that reference it', () => {
    const machine = aMachineWithSchemas();
    machine.run(deleteSchema, target('lamp'), root);
    machine.run(deleteSchema, target('bulb'), root);
    expect(machine.expectRejection(removeSchema, { schemaId: 'lamp' })).toBe('schema-not-found');
    const afterRestoreWindow = { at: Date.UTC(2026, 0, 3) };
    expect(
      machine.expectRejection(restoreSchema, restorePayload(machine, 'bulb'), { ...root, ...afterRestoreWindow }),
    ).toBe('schema-not-found');
    expect(machine.expectRejection(removeSchema, { schemaId: 'bulb' })).toBe('schema-in-use');
    for (const schemaId of ['lamp', 'bulb']) machine.run(removeSchema, { schemaId });
    const names = [schemas.name, schemaReferences.name, deletions.name];
    expect(names.flatMap((name) => [...machine.state.table(name).rows()])).toEqual([]);
  });

  it('protects its references from a hard delete that was in flight during a cluster upgrade', () => {
    const machine = aMachineWithSchemas();
    machine.run(deleteSchema, target('lamp'), root);
    expect(machine.expectRejection(hardDeleteSchema, target('bulb'), root)).toBe('schema-in-use');
  });
});

it('names the configs and projects that prevent deleting a schema', () => {
  const machine = aMachineWithSchemas();
  const key = { apiKeyHash: 'key', apiKeyHint: 'hint' };
  machine.run(
    createEnvironment,
    { projectId: 'p1', environmentId: 'e1', name: 'live', description: null, ...key },
    root,
  );
  for (const projectId of ['p1', 'e1']) addConfig(machine, projectId, 'smtp', 'bulb');
  expect(machine.attempt(deleteSchema, target('bulb'), root)).toMatchObject({
    code: 'schema-in-use',
    detail: { detail: 'Configs use it: smtp in p1/live, smtp in p1.' },
  });
});
