import { noPrecondition, root } from '../../../../../test/support/content/config-machine';
import {
  validated,
  ChangeRequestMachine,
  formatOutcome,
} from '../../../../../test/support/changes/change-request-machine';
import { applyChangeset } from '../../changes/changesets/commands/apply-changeset.command';
import { createConfig } from '../configs/commands/create-config.command';
import { deleteConfig } from '../configs/commands/delete-config.command';
import { updateConfig } from '../configs/commands/update-config.command';
import { deleteProject } from '../../access/projects/commands/delete-project.command';
import { removeProtection } from '../../changes/change-requests/commands/remove-protection.command';
import { putSecret } from '../secrets/commands/put-secret.command';
import { createToken } from '../../access/tokens/commands/create-token.command';
import { changeRequests, undoableChanges } from '../pending-changes/change-request.table';

const hourMs = 3_600_000;
const emergency = (id: string) => ({ emergency: { id, reason: 'Checkout is down.' } });

/** Adds shortcuts for changing the configs of project p1. */
class ProtectedProjectMachine extends ChangeRequestMachine {
  update(
    key: string,
    content: string,
    { actor = 'editor', ...options }: { actor?: string; at?: number; token?: string } = {},
    extraFields = {},
  ) {
    const { operation: _, ...item } = this.change(key, content);
    return formatOutcome(
      this.machine.attempt(updateConfig, { ...item, ...extraFields } as never, { actor, ...options }),
    );
  }

  /** Changes a config through an approved change request. */
  applyApproved(
    key: string,
    content: string,
    item = this.change(key, content),
    [author, reviewer] = ['editor', 'other'],
  ): void {
    const request = this.buildRequest(`${key}=${content}`, [item]);
    const steps = [
      this.open(request, author),
      this.approve(request, reviewer),
      this.publish(request, { actor: author }),
    ];
    expect(steps.map(formatOutcome)).toEqual(['applied', 'applied', 'applied']);
  }

  get undoableVersions(): readonly string[] {
    return Array.from(this.machine.state.of(undoableChanges).all(), ({ key, version }) => `${key} ${version}`);
  }
}
const approvalRequired = expect.stringContaining('approval-required');

