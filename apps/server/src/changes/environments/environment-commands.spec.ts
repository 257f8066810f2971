import { aMachineWithMembers, aProject, asRoot } from '../../../../../test/support/access/members';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { deleteProject } from '../../access/projects/commands/delete-project.command';
import { updateProject } from '../../access/projects/commands/update-project.command';
import { maxEnvironments, parseProjectName } from '../../access/projects/environment.rules';
import { apiKeys, environments, projects } from '../../access/projects/projects.table';
import { changeRole } from '../../access/roles/commands/change-role.command';
import { grantRole } from '../../access/roles/commands/grant-role.command';
import { revokeRole } from '../../access/roles/commands/revoke-role.command';
import { roles } from '../../access/roles/roles.table';
import { createEnvironment } from './commands/create-environment.command';
import { environmentsFeature } from './environments.feature';

const asAdam = { actor: 'adam' };
const environment = (environmentId: string, name = environmentId, projectId = 'shop') => ({
  projectId,
  environmentId,
  name,
  description: null,
  apiKeyHash: `key of ${environmentId}`,
  apiKeyHint: 'hint',
});

function aMachineWithEnvironment(): MachineWithLog {
  const machine = aMachineWithMembers(environmentsFeature);
  machine.run(createEnvironment, environment('live'), asAdam);
  return machine;
}

const rolesIn = (machine: MachineWithLog, projectId: string) =>
  Object.fromEntries(
    Array.from(machine.state.of(roles).list('byProject', [projectId]), (row) => [row.userId, row.role]),
  );

describe('an environment', () => {
  it('is a project with its own API key and the roles of its base project', () => {
    const machine = aMachineWithMembers(environmentsFeature);
    const { outcome, events } = machine.append(createEnvironment, environment('live'), asAdam);
    expect(outcome).toMatchObject({ status: 'applied', result: { id: 'live', createdBy: 'adam' } });
    expect(events).toMatchObject([{ type: 'project.created', payload: { project: { id: 'live' } } }]);
    const row = machine.state.of(projects).get('live');
    expect(row && parseProjectName(row)).toEqual({ name: 'live', parentId: 'shop', environment: 'live' });
    expect(machine.state.of(apiKeys).get('key of live')).toMatchObject({ projectId: 'live', expiresAt: null });
    expect(rolesIn(machine, 'live')).toEqual({ adam: 'admin', edith: 'editor', vic: 'viewer' });
  });

  it('requires a project admin and a unique name, and cannot be nested', () => {
    const machine = aMachineWithEnvironment();
    expect(machine.expectRejection(createEnvironment, environment('x'), { actor: 'edith' })).toBe('forbidden');
    expect(machine.expectRejection(createEnvironment, environment('x'), { actor: 'stan' })).toBe('project-not-found');
    expect(machine.expectRejection(createEnvironment, environment('x', 'live'), asAdam)).toBe('name-taken');
    expect(machine.expectRejection(createEnvironment, environment('x', 'x', 'live'), asAdam)).toBe(
      'nested-environment',
    );
    aProject(machine, 'bank');
    machine.run(createEnvironment, environment('other-live', 'live', 'bank'), asRoot);
  });

  it('cannot be created beyond the limit per project', () => {
    const machine = aMachineWithMembers(environmentsFeature);
    for (let n = 0; n < maxEnvironments; n++) machine.run(createEnvironment, environment(`e${n}`), asAdam);
    expect(machine.expectRejection(createEnvironment, environment('more'), asAdam)).toBe('too-many-environments');
  });

  it('can be renamed to a name that no sibling uses', () => {
    const machine = aMachineWithEnvironment();
    machine.run(createEnvironment, environment('test'), asAdam);
    const rename = (name: string) => ({ projectId: 'test', name, ifMatch: null });
    expect(machine.expectRejection(updateProject, rename('live'), asAdam)).toBe('name-taken');
    expect(parseProjectName(machine.run(updateProject, rename('stage two'), asAdam))).toMatchObject({
      name: 'stage two',
      parentId: 'shop',
    });
    expect(machine.state.of(environments).find('name', 'shop', 'stage two')).toMatchObject({ projectId: 'test' });
    machine.run(createEnvironment, environment('next', 'test'), asAdam);
  });

  it('inherits role revocations from its base project, but not grants or upgrades', () => {
    const machine = aMachineWithEnvironment();
    machine.run(grantRole, { projectId: 'shop', userId: 'stan', role: 'viewer' }, asAdam);
    machine.run(changeRole, { projectId: 'shop', userId: 'vic', role: 'admin', ifMatch: null }, asAdam);
    const { events } = machine.append(revokeRole, { projectId: 'shop', userId: 'edith', ifMatch: null }, asAdam);
    expect(rolesIn(machine, 'live')).toEqual({ adam: 'admin', vic: 'viewer' });
    expect(events.map(({ payload }) => payload)).toEqual([
      { projectId: 'shop', userId: 'edith' },
      { projectId: 'live', userId: 'edith' },
    ]);
    machine.run(revokeRole, { projectId: 'live', userId: 'vic', ifMatch: null }, asAdam);
    expect(rolesIn(machine, 'shop')).toEqual({ adam: 'admin', stan: 'viewer', vic: 'admin' });
  });

  it('can be deleted by an admin of the base project, and is deleted with that project', () => {
    const machine = aMachineWithEnvironment();
    const deletionOf = (projectId: string) => ({ projectId, ifMatch: null });
    expect(machine.expectRejection(deleteProject, deletionOf('live'), { actor: 'edith' })).toBe('forbidden');
    expect(machine.expectRejection(deleteProject, deletionOf('live'), { actor: 'stan' })).toBe('project-not-found');
    machine.run(revokeRole, { projectId: 'live', userId: 'adam', ifMatch: null }, asRoot);
    const { changes } = machine.append(deleteProject, deletionOf('live'), asAdam);
    const record = changes.find(({ table }) => table.name === 'audit_records')?.after;
    expect(record).toMatchObject({ projectId: 'shop', summary: 'delete environment live' });
    expect(machine.state.of(environments).size).toBe(0);
    machine.run(createEnvironment, environment('next'), asAdam);
    expect(machine.run(deleteProject, deletionOf('shop'), asRoot)).toMatchObject({ environments: ['next'] });
    expect(machine.state.of(projects).size).toBe(0);
  });
});
