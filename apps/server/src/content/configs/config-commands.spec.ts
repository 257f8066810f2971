import {
  addConfig,
  addSchema,
  aConfigMachine,
  noPrecondition,
  root,
} from '../../../../../test/support/content/config-machine';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { deleteProject } from '../../access/projects/commands/delete-project.command';
import type { SchemaVersionRef } from '../schemas/schema.rules';
import { createConfig } from './commands/create-config.command';
import { deleteConfig } from './commands/delete-config.command';
import { rollbackConfig } from './commands/rollback-config.command';
import { type UpdateConfig, updateConfig } from './commands/update-config.command';
import { updateSchema } from './commands/update-schema.command';
import { configRevisions, configs, configTombstones } from './tables/configs.table';

const s1: readonly SchemaVersionRef[] = [{ schemaId: 's1', version: 1 }];
const target = { projectId: 'p1', key: 'app' };
const validated = { content: '2', schemaId: 's1', closure: s1 };
const update = (overrides: Partial<UpdateConfig> = {}): UpdateConfig => ({
  ...target,
  ...validated,
  namesSchema: false,
  ...noPrecondition,
  ...overrides,
});
const rollback = (overrides: object = {}) => ({
  ...target,
  ...validated,
  targetVersion: 1,
  ...noPrecondition,
  ...overrides,
});

/** Creates schemas s1 and s2, and version 1 of config `app` in project p1. */
function aMachineWithConfig(): MachineWithLog {
  const machine = aConfigMachine();
  addSchema(machine, 's1');
  addSchema(machine, 's2');
  addConfig(machine, 'p1', 'app', 's1');
  return machine;
}

function changeSchema(machine: MachineWithLog, schemaId: string): void {
  const change = { schemaId, draft: '2020-12', schemaUri: `https://example.com/${schemaId}`, content: '{}' };
  const validation = { references: [], closure: [], checkedIndex: machine.index };
  machine.run(updateSchema, { ...change, ...validation, ...noPrecondition }, root);
}

const current = (machine: MachineWithLog) => machine.state.of(configs).get('p1', 'app');
const revisionIn = ({ changes }: ReturnType<MachineWithLog['append']>) =>
  changes.find(({ table }) => table === configRevisions)?.after;

describe('createConfig', () => {
  it('stores version 1 with its revision and schema version, and emits an event', () => {
    const machine = aConfigMachine();
    addSchema(machine, 's1');
    const applied = machine.append(createConfig, { ...target, ...validated }, { actor: 'admin' });
    expect(applied.outcome).toMatchObject({ status: 'applied', result: { ...target, version: 1, schemaVersion: 1 } });
    expect(applied.outcome).not.toHaveProperty('result.content');
    expect(revisionIn(applied)).toMatchObject({ version: 1, operation: 'create', content: '2', createdBy: 'admin' });
    expect(applied.events).toMatchObject([{ type: 'config.created', payload: { config: { content: '2' } } }]);
  });

  it.each([
    ['an existing key', {}, 'admin', 'key-taken'],
    [
      'a schema that changed after validation',
      { key: 'new', closure: [{ schemaId: 's1', version: 2 }] },
      'admin',
      'schema-changed',
    ],
    [
      'a deleted schema',
      { key: 'new', schemaId: 's', closure: [{ schemaId: 's', version: 1 }] },
      'admin',
      'schema-changed',
    ],
    ['an editor', { key: 'new' }, 'editor', 'forbidden'],
    ['a project where the actor has no role', { projectId: 'p2' }, 'admin', 'project-not-found'],
    ['a project that does not exist', { projectId: 'p3' }, 'root', 'project-not-found'],
  ])('rejects %s', (_name, overrides, actor, code) => {
    const machine = aMachineWithConfig();
    expect(machine.expectRejection(createConfig, { ...target, ...validated, ...overrides }, { actor })).toBe(code);
  });

  it('continues numbering after the deleted version', () => {
    const machine = aMachineWithConfig();
    expect(machine.run(deleteConfig, { ...target, ...noPrecondition }, root)).toEqual({ version: 2 });
    expect(machine.state.of(configTombstones).get('p1', 'app')).toMatchObject({ lastVersion: 2 });
    expect(addConfig(machine, 'p1', 'app', 's2').version).toBe(3);
    expect(machine.state.of(configTombstones).size).toBe(0);
  });
});

