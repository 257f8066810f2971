import { noPrecondition, root } from '../../../../test/support/config-machine';
import { checked, RequestMachine, toldBy } from '../../../../test/support/request-machine';
import { applyChangeset } from '../changesets/commands/apply-changeset.command';
import { createConfig } from '../configs/commands/create-config.command';
import { deleteConfig } from '../configs/commands/delete-config.command';
import { updateConfig } from '../configs/commands/update-config.command';
import { deleteProject } from '../projects/commands/delete-project.command';
import { liftProtection } from '../requests/commands/lift-protection.command';
import { createToken } from '../tokens/commands/create-token.command';
import { changeRequests, undoableChanges } from './approvals.table';

const hourMs = 3_600_000;
const urgent = (id: string) => ({ emergency: { id, reason: 'Checkout is down.' } });

/** Adds shortcuts for changing the configs of project p1. */
class Lone extends RequestMachine {
  update(
    key: string,
    content: string,
    { actor = 'editor', ...more }: { actor?: string; at?: number; token?: string } = {},
    how = {},
  ) {
    const { operation: _, ...item } = this.change(key, content);
    return toldBy(this.machine.attempt(updateConfig, { ...item, ...how } as never, { actor, ...more }));
  }

  /** Changes a config through an approved change request. */
  agree(key: string, content: string, item = this.change(key, content), [author, other] = ['editor', 'other']): void {
    const request = this.wanted(`${key}=${content}`, [item]);
    const steps = [this.open(request, author), this.approve(request, other), this.publish(request, { actor: author })];
    expect(steps.map(toldBy)).toEqual(['applied', 'applied', 'applied']);
  }

  get marks(): readonly string[] {
    return Array.from(this.machine.state.of(undoableChanges).all(), ({ key, version }) => `${key} ${version}`);
  }
}
const refused = expect.stringContaining('approval-required');

describe('undo in a protected project', () => {
  it('allows restoring exactly the previous content, once', () => {
    const lone = new Lone({});
    expect(lone.update('a', '2')).toEqual(refused);
    lone.agree('a', '2');
    lone.agree('a', '3');
    expect(lone.update('a', '1')).toEqual(refused);
    expect(lone.update('b', '2')).toEqual(refused);
    expect(lone.update('a', '2')).toBe('applied');
    expect(lone.update('a', '3')).toEqual(refused);
    expect(lone.update('a', '1')).toEqual(refused);
    expect(lone.marks).toEqual([]);
  });

  it('allows deleting a created config and recreating a deleted one', () => {
    const lone = new Lone({});
    const admins: [string, string] = ['admin', 'root'];
    const as = { actor: 'admin' };
    lone.agree('new', '1', lone.change('new', '1'), admins);
    const place = { projectId: 'p1', ...noPrecondition };
    expect(toldBy(lone.machine.attempt(deleteConfig, { ...place, key: 'a' }, as))).toEqual(refused);
    lone.machine.run(deleteConfig, { ...place, key: 'new' }, as);
    lone.agree('b', 'gone', { operation: 'delete', ...place, key: 'b', expectedVersion: 1 }, admins);
    const reborn = (content: string) => ({ projectId: 'p1', key: 'b', ...checked, content });
    expect(toldBy(lone.machine.attempt(createConfig, reborn('2'), as))).toEqual(refused);
    lone.machine.run(createConfig, reborn('1'), as);
    expect(lone.marks).toEqual([]);
  });

  it('expires after the undo window, is pruned by a later change, and is disabled by undoHours 0', () => {
    const lone = new Lone({ undoHours: 1 });
    const begun = Date.UTC(2026, 0, 2);
    lone.update('b', '2', { actor: 'admin', at: begun }, urgent('e1'));
    expect(lone.update('b', '1', { at: begun + hourMs })).toEqual(refused);
    expect(lone.marks).toEqual(['b 2']);
    lone.agree('a', '2');
    expect(lone.marks).toEqual(['a 2']);
    lone.protect({ undoHours: 0 });
    lone.agree('a', '3');
    expect(lone.marks).toEqual([]);
    expect(lone.update('a', '2')).toEqual(refused);
  });

  it('applies the current undo window to earlier changes', () => {
    const lone = new Lone({ undoHours: 24 });
    lone.agree('a', '2');
    lone.protect({ undoHours: 0 });
    expect(lone.update('a', '1')).toEqual(refused);
    lone.protect({ undoHours: 1 });
    expect(lone.update('a', '1')).toBe('applied');
    const place = { projectId: 'p1', key: 'b', ...noPrecondition };
    lone.agree('b', 'gone', { operation: 'delete', ...place, expectedVersion: 1 }, ['admin', 'root']);
    lone.protect({ undoHours: 0 });
    const reborn = { projectId: 'p1', key: 'b', ...checked, content: '1' };
    expect(toldBy(lone.machine.attempt(createConfig, reborn, { actor: 'admin' }))).toEqual(refused);
  });

  it('does not cover changes made while the project was unprotected', () => {
    const lone = new Lone({});
    lone.agree('a', '2');
    lone.machine.run(liftProtection, { projectId: 'p1' }, root);
    expect(lone.update('a', '3')).toBe('applied');
    lone.protect({});
    for (const content of ['2', '1']) expect(lone.update('a', content)).toEqual(refused);
  });
});

