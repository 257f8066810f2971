import { ChangeRequestMachine, formatOutcome } from '../../../../../test/support/changes/change-request-machine';
import { root } from '../../../../../test/support/content/config-machine';
import { grantRole } from '../../access/roles/commands/grant-role.command';
import { revokeRole } from '../../access/roles/commands/revoke-role.command';
import { newestClusterVersion } from '../../common/release';
import { changeRequests } from '../../content/pending-changes/change-request.table';
import type { ApplyChangeset } from '../changesets/changeset-payload';
import { applyChangeset } from '../changesets/commands/apply-changeset.command';
import { isUnreviewableEmergency } from './protection/approvers';
import { mayAcknowledge } from './rules/acknowledgement.rules';
import { acknowledgeEmergencyV2 } from './commands/acknowledge-emergency.command';
import { deleteProjectV3 } from './commands/delete-project.command';
import { removeProtection } from './commands/remove-protection.command';
import { setProtectionV2 } from './commands/set-protection.command';

/** Makes an emergency change in p1, whose only approver is `other`, and in p2, whose only approver is `third`. */
function anEmergency() {
  const fixture = new ChangeRequestMachine();
  const { machine } = fixture;
  const { state } = machine;
  machine.run(grantRole, { projectId: 'p2', userId: 'third', role: 'editor' }, root);
  const protection = { approvals: 1, undoHours: 0, emergency: 'admin' } as const;
  for (const [projectId, userId] of Object.entries({ p1: 'other', p2: 'third' }))
    machine.run(setProtectionV2, { ...protection, projectId, approvers: [`user:${userId}`] }, root);
  const items = [fixture.change('a', '2'), fixture.change('c', '2', 'p2')] as ApplyChangeset['items'];
  machine.run(
    applyChangeset,
    { changesetId: 'fix', title: 'Fix', note: null, reverts: null, items, emergency: 'Outage' },
    root,
  );
  state.clusterVersion = newestClusterVersion;
  const flagged = () => state.of(changeRequests).get('fix');
  return {
    machine,
    flagged,
    reviewers: () =>
      ['root', 'editor', 'other', 'third'].filter((actorId) => mayAcknowledge(state, { actorId }, flagged()!)),
    acknowledge: (actor: string) =>
      formatOutcome(machine.attempt(acknowledgeEmergencyV2, { requestId: 'fix', note: null }, { actor })),
  };
}

describe('an emergency change in projects with different approvers', () => {
  it('stays flagged until each has acknowledged it for their project', () => {
    const { machine, flagged, reviewers, acknowledge } = anEmergency();
    expect(reviewers()).toEqual(['other', 'third']);
    for (const actor of ['root', 'editor', 'viewer']) expect(acknowledge(actor)).toMatch(/^forbidden/);

    expect(acknowledge('other')).toBe('applied');
    expect(acknowledge('other')).toMatch(/^forbidden/);
    for (const userId of ['other', 'third']) machine.run(revokeRole, { projectId: 'p1', userId, ifMatch: null }, root);
    expect(reviewers()).toEqual(['third']);
    expect(isUnreviewableEmergency(machine.state, flagged()!)).toBe(false);

    expect(acknowledge('third')).toBe('applied');
    expect(flagged()).toBeUndefined();
  });

  it('can be closed after the unacknowledged project is deleted', () => {
    const { machine, flagged, acknowledge } = anEmergency();
    acknowledge('third');
    machine.run(removeProtection, { projectId: 'p1' }, root);
    machine.run(deleteProjectV3, { projectId: 'p1', ifMatch: null }, root);
    expect(acknowledge('third')).toBe('applied');
    expect(flagged()).toBeUndefined();
  });

  it('offers no partial acknowledgement until every node is upgraded', () => {
    const { machine, reviewers } = anEmergency();
    machine.state.clusterVersion = 6;
    expect(reviewers()).toEqual([]);
  });
});
