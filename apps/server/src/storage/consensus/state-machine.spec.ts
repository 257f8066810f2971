import { aMachine } from '../../../../../test/support/storage/state-machine';
import type { UserEntity } from '../../access/users/user.entity';
import { createFirstAdmin } from '../../access/users/commands/create-first-admin.command';
import { createUser } from '../../access/users/commands/create-user.command';
import { deleteUser } from '../../access/users/commands/delete-user.command';
import { updateUser } from '../../access/users/commands/update-user.command';
import { usersFeature } from '../../access/users/users.feature';
import { users } from '../../access/users/users.table';
import { defineCommand, theSystem } from './command';
import { CommandRegistry } from './command.registry';
import { encodeEnvelope } from './envelope';
import { StateMachine } from './state-machine';

const brokenCommand = defineCommand<{ userId: string }, null>({
  type: 'test.break',
  version: 1,
  requires: theSystem,
  apply(state, { userId }) {
    state.of(users).delete(userId);
    throw new TypeError('a bug in apply');
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'break' }),
});

function aMachineWithAdmin() {
  const machine = aMachine(usersFeature, { commands: [brokenCommand] });
  machine.run(createFirstAdmin, { userId: 'root', email: 'root@example.com', passwordHash: 'x' });
  return machine;
}

const ada = { userId: 'ada', email: 'ada@example.com', name: 'Ada', passwordHash: 'x', isAdmin: false };
const asRoot = { actor: 'root' };