describe('emergency changes', () => {
  it('require the configured role and are recorded for acknowledgement', () => {
    const lone = new Lone({});
    expect(lone.update('a', '2', {}, urgent('e1'))).toContain('This needs the role admin');
    expect(lone.update('a', '2', { actor: 'admin' }, urgent('e2'))).toBe('applied');
    expect(lone.machine.state.of(changeRequests).get('e2')).toMatchObject({
      ...{ title: 'a', state: 'published', emergency: 'Checkout is down.', createdBy: 'admin' },
    });
    lone.protect({ emergency: 'editor' });
    expect(lone.update('a', '3', {}, urgent('e3'))).toBe('applied');
    lone.protect({ emergency: 'nobody' });
    expect(lone.update('a', '4', { actor: 'root' }, urgent('e4'))).toContain('ever');
  });

  it("are rejected for API tokens, even an admin's", () => {
    const lone = new Lone({ emergency: 'editor' });
    const token = { tokenId: 't', tokenHash: 't', name: 'CI', projectId: null, role: null, ttlMs: hourMs };
    lone.machine.run(createToken, { userId: 'admin', ...token }, { actor: 'admin' });
    const program = { actor: 'admin', token: 't' };
    expect(lone.update('a', '2', program, urgent('e1'))).toContain('A token for programs has no emergency');
    expect([...lone.machine.state.of(changeRequests).all()]).toEqual([]);
  });

  it('record a changeset once, and only in its protected projects', () => {
    const lone = new Lone({});
    lone.protect({ emergency: 'nobody' }, 'p2');
    const both = [lone.change('a', '2'), lone.change('c', '2', 'p2')];
    const changeset = { changesetId: 'cs', title: 'Both', note: null, reverts: null, items: both, emergency: 'Now.' };
    expect(toldBy(lone.machine.attempt(applyChangeset, changeset, root))).toContain('ever');
    lone.machine.run(liftProtection, { projectId: 'p2' }, root);
    expect(toldBy(lone.machine.attempt(applyChangeset, changeset, root))).toBe('applied');
    const listed = Array.from(lone.machine.state.of(changeRequests).all(), ({ id, projectId }) => [id, projectId]);
    expect(listed).toEqual([['cs', 'p1']]);
  });
});

it('rejects deleting a project until its protection is removed', () => {
  const lone = new Lone({});
  const deletion = { projectId: 'p1', ifMatch: null };
  expect(toldBy(lone.machine.attempt(deleteProject, deletion, root))).toContain('Protected: p1.');
  lone.machine.run(liftProtection, { projectId: 'p1' }, root);
  lone.machine.run(deleteProject, deletion, root);
});
