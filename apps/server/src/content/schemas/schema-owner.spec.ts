import { aConfigMachine, noPrecondition, root } from '../../../../../test/support/content/config-machine';
import { newestClusterVersion } from '../../common/release';
import { deleteSchema } from '../configs/commands/delete-schema.command';
import { type UpdateSchema, updateSchema } from '../configs/commands/update-schema.command';
import { createEnvironment } from '../../changes/environments/commands/create-environment.command';
import { deleteProject } from '../../access/projects/commands/delete-project.command';
import { restoreProject } from '../../access/projects/commands/restore-project.command';
import { grantRole } from '../../access/roles/commands/grant-role.command';
import { type CreateSchema, createSchema } from './commands/create-schema.command';
import { restoreSchema } from './commands/restore-schema.command';
import { ownerOf } from './schema-owner.rules';
import { schemas } from './schemas.table';

type Machine = ReturnType<typeof aConfigMachine>;

const asAdmin = { actor: 'admin' };
const validation = { content: '{}', draft: '2020-12', schemaUri: null, references: [], closure: [] };
const newSchema = (schemaId: string, overrides: Partial<CreateSchema> = {}): CreateSchema => ({
  schemaId,
  name: schemaId,
  description: null,
  ...validation,
  ...overrides,
});
const change = (machine: Machine, overrides: Partial<UpdateSchema> = {}): UpdateSchema => ({
  schemaId: 'oven',
  ...validation,
  checkedIndex: machine.index,
  ...noPrecondition,
  ...overrides,
});

/** Creates the environment `live` in p1, and the schema `oven`, owned by p1 and created by `admin`. */
function aMachineWithOven(): Machine {
  const machine = aConfigMachine();
  machine.state.clusterVersion = newestClusterVersion;
  const key = { apiKeyHash: 'key', apiKeyHint: 'hint' };
  const environment = { projectId: 'p1', environmentId: 'e1', name: 'live', description: null, ...key };
  machine.run(createEnvironment, environment, root);
  machine.run(createSchema, newSchema('oven', { projectId: 'p1' }), asAdmin);
  return machine;
}
const ownerIn = ({ state }: Machine): string | null => {
  const schema = state.withDeleted(schemas).get('oven');
  return schema ? ownerOf(state, schema) : null;
};
const tryCreate = (machine: Machine, overrides: Partial<CreateSchema>, actor = 'admin'): unknown => {
  const outcome = machine.attempt(createSchema, newSchema('other', overrides), { actor });
  return outcome.status === 'rejected' ? [outcome.code, outcome.detail.detail ?? outcome.detail.errors] : 'applied';
};

describe('a project-owned schema', () => {
  it("can be updated, deleted and restored by the project's admins", () => {
    const machine = aMachineWithOven();
    expect(machine.run(updateSchema, change(machine), asAdmin)).toMatchObject({ version: 2, projectId: 'p1' });
    machine.run(deleteSchema, { schemaId: 'oven', ...noPrecondition }, asAdmin);
    const restorePayload = { schemaId: 'oven', version: 2, schemaUri: null, references: [], closure: [] };
    expect(machine.expectRejection(restoreSchema, restorePayload, { actor: 'editor' })).toBe('forbidden');
    expect(machine.run(restoreSchema, restorePayload, asAdmin)).toMatchObject({ version: 2, projectId: 'p1' });
  });

  it('cannot be updated by other users', () => {
    const machine = aMachineWithOven();
    for (const actor of ['editor', 'viewer'])
      expect(machine.expectRejection(updateSchema, change(machine), { actor })).toBe('forbidden');
    machine.run(createSchema, newSchema('common'), root);
    expect(machine.expectRejection(updateSchema, change(machine, { schemaId: 'common' }), asAdmin)).toBe('forbidden');
  });

  it('records its project in the audit log', () => {
    const machine = aMachineWithOven();
    const { changes } = machine.append(updateSchema, change(machine), asAdmin);
    const record = changes.find(({ table }) => table.name === 'audit_records')?.after;
    expect(record).toMatchObject({ projectId: 'p1', subjectId: 'oven', summary: 'update schema oven' });
  });

  it('has no owner while its project is deleted', () => {
    const machine = aMachineWithOven();
    machine.run(deleteProject, { projectId: 'p1', ifMatch: null }, root);
    expect(ownerIn(machine)).toBeNull();
    expect(machine.expectRejection(updateSchema, change(machine), asAdmin)).toBe('forbidden');
    machine.run(restoreProject, { projectId: 'p1' }, root);
    expect(ownerIn(machine)).toBe('p1');
  });

  it('keeps a new owner that was assigned while its project was deleted', () => {
    const machine = aMachineWithOven();
    machine.run(deleteProject, { projectId: 'p1', ifMatch: null }, root);
    machine.run(updateSchema, change(machine, { projectId: 'p2' }), root);
    machine.run(restoreProject, { projectId: 'p1' }, root);
    expect(ownerIn(machine)).toBe('p2');
  });

  it('can be transferred by an admin of both projects', () => {
    const machine = aMachineWithOven();
    const transferTo = (projectId: string | null) => change(machine, { projectId });
    expect(machine.expectRejection(updateSchema, transferTo('p2'), asAdmin)).toBe('project-not-found');
    expect(machine.expectRejection(updateSchema, transferTo(null), asAdmin)).toBe('forbidden');
    machine.run(grantRole, { projectId: 'p2', userId: 'admin', role: 'admin' }, root);
    machine.run(updateSchema, transferTo('p2'), asAdmin);
    expect(ownerIn(machine)).toBe('p2');
    machine.run(updateSchema, transferTo(null), root);
    expect(ownerIn(machine)).toBeNull();
    expect(machine.state.of(schemas).get('oven')).not.toHaveProperty('projectId');
  });
});

describe('a new schema', () => {
  it('requires a project that the caller administers, and the error lists those projects', () => {
    const machine = aMachineWithOven();
    expect(tryCreate(machine, {})).toEqual([
      'forbidden',
      'This needs a system administrator, or "projectId" with a project that you administer: "p1" (p1).',
    ]);
    expect(tryCreate(machine, {}, 'editor')).toEqual(['forbidden', 'This needs a system administrator.']);
    expect(tryCreate(machine, { projectId: 'p1' }, 'editor')).toEqual([
      'forbidden',
      'This needs the role admin in the project.',
    ]);
    expect(tryCreate(machine, { projectId: 'p2' })).toMatchObject(['project-not-found']);
  });

  it('cannot be owned by an environment', () => {
    const machine = aMachineWithOven();
    const message = 'is the environment "live"; schemas belong to its project, "p1" (p1)';
    for (const actor of ['root', 'admin'])
      expect(tryCreate(machine, { projectId: 'e1' }, actor)).toEqual([
        'validation-failed',
        [{ pointer: '/projectId', message }],
      ]);
  });
});