describe('StateMachine', () => {
  it('produces the row, audit record, outcome and event of an applied command', () => {
    const machine = aMachineWithAdmin();
    const applied = machine.append(createUser, ada, asRoot);
    expect(applied.outcome).toMatchObject({ status: 'applied', result: { id: 'ada', modIndex: 2, createdBy: 'root' } });
    expect(applied.changes.map(({ table }) => table.name)).toEqual(['users', 'audit_records', 'command_outcomes']);
    expect(applied.events).toMatchObject([
      { type: 'user.created', index: 2, actorId: 'root', payload: { user: { id: 'ada' } } },
    ]);
    expect(JSON.stringify(applied.events)).not.toContain('passwordHash');
    expect(JSON.stringify(applied.outcome)).not.toContain('passwordHash');
  });

  it('applies a prepared entry normally, and never uses it for another entry', () => {
    const source = aMachineWithAdmin();
    for (const id of ['ada', 'eve'])
      source.append(createUser, { ...ada, userId: id, email: `${id}@example.com` }, asRoot);
    const machine = new StateMachine(source.machine.registry);
    const [first, second, third] = source.log;
    machine.apply(first!);
    machine.prepare(third!);
    machine.apply(second!);
    machine.prepare(third!);
    machine.apply(third!);
    expect(machine.hash).toBe(source.machine.hash);
  });

  it('discards the changes of a rejected command but records the rejection', () => {
    const machine = aMachineWithAdmin();
    const rowHash = machine.machine.position.rowHash;
    const rejected = machine.append(createUser, { ...ada, email: 'root@example.com' }, asRoot);
    expect(rejected.outcome).toEqual({ status: 'rejected', code: 'email-taken', detail: {} });
    expect(rejected.events).toEqual([]);
    expect(rejected.changes.map(({ table }) => table.name)).toEqual(['audit_records', 'command_outcomes']);
    expect(rejected.changes[0]?.after).toMatchObject({ outcome: 'rejected', code: 'email-taken', subjectId: 'ada' });
    expect(machine.machine.position).toMatchObject({ index: 2, rowHash });
  });

  it('returns the first outcome for a repeated command and records nothing', () => {
    const machine = aMachineWithAdmin();
    const first = machine.append(createUser, ada, { ...asRoot, id: 'once' });
    const audit = machine.machine.position.auditHead;
    const repeated = machine.append(createUser, ada, { ...asRoot, id: 'once' });
    expect(repeated).toMatchObject({ duplicate: true, changes: [], events: [], outcome: first.outcome });
    expect(machine.machine.position.auditHead).toEqual(audit);
  });

  it('rejects a different request that reuses a command ID', () => {
    const machine = aMachineWithAdmin();
    machine.append(createUser, ada, { ...asRoot, id: 'once', fingerprint: 'one' });
    expect(
      machine.expectRejection(
        createUser,
        { ...ada, email: 'b@example.com' },
        { ...asRoot, id: 'once', fingerprint: 'two' },
      ),
    ).toBe('idempotency-mismatch');
  });

  it('rejects a command proposed before the exactly-once window, whose outcome may have been evicted', () => {
    const registry = new CommandRegistry(usersFeature);
    const machine = new StateMachine(registry, { windowLength: 4 });
    const entry = (index: number, id: string, birthIndex: number) => ({
      index,
      term: 1,
      at: index,
      data: encodeEnvelope({
        id,
        type: 'user.create-first-admin',
        version: 1,
        actor: null,
        requestId: id,
        trace: null,
        fingerprint: id,
        birthIndex,
        payload: { userId: id, email: id, passwordHash: 'x' },
      }),
    });
    for (let index = 1; index <= 6; index++) machine.apply(entry(index, `c${index}`, index - 1));
    expect(machine.window.size).toBe(4);
    expect(machine.apply(entry(7, 'c1', 0)).outcome).toMatchObject({ status: 'rejected', code: 'outcome-unknown' });
    expect(machine.apply(entry(8, 'c6', 5))).toMatchObject({ duplicate: true });
  });

  it('checks the permission again, in case it was revoked after the guard ran', () => {
    const machine = aMachineWithAdmin();
    machine.run(createUser, { ...ada, isAdmin: true }, asRoot);
    machine.run(updateUser, { userId: 'ada', isAdmin: false, ifMatch: null }, asRoot);
    expect(
      machine.expectRejection(createUser, { ...ada, userId: 'bob', email: 'b@example.com' }, { actor: 'ada' }),
    ).toBe('forbidden');
    machine.run(deleteUser, { userId: 'ada', ifMatch: null }, asRoot);
    expect(machine.expectRejection(updateUser, { userId: 'ada', name: 'x', ifMatch: null }, { actor: 'ada' })).toBe(
      'unauthenticated',
    );
  });

  it('halts on an exception in apply and on an unknown command', () => {
    const machine = aMachineWithAdmin();
    expect(() => machine.append(brokenCommand, { userId: 'root' })).toThrow('a bug in apply');
    const other = aMachineWithAdmin();
    expect(() => other.append({ type: 'user.create', version: 99 }, ada, asRoot)).toThrow(
      'user.create@99 at index 2, which this build does not support',
    );
  });

  it('leaves no changes after a dry run, even if it throws', () => {
    const { machine } = aMachineWithAdmin();
    const before = { ...machine.position };
    const envelope = { id: 'r', actor: null, requestId: 'r', trace: null, fingerprint: 'r', birthIndex: 1 };
    expect(() =>
      machine.dryRun({ ...envelope, type: 'test.break', version: 1, payload: { userId: 'root' } }, 0),
    ).toThrow('a bug in apply');
    const dryRun = (payload: object) =>
      machine.dryRun({ ...envelope, actor: 'root', type: 'user.create', version: 1, payload }, 0).changes;
    expect(dryRun(ada).map(({ table }) => table.name)).toEqual(['users', 'audit_records']);
    // A rejection also writes an audit record, which the database must be able to store.
    const rejected = dryRun({ ...ada, email: 'root@example.com' });
    expect(rejected.map(({ after }) => after)).toMatchObject([{ subjectId: 'ada', outcome: 'rejected' }]);
    expect(machine.position).toEqual(before);
    expect(machine.state.of(users).get('root')).toBeDefined();
    expect(machine.state.of(users).find('email', 'root@example.com')).toBeDefined();
    expect(machine.state.of(users).get('ada')).toBeUndefined();
  });

  it('chains each audit record to the previous one', () => {
    const machine = aMachineWithAdmin();
    const second = machine.append(createUser, ada, asRoot);
    const third = machine.append(deleteUser, { userId: 'ada', ifMatch: null }, asRoot);
    const record = (changes: typeof second.changes) =>
      changes.find(({ table }) => table.name === 'audit_records')?.after as { hash: string; previousHash: string };
    expect(record(third.changes).previousHash).toBe(record(second.changes).hash);
    expect(machine.machine.position.auditHead).toEqual({ index: 3, hash: record(third.changes).hash });
  });

  it('does not apply an entry out of order', () => {
    const machine = aMachineWithAdmin();
    expect(() => machine.machine.apply({ index: 5, term: 1, at: 0, data: null })).toThrow(
      'entry 5 does not follow index 1',
    );
  });

  it('has the same hash as a second machine with the same log', () => {
    const machine = aMachineWithAdmin();
    machine.run(createUser, ada, asRoot);
    machine.attempt(createUser, ada, asRoot);
    machine.run(updateUser, { userId: 'ada', email: 'countess@example.com', ifMatch: null }, { actor: 'ada' });
    const second = aMachine(usersFeature, { commands: [brokenCommand] });
    for (const entry of machine.log) second.machine.apply(entry);
    expect(second.machine.hash).toBe(machine.machine.hash);
    const emails = (state: typeof second.state) => [...state.of(users).all()].map(({ email }: UserEntity) => email);
    expect(emails(second.state)).toEqual(emails(machine.state));
  });
});
