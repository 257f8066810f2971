import { anyJsonSchemaId } from '@config-guardian/values';
import { aDelegationMachine, aManageToken } from '../../../../../test/support/access/delegation-machine';
import { formatOutcome } from '../../../../../test/support/changes/change-request-machine';
import { addConfig, addSchema, noPrecondition, root } from '../../../../../test/support/content/config-machine';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { deleteProject } from '../../access/projects/commands/delete-project.command';
import { delegationOf, mayCopyProject } from '../../access/projects/delegation.rules';
import { abilitiesOf } from '../../access/projects/project-abilities';
import { tokenDirectory } from '../../access/tokens/token.rules';
import { openChangeRequest } from '../../changes/change-requests/commands/open-change-request.command';
import { applyChangeset } from '../../changes/changesets/commands/apply-changeset.command';
import { describeUndo } from '../../changes/undo/undo.rules';
import { createConfig } from '../configs/commands/create-config.command';
import { deleteConfig } from '../configs/commands/delete-config.command';
import { deleteSchema } from '../configs/commands/delete-schema.command';
import { rollbackConfig } from '../configs/commands/rollback-config.command';
import { updateConfig } from '../configs/commands/update-config.command';
import { createSchema } from '../schemas/commands/create-schema.command';
import { schemas } from '../schemas/schemas.table';
import { changeRequests } from '../pending-changes/change-request.table';
import { setDelegation } from './commands/set-delegation.command';

const projectId = 'production';
const [admin, editor] = [{ actor: 'admin' }, { actor: 'editor' }];
const config = (schemaId: string, key = 'new') => ({ projectId, key, schemaId, closure: [], content: '1' });
const creation = (schemaId: string) => ({ operation: 'create', ...config(schemaId), expectedVersion: null }) as const;

let machine: MachineWithLog;

function addOwnedSchema(schemaId: string, ownerId: string, references: readonly string[] = []): void {
  const content = { content: '{}', draft: '2020-12', schemaUri: null, references, closure: [] };
  machine.run(createSchema, { schemaId, name: schemaId, description: null, ...content, projectId: ownerId }, root);
}

const delegate = (id = projectId) => machine.run(setDelegation, { projectId: id, editorsCreateConfigs: true }, admin);

function openRequest(schemaId: string, caller: { readonly actor: string }) {
  const details = { requestId: 'r', title: 'New', note: null, publishAt: null, until: null, timeZone: null };
  const request = { ...details, authors: [], source: null, items: [creation(schemaId)] };
  return machine.attempt(openChangeRequest, request, caller);
}

beforeEach(() => {
  machine = aDelegationMachine();
  addSchema(machine, 'shared');
  addOwnedSchema('own', 'p1');
  addOwnedSchema('foreign', 'p2');
  addOwnedSchema('refers-to-foreign', 'p1', ['foreign']);
});

describe.each<[string, (schemaId: string) => string]>([
  ['directly', (schemaId) => formatOutcome(machine.attempt(createConfig, config(schemaId), editor))],
  [
    'in a changeset',
    (schemaId) => {
      const changeset = { changesetId: 'c', title: 'New', note: null, reverts: null, items: [creation(schemaId)] };
      const outcome = machine.attempt(applyChangeset, changeset, editor);
      return outcome.status === 'applied' ? 'applied' : `${outcome.code}: ${JSON.stringify(outcome.detail)}`;
    },
  ],
  [
    'in a change request',
    (schemaId) => {
      const outcome = openRequest(schemaId, editor);
      return outcome.status === 'applied' ? 'applied' : `${outcome.code}: ${JSON.stringify(outcome.detail)}`;
    },
  ],
])('an editor who creates a config %s', (_way, create) => {
  it('is told about the setting, which an environment does not inherit', () => {
    delegate('p1');
    expect(create('own')).toMatch(/^forbidden: .*An admin can allow it for editors .* editorsCreateConfigs/);
  });

  it.each(['own', 'shared', anyJsonSchemaId])('can use the schema %s', (schemaId) => {
    delegate();
    expect(create(schemaId)).toBe('applied');
  });

  it("cannot use another project's schema, even through a reference or while that project is deleted", () => {
    delegate();
    const refusal = /^forbidden: .*foreign.* comes from another project/;
    expect(create('foreign')).toMatch(refusal);
    expect(create('refers-to-foreign')).toMatch(refusal);
    machine.run(deleteProject, { projectId: 'p2', ifMatch: null }, root);
    expect(create('foreign')).toMatch(refusal);
    expect(create('missing')).toMatch(/^schema-not-found/);
  });
});

