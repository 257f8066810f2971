import { aMachineWithMembers, asRoot } from '../../../../../test/support/access/members';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { beginSession } from '../auth/commands/begin-session.command';
import { deletions } from '../../storage/consensus/deletions/deletions.table';
import { deleteProject } from '../projects/commands/delete-project.command';
import { restoreProject } from '../projects/commands/restore-project.command';
import { roles } from '../roles/roles.table';
import { createToken } from '../tokens/commands/create-token.command';
import { tokensFeature } from '../tokens/tokens.feature';
import { tokens } from '../tokens/tokens.table';
import { createUser } from './commands/create-user.command';
import { deleteUser } from './commands/delete-user.command';
import { eraseUser } from './commands/erase-user.command';
import { removeUser, removeUserKeepingName } from './commands/remove-user.command';
import { restoreUser } from './commands/restore-user.command';
import { updateUser } from './commands/update-user.command';
import { deletedUserIdsOf, nameDeletedUsers } from './deleted-users.rules';
import { refreshFamilies } from './refresh-families.table';
import { users } from './users.table';

const deletePayload = (userId: string) => ({ userId, ifMatch: null });
const adam = { userId: 'adam' };
const session = (familyId: string) => ({
  familyId,
  userId: 'adam',
  tokenHash: familyId,
  checkedPasswordHash: 'adam-hash',
  ttlMs: 60_000,
});

/** `adam` is an administrator of `shop`, with a session and two API tokens. */
function aMachineWithAdam(): MachineWithLog {
  const machine = aMachineWithMembers(tokensFeature);
  machine.run(beginSession, session('before'));
  for (const projectId of [null, 'shop']) {
    const token = {
      tokenId: `of ${projectId}`,
      tokenHash: `hash of ${projectId}`,
      name: `CI of ${projectId}`,
      role: null,
    };
    machine.run(createToken, { userId: 'adam', ...token, projectId, ttlMs: 60_000 }, { actor: 'adam' });
  }
  return machine;
}

/** Includes soft-deleted rows. */
const rowsOf = ({ state }: MachineWithLog, name: string) => [...state.table(name).rows()];

