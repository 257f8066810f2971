import { aMachineWithMembers, aProject, asRoot } from '../../../../../test/support/access/members';
import { auditReader } from '../../storage/audit/audit.permissions';
import { Rejected } from '../../common/problems/rejected';
import type { Permission, PermissionSubject } from '../../storage/consensus/command';
import { deleteProject } from '../projects/commands/delete-project.command';
import { deleteUser } from '../users/commands/delete-user.command';
import { changeRole } from './commands/change-role.command';
import { grantRole } from './commands/grant-role.command';
import { revokeRole } from './commands/revoke-role.command';
import { includesRole, roleNames } from './role.rules';
import { projectRole, systemAdminOfProject } from './roles.permissions';
import { roles } from './roles.table';

const grant = { projectId: 'shop', userId: 'stan', role: 'viewer' } as const;
const change = { projectId: 'shop', userId: 'vic', role: 'editor', ifMatch: null } as const;
const revoke = { projectId: 'shop', userId: 'vic', ifMatch: null };
const asAdam = { actor: 'adam' };

describe('roles', () => {
  it('include all lower roles', () => {
    const included = roleNames.map((role) => roleNames.filter((required) => includesRole(role, required)));
    expect(included).toEqual([['admin', 'editor', 'viewer'], ['editor', 'viewer'], ['viewer']]);
  });

  it("are granted with the creator recorded, and returned with the user's email address", () => {
    const machine = aMachineWithMembers();
    const { outcome, events } = machine.append(grantRole, grant, asAdam);
    const row = { projectId: 'shop', userId: 'stan', role: 'viewer', createdBy: 'adam', modIndex: machine.index };
    expect(outcome).toMatchObject({ status: 'applied', result: { ...row, email: 'stan@example.com' } });
    expect(machine.state.of(roles).get('shop', 'stan')).toMatchObject(row);
    expect(events).toMatchObject([{ type: 'role.granted', payload: { role: row } }]);
  });

  it('can be granted only once, and only for existing users and projects', () => {
    const machine = aMachineWithMembers();
    expect(machine.expectRejection(grantRole, { ...grant, userId: 'vic' }, asAdam)).toBe('role-exists');
    expect(machine.expectRejection(grantRole, { ...grant, userId: 'nobody' }, asAdam)).toBe('user-not-found');
    expect(machine.expectRejection(grantRole, { ...grant, projectId: 'nothing' }, asRoot)).toBe('project-not-found');
  });

  it('keep their creator when changed', () => {
    const machine = aMachineWithMembers();
    expect(machine.run(changeRole, change, asAdam)).toMatchObject({
      role: 'editor',
      email: 'vic@example.com',
      createdBy: 'root',
      updatedBy: 'adam',
    });
    expect(machine.expectRejection(changeRole, { ...change, userId: 'stan' }, asAdam)).toBe('role-not-found');
    expect(machine.expectRejection(changeRole, { ...change, ifMatch: 1 }, asAdam)).toBe('version-conflict');
  });

  it('no longer give access to the project once revoked', () => {
    const machine = aMachineWithMembers();
    machine.run(revokeRole, { ...revoke, userId: 'adam' }, asAdam);
    expect(machine.expectRejection(revokeRole, revoke, asAdam)).toBe('project-not-found');
    expect(machine.expectRejection(revokeRole, { ...revoke, userId: 'adam' }, asRoot)).toBe('role-not-found');
    expect(machine.expectRejection(revokeRole, { ...revoke, ifMatch: 1 }, asRoot)).toBe('version-conflict');
  });

  it.each(['edith', 'vic'])('cannot be granted, changed or revoked by %s', (actor) => {
    const machine = aMachineWithMembers();
    expect(machine.expectRejection(grantRole, grant, { actor })).toBe('forbidden');
    expect(machine.expectRejection(changeRole, change, { actor })).toBe('forbidden');
    expect(machine.expectRejection(revokeRole, revoke, { actor })).toBe('forbidden');
  });

  it('are deleted with their user or project', () => {
    const machine = aMachineWithMembers();
    machine.run(deleteUser, { userId: 'vic', ifMatch: null }, asRoot);
    expect(Array.from(machine.state.of(roles).all(), ({ userId }) => userId)).toEqual(['adam', 'edith']);
    machine.run(deleteProject, { projectId: 'shop', ifMatch: null }, asRoot);
    expect(machine.state.of(roles).size).toBe(0);
  });
});

describe('project permissions', () => {
  const machine = aMachineWithMembers();
  aProject(machine, 'other');
  const checkAs = (permission: Permission, actorId: string | null, subject: PermissionSubject): string => {
    try {
      machine.machine.registry.checkPermission(machine.state, permission, { actorId }, subject);
      return 'allowed';
    } catch (error) {
      if (!(error instanceof Rejected)) throw error;
      return error.code;
    }
  };
  const actors = ['root', 'adam', 'edith', 'vic', 'stan', 'deleted', null];
  const [allowed, forbidden, hidden, unauthenticated] = [
    'allowed',
    'forbidden',
    'project-not-found',
    'unauthenticated',
  ];

  it.each([
    ['viewer', projectRole('viewer'), [allowed, allowed, allowed, allowed, hidden, unauthenticated, unauthenticated]],
    ['editor', projectRole('editor'), [allowed, allowed, allowed, forbidden, hidden, unauthenticated, unauthenticated]],
    ['admin', projectRole('admin'), [allowed, allowed, forbidden, forbidden, hidden, unauthenticated, unauthenticated]],
    [
      'system administrator',
      systemAdminOfProject,
      [allowed, forbidden, forbidden, forbidden, hidden, unauthenticated, unauthenticated],
    ],
    [
      'audit log reader',
      auditReader,
      [allowed, allowed, forbidden, forbidden, hidden, unauthenticated, unauthenticated],
    ],
  ])(
    'checks %s for a system admin, admin, editor, viewer, non-member, deleted user and anonymous caller',
    (_name, permission, expected) => {
      expect(actors.map((actor) => checkAs(permission, actor, { projectId: 'shop' }))).toEqual(expected);
    },
  );

  it('do not carry over to another project', () => {
    for (const role of roleNames) expect(checkAs(projectRole(role), 'adam', { projectId: 'other' })).toBe(hidden);
  });

  it('return project-not-found for a missing project to every authenticated caller', () => {
    expect(actors.map((actor) => checkAs(projectRole('viewer'), actor, { projectId: 'nothing' }))).toEqual(
      actors.map((actor) => (actor === null || actor === 'deleted' ? unauthenticated : hidden)),
    );
  });

  it('name the required role in the error', () => {
    const { registry } = machine.machine;
    const vic = { actorId: 'vic' };
    const check = () => registry.checkPermission(machine.state, projectRole('editor'), vic, { projectId: 'shop' });
    expect(check).toThrow('This needs the role editor in the project.');
  });

  it('let only system administrators read the whole audit log, or that of a deleted project', () => {
    expect(actors.map((actor) => checkAs(auditReader, actor, {}))).toEqual([
      allowed,
      forbidden,
      forbidden,
      forbidden,
      forbidden,
      unauthenticated,
      unauthenticated,
    ]);
    expect(checkAs(auditReader, 'root', { projectId: 'deleted' })).toBe(allowed);
    expect(checkAs(auditReader, 'adam', { projectId: 'deleted' })).toBe(hidden);
  });
});