describe('editorsCreateConfigs', () => {
  it('leaves the rejection of older nodes unchanged', () => {
    machine.state.clusterVersion = 7;
    expect(formatOutcome(machine.attempt(createConfig, config('own'), editor))).toBe(
      'forbidden: This needs the role admin in the project.',
    );
  });

  it('gives editors the ability to create configs and no other, and gives viewers none', () => {
    const abilities = (actorId: string) => abilitiesOf(machine.state, { actorId }, projectId);
    const [ofEditor, ofViewer] = [abilities('editor'), abilities('viewer')];
    delegate();
    expect([abilities('editor'), abilities('viewer')]).toEqual([[...ofEditor, 'config.create'], ofViewer]);
    expect(machine.expectRejection(createConfig, config('own'), { actor: 'viewer' })).toBe('forbidden');
  });

  it('keeps deleting, rolling back, switching schemas and undoing a creation with admins', () => {
    delegate();
    addConfig(machine, projectId, 'old', 'own');
    const old = { ...config('shared', 'old'), ...noPrecondition };
    expect(machine.expectRejection(deleteConfig, old, editor)).toBe('forbidden');
    expect(machine.expectRejection(rollbackConfig, { ...old, targetVersion: 1 }, editor)).toBe('forbidden');
    expect(machine.expectRejection(updateConfig, { ...old, namesSchema: true }, editor)).toBe('forbidden');
    const undoOf = (operation: 'create' | 'delete') => {
      const item = { projectId, key: 'old', operation, version: 1, previousVersion: null };
      return describeUndo(machine.state, { actorId: 'editor' }, [item], '2026-01-02T00:00:00.000Z');
    };
    expect(undoOf('create')).toBeNull();
    expect(undoOf('delete')).not.toBeNull();
  });

  it.each([
    ['own', 'editor'],
    ['foreign', 'admin'],
  ])('makes a creation with the schema %s need the role %s for approval', (schemaId, role) => {
    delegate();
    openRequest(schemaId, admin);
    expect(machine.state.of(changeRequests).get('r')?.role).toBe(role);
  });
});

describe('the built-in schema', () => {
  it('is created once, under a free name, and cannot be deleted', () => {
    addSchema(machine, 'any-json');
    expect(machine.state.of(schemas).get(anyJsonSchemaId)).toBeUndefined();
    delegate();
    delegate('p1');
    expect(machine.state.of(schemas).get(anyJsonSchemaId)).toMatchObject({ name: 'any-json~2', version: 1 });
    expect(machine.expectRejection(deleteSchema, { schemaId: anyJsonSchemaId, ...noPrecondition }, root)).toBe(
      'forbidden',
    );
  });
});

describe('adminsCopyProject', () => {
  const enable = { projectId: 'p1', adminsCopyProject: true };

  it('is changed only by a logged-in system administrator, and only in a base project', () => {
    expect(machine.expectRejection(setDelegation, enable, admin)).toBe('forbidden');
    expect(machine.expectRejection(setDelegation, enable, aManageToken(machine, 'root'))).toBe('forbidden');
    expect(machine.expectRejection(setDelegation, { ...enable, projectId }, root)).toBe('validation-failed');
    machine.run(setDelegation, enable, root);
    expect(machine.expectRejection(setDelegation, { ...enable, adminsCopyProject: false }, admin)).toBe('forbidden');
  });

  it('keeps its value when an admin omits it or sends it again', () => {
    machine.run(setDelegation, enable, root);
    delegate('p1');
    machine.run(setDelegation, enable, admin);
    expect(delegationOf(machine.state, 'p1')).toEqual({ adminsCopyProject: true, editorsCreateConfigs: true });
  });

  it("lets the project's admins and their manage tokens copy it", () => {
    const tokenOf = (userId: string, limit?: string) =>
      tokenDirectory.callerOf(machine.state, aManageToken(machine, userId, limit).token, 0);
    const callers = {
      root: { actorId: 'root' },
      admin: { actorId: 'admin' },
      editor: { actorId: 'editor' },
      "root's manage token": tokenOf('root'),
      "root's manage token for p2": tokenOf('root', 'p2'),
      "root's ordinary token": { actorId: 'root', token: { tokenId: 'plain', projectIds: null, role: null } },
      "admin's manage token": tokenOf('admin'),
    };
    const copiers = (): readonly string[] =>
      Object.entries(callers).flatMap(([name, caller]) => (mayCopyProject(machine.state, caller, 'p1') ? name : []));
    expect(copiers()).toEqual(['root', "root's manage token"]);
    machine.run(setDelegation, enable, root);
    expect(copiers()).toEqual(['root', 'admin', "root's manage token", "admin's manage token"]);
  });
});