describe('updateConfig', () => {
  it('increments the version and rechecks the schema version', () => {
    const machine = aMachineWithConfig();
    changeSchema(machine, 's1');
    expect(current(machine)?.schemaVersion).toBe(1);
    expect(machine.expectRejection(updateConfig, update(), { actor: 'editor' })).toBe('schema-changed');
    const revalidated = update({ closure: [{ schemaId: 's1', version: 2 }] });
    expect(machine.run(updateConfig, revalidated, { actor: 'editor' })).toMatchObject({ version: 2, schemaVersion: 2 });
    expect(current(machine)).toMatchObject({ content: '2', createdBy: 'root', updatedBy: 'editor' });
  });

  it('enforces both expectedVersion and If-Match', () => {
    const machine = aMachineWithConfig();
    const { modIndex = 0 } = current(machine) ?? {};
    const tryUpdate = (overrides: object) => machine.attempt(updateConfig, update(overrides), root);
    expect(tryUpdate({ expectedVersion: 2 })).toMatchObject({
      code: 'version-conflict',
      detail: { currentVersion: 1 },
    });
    expect(tryUpdate({ expectedVersion: 2 })).not.toHaveProperty('detail.failedPrecondition');
    expect(tryUpdate({ expectedVersion: 1, ifMatch: modIndex - 1 })).toMatchObject({
      code: 'version-conflict',
      detail: { currentVersion: 1, failedPrecondition: 'if-match' },
    });
    expect(tryUpdate({ expectedVersion: 1, ifMatch: modIndex })).toMatchObject({ status: 'applied' });
  });

  it('allows only a project admin to change the schema', () => {
    const machine = aMachineWithConfig();
    const move = update({ schemaId: 's2', closure: [{ schemaId: 's2', version: 1 }], namesSchema: true });
    expect(machine.expectRejection(updateConfig, move, { actor: 'editor' })).toBe('forbidden');
    expect(machine.run(updateConfig, update({ namesSchema: true }), { actor: 'editor' })).toMatchObject({ version: 2 });
    expect(machine.run(updateConfig, move, { actor: 'admin' })).toMatchObject({ schemaId: 's2', version: 3 });
  });

  it('requires revalidation if the config was moved to another schema', () => {
    const machine = aMachineWithConfig();
    const stale = update();
    const move = update({ schemaId: 's2', closure: [{ schemaId: 's2', version: 1 }], namesSchema: true });
    machine.run(updateConfig, move, root);
    expect(machine.expectRejection(updateConfig, stale, { actor: 'editor' })).toBe('schema-changed');
  });

  it('rejects viewers and missing configs', () => {
    const machine = aMachineWithConfig();
    expect(machine.expectRejection(updateConfig, update(), { actor: 'viewer' })).toBe('forbidden');
    expect(machine.expectRejection(updateConfig, update({ key: 'none' }), { actor: 'editor' })).toBe(
      'config-not-found',
    );
  });
});

describe('rollbackConfig', () => {
  it('creates a new version that records the target version', () => {
    const machine = aMachineWithConfig();
    machine.run(updateConfig, update(), root);
    const applied = machine.append(rollbackConfig, rollback({ content: '1' }), { actor: 'admin' });
    expect(applied.outcome).toMatchObject({ status: 'applied', result: { version: 3 } });
    expect(revisionIn(applied)).toMatchObject({ version: 3, operation: 'rollback', targetVersion: 1, content: '1' });
    expect(applied.events).toMatchObject([{ type: 'config.rolled-back', payload: { targetVersion: 1 } }]);
  });

  it.each([
    ['an editor', {}, 'editor', 'forbidden'],
    ['a nonexistent version', { targetVersion: 2 }, 'admin', 'revision-not-found'],
    ["a schema other than the config's current one", { schemaId: 's2' }, 'admin', 'schema-changed'],
    [
      'a schema that changed after validation',
      { closure: [{ schemaId: 's1', version: 3 }] },
      'admin',
      'schema-changed',
    ],
    ['a stale expectedVersion', { expectedVersion: 7 }, 'admin', 'version-conflict'],
    ['a missing config', { key: 'none' }, 'admin', 'config-not-found'],
  ])('rejects %s', (_name, overrides, actor, code) => {
    expect(aMachineWithConfig().expectRejection(rollbackConfig, rollback(overrides), { actor })).toBe(code);
  });
});

describe('deleteConfig', () => {
  it('writes a revision without content', () => {
    const applied = aMachineWithConfig().append(deleteConfig, { ...target, ...noPrecondition }, { actor: 'admin' });
    expect(revisionIn(applied)).toMatchObject({ version: 2, operation: 'delete', content: null, schemaId: 's1' });
    expect(applied.events).toMatchObject([{ type: 'config.deleted', payload: { version: 2, config: { version: 1 } } }]);
  });

  it('enforces preconditions and requires a project admin', () => {
    const machine = aMachineWithConfig();
    const rejectionCode = (overrides: object, actor = 'admin') =>
      machine.expectRejection(deleteConfig, { ...target, ...noPrecondition, ...overrides }, { actor });
    expect(rejectionCode({ expectedVersion: 2 })).toBe('version-conflict');
    expect(rejectionCode({ ifMatch: -1 })).toBe('version-conflict');
    expect(rejectionCode({}, 'editor')).toBe('forbidden');
    expect(rejectionCode({ key: 'none' })).toBe('config-not-found');
  });

  it('removes configs and tombstones when the project is deleted', () => {
    const machine = aMachineWithConfig();
    addConfig(machine, 'p1', 'gone', 's1');
    machine.run(deleteConfig, { ...target, key: 'gone', ...noPrecondition }, root);
    machine.run(deleteProject, { projectId: 'p1', ifMatch: null }, root);
    expect([machine.state.of(configs).size, machine.state.of(configTombstones).size]).toEqual([0, 0]);
  });
});
