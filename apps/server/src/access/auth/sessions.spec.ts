import { aMachineWithUsers, asRoot } from '../../../../../test/support/access/members';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { deleteUser } from '../users/commands/delete-user.command';
import { updateUser } from '../users/commands/update-user.command';
import { refreshFamilies } from '../users/refresh-families.table';
import { beginSession, maxSessionsPerUser } from './commands/begin-session.command';
import { endSession } from './commands/end-session.command';
import { purgeExpiredSessions } from './commands/purge-expired-sessions.command';
import { renewSession } from './commands/renew-session.command';

const ttlMs = 60_000;
const noon = Date.UTC(2026, 5, 1, 12);

const beginPayload = (familyId = 'family', userId = 'adam') => ({
  familyId,
  userId,
  tokenHash: `${familyId}-1`,
  checkedPasswordHash: `${userId}-hash`,
  ttlMs,
});
const renewPayload = (presented: number, familyId = 'family') => ({
  familyId,
  presentedHash: `${familyId}-${presented}`,
  nextHash: `${familyId}-${presented + 1}`,
  ttlMs,
});
const familyOf = (machine: MachineWithLog, familyId = 'family') => machine.state.of(refreshFamilies).get(familyId);

describe('beginSession', () => {
  it("creates a token family that expires one TTL after the entry's timestamp", () => {
    const machine = aMachineWithUsers();
    const { events } = machine.append(beginSession, beginPayload(), { at: noon });
    expect(familyOf(machine)).toEqual({
      id: 'family',
      userId: 'adam',
      tokenHash: 'family-1',
      createdAt: '2026-06-01T12:00:00.000Z',
      expiresAt: '2026-06-01T12:01:00.000Z',
      modIndex: machine.index,
    });
    expect(events).toMatchObject([{ type: 'session.begun', payload: { familyId: 'family', userId: 'adam' } }]);
  });

  it('is rejected if the password changed after it was checked, or the user was deleted', () => {
    const machine = aMachineWithUsers();
    machine.run(updateUser, { userId: 'adam', passwordHash: 'another', ifMatch: null }, asRoot);
    expect(machine.expectRejection(beginSession, beginPayload())).toBe('invalid-credentials');
    machine.run(deleteUser, { userId: 'edith', ifMatch: null }, asRoot);
    expect(machine.expectRejection(beginSession, beginPayload('family', 'edith'))).toBe('invalid-credentials');
    expect(machine.state.of(refreshFamilies).size).toBe(0);
  });

  it('creates a session that ends when the user is deleted or the password changes', () => {
    const machine = aMachineWithUsers();
    machine.run(beginSession, beginPayload('of-adam', 'adam'));
    machine.run(beginSession, beginPayload('of-edith', 'edith'));
    machine.run(deleteUser, { userId: 'adam', ifMatch: null }, asRoot);
    machine.run(updateUser, { userId: 'edith', passwordHash: 'another', ifMatch: null }, asRoot);
    expect(machine.state.of(refreshFamilies).size).toBe(0);
    expect(machine.expectRejection(renewSession, renewPayload(1, 'of-edith'))).toBe('unauthenticated');
  });

  it('evicts the least recently used session if the user has too many', () => {
    const machine = aMachineWithUsers();
    machine.run(beginSession, beginPayload('of-edith', 'edith'));
    for (let n = 0; n < maxSessionsPerUser; n += 1) machine.run(beginSession, beginPayload(`f${n}`), { at: noon });
    machine.run(renewSession, renewPayload(1, 'f0'), { at: noon });
    const { events } = machine.append(beginSession, beginPayload('one-more'));
    expect(events).toMatchObject([
      { type: 'session.ended', payload: { familyId: 'f1', userId: 'adam', reason: 'displaced' } },
      { type: 'session.begun' },
    ]);
    expect(familyOf(machine, 'f0')).toBeDefined();
    expect(familyOf(machine, 'f1')).toBeUndefined();
    expect(familyOf(machine, 'of-edith')).toBeDefined();
    expect(machine.state.of(refreshFamilies).size).toBe(maxSessionsPerUser + 1);
  });
});