describe('undo in a protected project', () => {
  it('allows restoring exactly the previous content, once', () => {
    const fixture = new ProtectedProjectMachine({});
    expect(fixture.update('a', '2')).toEqual(approvalRequired);
    fixture.applyApproved('a', '2');
    fixture.applyApproved('a', '3');
    expect(fixture.update('a', '1')).toEqual(approvalRequired);
    expect(fixture.update('b', '2')).toEqual(approvalRequired);
    expect(fixture.update('a', '2')).toBe('applied');
    expect(fixture.update('a', '3')).toEqual(approvalRequired);
    expect(fixture.update('a', '1')).toEqual(approvalRequired);
    expect(fixture.undoableVersions).toEqual([]);
  });

  it('allows deleting a created config and recreating a deleted one', () => {
    const fixture = new ProtectedProjectMachine({});
    const admins: [string, string] = ['admin', 'root'];
    const asAdmin = { actor: 'admin' };
    fixture.applyApproved('new', '1', fixture.change('new', '1'), admins);
    const target = { projectId: 'p1', ...noPrecondition };
    expect(formatOutcome(fixture.machine.attempt(deleteConfig, { ...target, key: 'a' }, asAdmin))).toEqual(
      approvalRequired,
    );
    fixture.machine.run(deleteConfig, { ...target, key: 'new' }, asAdmin);
    fixture.applyApproved('b', 'gone', { operation: 'delete', ...target, key: 'b', expectedVersion: 1 }, admins);
    const recreation = (content: string) => ({ projectId: 'p1', key: 'b', ...validated, content });
    expect(formatOutcome(fixture.machine.attempt(createConfig, recreation('2'), asAdmin))).toEqual(approvalRequired);
    fixture.machine.run(createConfig, recreation('1'), asAdmin);
    expect(fixture.undoableVersions).toEqual([]);
  });

  it('expires after the undo window, is pruned by a later change, and is disabled by undoHours 0', () => {
    const fixture = new ProtectedProjectMachine({ undoHours: 1 });
    const startMs = Date.UTC(2026, 0, 2);
    fixture.update('b', '2', { actor: 'admin', at: startMs }, emergency('e1'));
    expect(fixture.update('b', '1', { at: startMs + hourMs })).toEqual(approvalRequired);
    expect(fixture.undoableVersions).toEqual(['b 2']);
    fixture.applyApproved('a', '2');
    expect(fixture.undoableVersions).toEqual(['a 2']);
    fixture.protect({ undoHours: 0 });
    fixture.applyApproved('a', '3');
    expect(fixture.undoableVersions).toEqual([]);
    expect(fixture.update('a', '2')).toEqual(approvalRequired);
  });

  it('applies the current undo window to earlier changes', () => {
    const fixture = new ProtectedProjectMachine({ undoHours: 24 });
    fixture.applyApproved('a', '2');
    fixture.protect({ undoHours: 0 });
    expect(fixture.update('a', '1')).toEqual(approvalRequired);
    fixture.protect({ undoHours: 1 });
    expect(fixture.update('a', '1')).toBe('applied');
    const target = { projectId: 'p1', key: 'b', ...noPrecondition };
    fixture.applyApproved('b', 'gone', { operation: 'delete', ...target, expectedVersion: 1 }, ['admin', 'root']);
    fixture.protect({ undoHours: 0 });
    const recreation = { projectId: 'p1', key: 'b', ...validated, content: '1' };
    expect(formatOutcome(fixture.machine.attempt(createConfig, recreation, { actor: 'admin' }))).toEqual(
      approvalRequired,
    );
  });

  it('does not cover changes made while the project was unprotected', () => {
    const fixture = new ProtectedProjectMachine({});
    fixture.applyApproved('a', '2');
    fixture.machine.run(removeProtection, { projectId: 'p1' }, root);
    expect(fixture.update('a', '3')).toBe('applied');
    fixture.protect({});
    for (const content of ['2', '1']) expect(fixture.update('a', content)).toEqual(approvalRequired);
  });
});

describe('the undo window after secret rotations', () => {
  const changedMs = Date.UTC(2026, 0, 2);

  /** Changes the config a to reference a secret, rotates the secret twice, and then shortens the window to an hour. */
  function rotateAndShorten(clusterVersion: number, { whileUnprotected = false } = {}): ProtectedProjectMachine {
    const fixture = new ProtectedProjectMachine({ undoHours: 24 });
    const { machine } = fixture;
    machine.state.clusterVersion = clusterVersion;
    const secret = { projectId: 'p1', name: 'db', sealed: 'ciphertext', expectedVersion: null };
    const setSecret = (version: number, at: number) =>
      machine.run(putSecret, { ...secret, version, checkedIndex: machine.index }, { ...root, at });
    setSecret(1, changedMs - hourMs);
    const fields = { secrets: '{"db":1}', ...emergency('e1') };
    expect(fixture.update('a', '{"$secret":"db"}', { actor: 'admin', at: changedMs }, fields)).toBe('applied');
    if (whileUnprotected) machine.run(removeProtection, { projectId: 'p1' }, { ...root, at: changedMs });
    setSecret(2, changedMs + hourMs / 4);
    setSecret(3, changedMs + hourMs / 2);
    fixture.protect({ undoHours: 1 });
    return fixture;
  }

  it('still counts from the change', () => {
    expect(rotateAndShorten(4).undoableVersions).toEqual(['a 4']);
    expect(rotateAndShorten(4).update('a', '1', { at: changedMs + hourMs - 1 })).toBe('applied');
    expect(rotateAndShorten(4).update('a', '1', { at: changedMs + hourMs })).toEqual(approvalRequired);
  });

  it('stays open if the project was unprotected during the rotations, from cluster version 4', () => {
    const undo = (clusterVersion: number, at: number) =>
      rotateAndShorten(clusterVersion, { whileUnprotected: true }).update('a', '1', { at });
    expect(undo(4, changedMs + hourMs - 1)).toBe('applied');
    expect(undo(4, changedMs + hourMs)).toEqual(approvalRequired);
    expect(undo(3, changedMs + hourMs - 1)).toEqual(approvalRequired);
  });

  it('counts from the last rotation while nodes of 0.3.0 may apply the same log', () => {
    const fixture = rotateAndShorten(3);
    expect(fixture.machine.state.of(undoableChanges).find('config', 'p1', 'a')).not.toHaveProperty('changedAt');
    expect(fixture.update('a', '1', { at: changedMs + 1.4 * hourMs })).toBe('applied');
  });
});

