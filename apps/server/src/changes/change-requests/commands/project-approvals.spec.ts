import { ChangeRequestMachine, formatOutcome } from '../../../../../../test/support/changes/change-request-machine';
import { root } from '../../../../../../test/support/content/config-machine';
import type { State } from '../../../storage/consensus/state/state';
import { grantRole } from '../../../access/roles/commands/grant-role.command';
import { revokeRole } from '../../../access/roles/commands/revoke-role.command';
import { projectApprovalsOf } from '../../../content/write-gate/change-request.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';

it('counts an approval from cluster version 3 for all projects or none, also after the upgrade', () => {
  const fixture = new ChangeRequestMachine({ approvals: 1 });
  const { machine } = fixture;
  const state = machine.state as State;
  state.clusterVersion = 3;
  machine.run(grantRole, { projectId: 'p2', userId: 'other', role: 'editor' }, root);
  const request = fixture.buildRequest('both', [fixture.change('a', '2'), fixture.change('c', '2', 'p2')]);
  fixture.open(request, 'editor', root);
  expect(formatOutcome(fixture.approve(request, 'third'))).toMatch(/^forbidden: This needs the role in every project/);
  fixture.approve(request, 'other');
  const approvers = () => {
    const stored = state.of(changeRequests).get('both');
    return stored && projectApprovalsOf(state, stored).map((project) => project.approvers);
  };
  expect(state.of(changeRequests).get('both')).not.toHaveProperty('approvalScopes');

  state.clusterVersion = 4;
  expect(approvers()).toEqual([['other'], ['other']]);
  machine.run(revokeRole, { projectId: 'p2', userId: 'other', ifMatch: null }, root);
  expect(approvers()).toEqual([[], []]);
  fixture.approve(request, 'other');
  expect(approvers()).toEqual([['other'], []]);
});