describe('renewSession', () => {
  it('rotates the token and restarts the TTL', () => {
    const machine = aMachineWithUsers();
    machine.run(beginSession, beginPayload(), { at: noon });
    expect(machine.run(renewSession, renewPayload(1), { at: noon + 59_999 })).toEqual({
      userId: 'adam',
      reused: false,
    });
    expect(familyOf(machine)).toMatchObject({ tokenHash: 'family-2', expiresAt: '2026-06-01T12:01:59.999Z' });
    expect(machine.run(renewSession, renewPayload(2))).toMatchObject({ reused: false });
  });

  it('permanently ends the whole family when a token is reused', () => {
    const machine = aMachineWithUsers();
    machine.run(beginSession, beginPayload());
    machine.run(beginSession, beginPayload('another'));
    machine.run(renewSession, renewPayload(1));
    const { outcome, events } = machine.append(renewSession, renewPayload(1));
    expect(outcome).toEqual({ status: 'applied', result: { userId: 'adam', reused: true } });
    expect(events).toMatchObject([{ type: 'session.ended', payload: { familyId: 'family', reason: 'reuse' } }]);
    expect(machine.expectRejection(renewSession, renewPayload(2))).toBe('unauthenticated');
    expect(familyOf(machine, 'another')).toBeDefined();
  });

  it('is rejected as soon as the token expires, even before a purge', () => {
    const machine = aMachineWithUsers();
    machine.run(beginSession, beginPayload(), { at: noon });
    expect(machine.expectRejection(renewSession, renewPayload(1), { at: noon + ttlMs })).toBe('token-expired');
  });

  it('records the user but no token hash in the audit log', () => {
    const machine = aMachineWithUsers();
    machine.run(beginSession, beginPayload());
    machine.run(renewSession, renewPayload(1));
    const { changes } = machine.append(renewSession, renewPayload(1));
    const record = changes.find(({ table }) => table.name === 'audit_records')?.after;
    expect(record).toMatchObject({
      subjectId: 'family',
      summary: 'end a login of user adam, because a refresh token of it was used twice',
    });
    expect(JSON.stringify(changes.filter(({ table }) => table.kind === 'history'))).not.toContain('family-1');
  });
});

describe('endSession', () => {
  it('ends the family and is idempotent', () => {
    const machine = aMachineWithUsers();
    machine.run(beginSession, beginPayload());
    expect(machine.run(endSession, { familyId: 'family' })).toEqual({ userId: 'adam' });
    expect(machine.expectRejection(renewSession, renewPayload(1))).toBe('unauthenticated');
    const { outcome, events } = machine.append(endSession, { familyId: 'family' });
    expect(outcome).toEqual({ status: 'applied', result: { userId: null } });
    expect(events).toEqual([]);
  });
});

describe('purgeExpiredSessions', () => {
  it("decides expiry by the entry's timestamp, not by the leader's list", () => {
    const machine = aMachineWithUsers();
    machine.run(beginSession, beginPayload('early'), { at: noon });
    machine.run(beginSession, beginPayload('late'), { at: noon + 1 });
    const purge = { familyIds: ['early', 'late', 'gone'] };
    expect(machine.run(purgeExpiredSessions, purge, { at: noon + ttlMs - 1 })).toEqual({ purged: 0 });
    expect(machine.run(purgeExpiredSessions, purge, { at: noon + ttlMs })).toEqual({ purged: 1 });
    expect(familyOf(machine, 'early')).toBeUndefined();
    expect(familyOf(machine, 'late')).toBeDefined();
  });

  it('cannot be proposed by a user', () => {
    const machine = aMachineWithUsers();
    expect(() => machine.attempt(purgeExpiredSessions, { familyIds: [] }, asRoot)).toThrow('on behalf of a user');
  });
});
