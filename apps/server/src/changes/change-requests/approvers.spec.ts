import { ChangeRequestMachine, formatOutcome } from '../../../../../test/support/changes/change-request-machine';
import { aConfigMachine, root } from '../../../../../test/support/content/config-machine';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { cliLoginFeature } from '../../access/cli-login/cli-login.feature';
import { grantRole } from '../../access/roles/commands/grant-role.command';
import { setGroupRole } from '../../access/roles/commands/set-group-role.command';
import { changeGroups } from '../../access/sso/commands/change-groups.command';
import { signIn } from '../../access/sso/commands/sign-in.command';
import { suspendAccount } from '../../access/sso/commands/suspend-account.command';
import { providerSessions } from '../../access/sso/provider-sessions.table';
import { ssoFeature } from '../../access/sso/sso.feature';
import { tokensFeature } from '../../access/tokens/tokens.feature';
import { newestClusterVersion } from '../../common/release';
import { findApprovers } from './protection/approvers';
import { changeRequestsFeature } from './change-requests.feature';
import { setProtection, setProtectionV2 } from './commands/set-protection.command';

function aMachineWithGroups(): MachineWithLog {
  const machine = aConfigMachine(changeRequestsFeature, tokensFeature, ssoFeature, cliLoginFeature);
  machine.run(setProtection, { projectId: 'p1', approvals: 3, undoHours: 0, emergency: 'admin' }, root);
  machine.run(setGroupRole, { projectId: 'p1', group: 'developers', role: 'editor', when: 'new' }, root);
  for (const [id, group] of Object.entries({ ada: 'developers', otto: 'operators', sam: 'sales' }))
    machine.run(signIn, {
      issuer: 'https://login.example.com',
      subject: id,
      email: `${id}@example.com`,
      name: null,
      groups: [group],
      adminGroup: 'operators',
      token: id,
      familyId: id,
      tokenHash: id,
      ttlMs: 60_000,
      newUserId: id,
      newPasswordHash: '-',
    });
  return machine;
}

it('counts the users that a group makes editors or administrators, until they are suspended', async () => {
  const machine = aMachineWithGroups();
  const review = {
    requiredRoles: [{ projectId: 'p1', role: 'editor' } as const],
    authors: new Set(['editor', 'root']),
    approvals: [],
  };
  const find = async () => (await findApprovers(machine.state, { actorId: 'editor' }, review)).projects;
  expect(await find()).toMatchObject([
    { members: [{ id: 'ada' }, { id: 'admin' }], administratorCount: 1, isSufficient: true },
  ]);

  const askedAt = machine.state.of(providerSessions).get('ada')?.askedAt ?? '';
  machine.run(suspendAccount, { userId: 'ada', askedAt, reason: 'unconfirmed' });
  expect(await find()).toMatchObject([{ members: [{ id: 'admin' }], administratorCount: 1, isSufficient: false }]);
});

const protection = { projectId: 'p1', approvals: 1, undoHours: 0, emergency: 'admin' } as const;

it('counts only the members of listed groups who have the role, until they leave the group', async () => {
  const machine = aMachineWithGroups();
  machine.state.clusterVersion = newestClusterVersion;
  machine.run(grantRole, { projectId: 'p1', userId: 'ada', role: 'editor' }, root);
  machine.run(setProtectionV2, { ...protection, approvers: ['group:developers', 'group:sales'] }, root);
  const review = {
    requiredRoles: [{ projectId: 'p1', role: 'editor' } as const],
    authors: new Set(['editor']),
    approvals: [],
  };
  const find = async () => (await findApprovers(machine.state, { actorId: 'editor' }, review)).projects;
  expect(await find()).toMatchObject([{ members: [{ id: 'ada' }], administratorCount: 0, hasApproverList: true }]);

  const askedAt = machine.state.of(providerSessions).get('ada')?.askedAt ?? '';
  machine.run(changeGroups, { userId: 'ada', askedAt, groups: [], adminGroup: 'operators' });
  expect(await find()).toMatchObject([{ members: [], isSufficient: false }]);
});

it('checks the list again at publication, and lets a project admin shorten it but not weaken the protection', () => {
  const requests = new ChangeRequestMachine();
  const { machine } = requests;
  machine.state.clusterVersion = newestClusterVersion;
  const protect = (fields: object): string =>
    formatOutcome(machine.attempt(setProtectionV2, { ...protection, ...fields }, { actor: 'admin' }));
  protect({ secrets: true, approvers: ['user:other', 'user:third'] });
  const request = requests.buildRequest('r1', [requests.change('a', '2')]);
  requests.open(request);
  expect(requests.approve(request, 'other').status).toBe('applied');
  expect(protect({ approvers: ['user:third'] })).toBe('applied');
  expect(formatOutcome(requests.publish(request))).toMatch(/^approval-required/);
  for (const weaker of [{ approvers: [] }, { approvers: ['user:other'] }, { secrets: false }])
    expect(protect(weaker)).toMatch(/^forbidden/);
});