describe('emergency changes', () => {
  it('require the configured role and are recorded for acknowledgement', () => {
    const fixture = new ProtectedProjectMachine({});
    expect(fixture.update('a', '2', {}, emergency('e1'))).toContain('This needs the role admin');
    expect(fixture.update('a', '2', { actor: 'admin' }, emergency('e2'))).toBe('applied');
    expect(fixture.machine.state.of(changeRequests).get('e2')).toMatchObject({
      title: 'a',
      state: 'published',
      emergency: 'Checkout is down.',
      createdBy: 'admin',
    });
    fixture.protect({ emergency: 'editor' });
    expect(fixture.update('a', '3', {}, emergency('e3'))).toBe('applied');
    fixture.protect({ emergency: 'nobody' });
    expect(fixture.update('a', '4', { actor: 'root' }, emergency('e4'))).toContain('allows no change without approval');
  });

  it("are rejected for API tokens, even an admin's", () => {
    const fixture = new ProtectedProjectMachine({ emergency: 'editor' });
    const token = { tokenId: 't', tokenHash: 't', name: 'CI', projectId: null, role: null, ttlMs: hourMs };
    fixture.machine.run(createToken, { userId: 'admin', ...token }, { actor: 'admin' });
    const tokenCaller = { actor: 'admin', token: 't' };
    expect(fixture.update('a', '2', tokenCaller, emergency('e1'))).toContain('A token for programs has no emergency');
    expect([...fixture.machine.state.of(changeRequests).all()]).toEqual([]);
  });

  it('record a changeset once, and only in its protected projects', () => {
    const fixture = new ProtectedProjectMachine({});
    fixture.protect({ emergency: 'nobody' }, 'p2');
    const items = [fixture.change('a', '2'), fixture.change('c', '2', 'p2')];
    const changeset = { changesetId: 'cs', title: 'Both', note: null, reverts: null, items, emergency: 'Now.' };
    expect(formatOutcome(fixture.machine.attempt(applyChangeset, changeset, root))).toContain(
      'allows no change without approval',
    );
    fixture.machine.run(removeProtection, { projectId: 'p2' }, root);
    expect(formatOutcome(fixture.machine.attempt(applyChangeset, changeset, root))).toBe('applied');
    const recorded = Array.from(fixture.machine.state.of(changeRequests).all(), ({ id, projectId }) => [id, projectId]);
    expect(recorded).toEqual([['cs', 'p1']]);
  });
});

it('rejects deleting a project until its protection is removed', () => {
  const fixture = new ProtectedProjectMachine({});
  const deletion = { projectId: 'p1', ifMatch: null };
  expect(formatOutcome(fixture.machine.attempt(deleteProject, deletion, root))).toContain('Protected: p1.');
  fixture.machine.run(removeProtection, { projectId: 'p1' }, root);
  fixture.machine.run(deleteProject, deletion, root);
});
