import { aMachineWithMembers, aMachineWithUsers, asRoot } from '../../../../../test/support/access/members';
import { beginSession } from '../auth/commands/begin-session.command';
import { roles } from '../roles/roles.table';
import { createFirstAdmin } from './commands/create-first-admin.command';
import { createUser } from './commands/create-user.command';
import { deleteUser } from './commands/delete-user.command';
import { resetPassword } from './commands/reset-password.command';
import { updateUser } from './commands/update-user.command';
import { refreshFamilies } from './refresh-families.table';
import { users } from './users.table';

type Machine = ReturnType<typeof aMachineWithUsers>;

const asAdam = { actor: 'adam' };
const carl = { userId: 'carl', email: 'carl@example.com', name: null, passwordHash: 'carl-hash', isAdmin: false };
const change = (userId: string, fields: object) => ({ userId, ifMatch: null, ...fields });
const remove = (userId: string, ifMatch: number | null = null) => ({ userId, ifMatch });
const logIn = (machine: Machine, userId: string) =>
  machine.run(beginSession, {
    familyId: `login of ${userId}`,
    userId,
    tokenHash: `${userId}-token`,
    ttlMs: 60_000,
    checkedPasswordHash: `${userId}-hash`,
  });
const sessionOwners = (machine: Machine) => Array.from(machine.state.of(refreshFamilies).all(), ({ userId }) => userId);

describe('a user', () => {
  it('is created without exposing the password hash', () => {
    const machine = aMachineWithUsers();
    const { outcome, events, changes } = machine.append(createUser, carl, asRoot);
    const { userId: id, passwordHash, ...publicFields } = carl;
    expect(outcome).toMatchObject({ status: 'applied', result: { id, ...publicFields, createdBy: 'root' } });
    expect(events).toMatchObject([{ type: 'user.created', payload: { user: { id, ...publicFields } } }]);
    expect(machine.state.of(users).get('carl')).toMatchObject({ passwordHash });
    const published = [outcome, events, changes.filter(({ table }) => table.kind === 'history')];
    expect(JSON.stringify(published)).not.toContain('carl-hash');
  });

  it('is updated only in the given fields, and the event has the new state', () => {
    const machine = aMachineWithUsers();
    const { outcome, events } = machine.append(updateUser, change('adam', { name: 'Adam' }), asAdam);
    const expected = { id: 'adam', email: 'adam@example.com', name: 'Adam', isAdmin: false, updatedBy: 'adam' };
    expect(outcome).toMatchObject({ status: 'applied', result: expected });
    expect(events).toMatchObject([{ type: 'user.updated', payload: { user: expected } }]);
    expect(JSON.stringify([outcome, events])).not.toContain('adam-hash');
    expect(machine.state.of(users).get('adam')).toMatchObject({ ...expected, passwordHash: 'adam-hash' });
  });

  it('has a unique email address, which is freed by a change or deletion', () => {
    const machine = aMachineWithUsers();
    const email = 'adam@example.com';
    expect(machine.expectRejection(createUser, { ...carl, email }, asRoot)).toBe('email-taken');
    expect(machine.expectRejection(updateUser, change('vic', { email }), asRoot)).toBe('email-taken');
    machine.run(updateUser, change('adam', { email }), asRoot);
    machine.run(updateUser, change('adam', { email: 'other@example.com' }), asRoot);
    machine.run(updateUser, change('vic', { email }), asRoot);
    machine.run(deleteUser, remove('vic'), asRoot);
    machine.run(createUser, { ...carl, email }, asRoot);
  });

  it('is deleted with their own roles and sessions only', () => {
    const machine = aMachineWithMembers();
    logIn(machine, 'adam');
    logIn(machine, 'vic');
    const { outcome, events } = machine.append(deleteUser, remove('adam'), asRoot);
    expect(outcome).toMatchObject({ status: 'applied', result: null });
    expect(events).toMatchObject([{ type: 'user.deleted', payload: { userId: 'adam' } }]);
    expect(machine.state.of(users).get('adam')).toBeUndefined();
    expect(sessionOwners(machine)).toEqual(['vic']);
    expect(Array.from(machine.state.of(roles).all(), ({ userId }) => userId).sort()).toEqual(['edith', 'vic']);
    expect(machine.expectRejection(deleteUser, remove('adam'), asRoot)).toBe('user-not-found');
    expect(machine.expectRejection(updateUser, change('adam', { name: 'Eve' }), asRoot)).toBe('user-not-found');
    expect(machine.expectRejection(updateUser, change('adam', { name: 'Eve' }), asAdam)).toBe('unauthenticated');
  });

  it('is updated or deleted only if If-Match matches', () => {
    const machine = aMachineWithUsers();
    const { modIndex } = machine.run(updateUser, change('adam', { name: 'Adam' }), asRoot);
    expect(machine.expectRejection(updateUser, { userId: 'adam', ifMatch: modIndex - 1 }, asRoot)).toBe(
      'version-conflict',
    );
    expect(machine.expectRejection(deleteUser, remove('adam', modIndex - 1), asRoot)).toBe('version-conflict');
    machine.run(deleteUser, remove('adam', modIndex), asRoot);
  });

  it('is created and deleted only by system administrators, and can also update their own account', () => {
    const machine = aMachineWithUsers();
    expect(machine.expectRejection(createUser, carl, asAdam)).toBe('forbidden');
    expect(machine.expectRejection(deleteUser, remove('adam'), asAdam)).toBe('forbidden');
    expect(machine.expectRejection(updateUser, change('vic', { name: 'Vic' }), asAdam)).toBe('forbidden');
    machine.run(updateUser, change('adam', { name: 'Adam' }), asAdam);
    machine.run(updateUser, change('adam', { name: null }), asRoot);
  });
});