describe('a deleted user', () => {
  it('loses access immediately, and is restored with password and roles but no sessions or tokens', () => {
    const machine = aMachineWithAdam();
    const { state } = machine;
    const [before, role] = [state.of(users).get('adam'), state.of(roles).get('shop', 'adam')];
    machine.run(deleteUser, deletePayload('adam'), asRoot);
    expect([state.of(users).get('adam'), state.of(roles).get('shop', 'adam')]).toEqual([undefined, undefined]);
    expect([...rowsOf(machine, refreshFamilies.name), ...rowsOf(machine, tokens.name)]).toEqual([]);
    expect(machine.expectRejection(updateUser, { ...deletePayload('adam'), name: 'Eve' }, { actor: 'adam' })).toBe(
      'unauthenticated',
    );
    expect(machine.expectRejection(beginSession, session('meanwhile'))).toBe('invalid-credentials');

    const { events, outcome } = machine.append(restoreUser, adam, asRoot);
    expect(events).toMatchObject([{ type: 'user.restored', payload: { user: { email: 'adam@example.com' } } }]);
    expect(JSON.stringify([events, outcome])).not.toMatch(/adam-hash|returnedAt/);
    const { modIndex, updatedAt } = state.of(users).get('adam') ?? {};
    expect(state.of(users).get('adam')).toEqual({
      ...before,
      modIndex,
      updatedAt,
      updatedBy: 'root',
      returnedAt: updatedAt,
    });
    expect(state.of(roles).get('shop', 'adam')).toEqual(role);
    machine.run(beginSession, session('after'));
    expect([...state.of(deletions).all()]).toEqual([]);
  });

  it('does not regain a token for a project that was deleted earlier', () => {
    const machine = aMachineWithAdam();
    machine.run(deleteProject, { projectId: 'shop', ifMatch: null }, asRoot);
    machine.run(deleteUser, deletePayload('adam'), asRoot);
    machine.run(restoreUser, adam, asRoot);
    machine.run(restoreProject, { projectId: 'shop' }, asRoot);
    expect([...machine.state.of(tokens).all()]).toEqual([]);
    expect(machine.state.of(roles).get('shop', 'adam')).toBeDefined();
  });

  it('frees the email address, and needs a new one if it is taken', () => {
    const machine = aMachineWithAdam();
    machine.run(deleteUser, deletePayload('adam'), asRoot);
    const next = { userId: 'next', email: 'adam@example.com', name: null, passwordHash: '-', isAdmin: false };
    machine.run(createUser, next, asRoot);
    expect(machine.attempt(restoreUser, adam, asRoot)).toMatchObject({
      code: 'email-taken',
      detail: { detail: expect.stringContaining('give "email"') },
    });
    machine.run(restoreUser, { ...adam, email: 'old@example.com' }, asRoot);
    expect(machine.expectRejection(restoreUser, adam, asRoot)).toBe('user-not-found');
  });

  it('does not count as an administrator in the last-admin check', () => {
    const machine = aMachineWithAdam();
    machine.run(updateUser, { ...deletePayload('adam'), isAdmin: true }, asRoot);
    machine.run(deleteUser, deletePayload('adam'), asRoot);
    expect(machine.expectRejection(deleteUser, deletePayload('root'), asRoot)).toBe('last-admin');
    expect(machine.expectRejection(restoreUser, adam, { actor: 'edith' })).toBe('forbidden');
    machine.run(restoreUser, adam, asRoot);
    machine.run(deleteUser, deletePayload('root'), asRoot);
  });

  it('is purged after a day, leaving only the ID below cluster version 4', () => {
    const machine = aMachineWithAdam();
    machine.run(deleteUser, deletePayload('adam'), asRoot);
    expect(machine.expectRejection(removeUser, adam)).toBe('user-not-found');
    const late = { at: Date.UTC(2026, 0, 3) };
    expect(machine.expectRejection(restoreUser, adam, { ...asRoot, ...late })).toBe('user-not-found');
    const { changes } = machine.append(removeUser, adam);
    const remainingRows = [...machine.state.tables].flatMap((table) => [...table.rows()]);
    expect(JSON.stringify(remainingRows)).not.toMatch(/adam@|adam-hash/);
    const records = changes.filter(({ table }) => table.kind === 'history').map(({ after }) => after);
    expect(JSON.stringify(records)).toContain('remove a deleted user for good');
    expect(JSON.stringify(records)).not.toContain('adam@');
  });

  it.each(['restorable', 'purged'])('keeps a name while %s, until it is erased', (stage) => {
    const machine = aMachineWithAdam();
    const namesFor = (actorId: string) => nameDeletedUsers(machine.state, { actorId }, ['adam', 'vic', 'nobody']);
    const allRows = () => JSON.stringify([...machine.state.tables].flatMap((table) => [...table.rows()]));
    expect(machine.expectRejection(eraseUser, adam, asRoot)).toBe('user-not-found');
    machine.run(deleteUser, deletePayload('adam'), asRoot);
    if (stage === 'purged') machine.run(removeUserKeepingName, adam, { at: Date.UTC(2026, 0, 3) });
    expect(allRows().includes('adam-hash')).toBe(stage === 'restorable');
    expect(namesFor('root')).toEqual([{ id: 'adam', name: 'adam@example.com' }]);
    expect(namesFor('vic')).toEqual([{ id: 'adam', name: 'adam' }]);
    expect([...deletedUserIdsOf(machine.state, 'adam@example.com')]).toEqual(['adam']);
    machine.run(eraseUser, adam, asRoot);
    expect(namesFor('root')).toEqual([]);
    expect(allRows()).not.toMatch(/adam@|adam-hash/);
  });
});