describe('a password', () => {
  it('is not changed if the confirmed password has changed in the meantime', () => {
    const machine = aMachineWithUsers();
    const confirmed = { checkedPasswordHash: 'adam-hash' };
    machine.run(updateUser, change('adam', { ...confirmed, passwordHash: 'second' }), asAdam);
    const late = change('adam', { ...confirmed, passwordHash: 'third', name: 'Eve' });
    expect(machine.expectRejection(updateUser, late, asAdam)).toBe('invalid-credentials');
    expect(machine.state.of(users).get('adam')).toMatchObject({ passwordHash: 'second', name: null });
    machine.run(updateUser, change('adam', { checkedPasswordHash: 'second', passwordHash: 'third' }), asAdam);
  });

  it("ends the user's sessions when it changes, unlike other fields", () => {
    const machine = aMachineWithUsers();
    logIn(machine, 'adam');
    logIn(machine, 'vic');
    machine.run(updateUser, change('adam', { name: 'Adam', email: 'other@example.com' }), asAdam);
    expect(sessionOwners(machine).sort()).toEqual(['adam', 'vic']);
    machine.run(updateUser, change('adam', { passwordHash: 'second' }), asRoot);
    expect(sessionOwners(machine)).toEqual(['vic']);
  });

  it("can be reset from a node's machine, and the audit record names the node", () => {
    const machine = aMachineWithUsers();
    logIn(machine, 'root');
    logIn(machine, 'vic');
    const reset = { userId: 'root', passwordHash: 'second', nodeId: 'node-3' };
    const { events, changes } = machine.append(resetPassword, reset);
    expect(events).toMatchObject([{ type: 'user.updated', payload: { user: { id: 'root', isAdmin: true } } }]);
    expect(machine.state.of(users).get('root')).toMatchObject({ passwordHash: 'second', updatedBy: null });
    expect(sessionOwners(machine)).toEqual(['vic']);
    const records = changes.filter(({ table }) => table.name === 'audit_records').map(({ after }) => after);
    expect(records).toMatchObject([{ actorId: null, summary: expect.stringContaining('on the machine of node-3') }]);
    expect(JSON.stringify([events, records])).not.toContain('second');
    expect(machine.expectRejection(resetPassword, { ...reset, userId: 'nobody' })).toBe('user-not-found');
  });
});

describe('a system administrator', () => {
  it('is created automatically only if there are no users', () => {
    const machine = aMachineWithUsers();
    const late = { userId: 'late', email: 'late@example.com', passwordHash: 'late-hash' };
    const { outcome, events } = machine.append(createFirstAdmin, late);
    expect(outcome).toMatchObject({ status: 'applied', result: { created: false } });
    expect(events).toEqual([]);
    expect(machine.state.of(users).get('root')).toMatchObject({ isAdmin: true });
    expect(machine.state.of(users).get('late')).toBeUndefined();
  });

  it('can be appointed or removed only by another system administrator', () => {
    const machine = aMachineWithUsers();
    expect(machine.expectRejection(updateUser, change('adam', { isAdmin: true, name: 'Adam' }), asAdam)).toBe(
      'forbidden',
    );
    expect(machine.state.of(users).get('adam')).toMatchObject({ isAdmin: false, name: null });
    // Sending the current value changes nothing, so it is allowed.
    machine.run(updateUser, change('adam', { isAdmin: false }), asAdam);
    machine.run(updateUser, change('adam', { isAdmin: true }), asRoot);
    machine.run(createUser, carl, asAdam);
  });

  it('cannot be demoted or deleted if they are the last one', () => {
    const machine = aMachineWithUsers();
    expect(machine.expectRejection(updateUser, change('root', { isAdmin: false }), asRoot)).toBe('last-admin');
    expect(machine.expectRejection(deleteUser, remove('root'), asRoot)).toBe('last-admin');
    machine.run(updateUser, change('adam', { isAdmin: true }), asRoot);
    machine.run(deleteUser, remove('root'), asRoot);
    expect(machine.expectRejection(deleteUser, remove('adam'), asAdam)).toBe('last-admin');
  });

  it('loses their sessions and permissions when demoted', () => {
    const machine = aMachineWithUsers();
    machine.run(updateUser, change('adam', { isAdmin: true }), asRoot);
    logIn(machine, 'adam');
    machine.run(updateUser, change('adam', { isAdmin: false }), asRoot);
    expect(sessionOwners(machine)).toEqual([]);
    expect(machine.expectRejection(createUser, carl, asAdam)).toBe('forbidden');
  });
});
