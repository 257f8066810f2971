import { aConfigMachine, root } from '../../../../../test/support/config-machine';
import { cliLoginFeature } from '../../access/cli-login/cli-login.feature';
import { setGroupRole } from '../../access/roles/commands/set-group-role.command';
import { signIn } from '../../access/sso/commands/sign-in.command';
import { suspendAccount } from '../../access/sso/commands/suspend-account.command';
import { providerSessions } from '../../access/sso/provider-sessions.table';
import { ssoFeature } from '../../access/sso/sso.feature';
import { tokensFeature } from '../../access/tokens/tokens.feature';
import { findApprovers } from './approvers';
import { changeRequestsFeature } from './change-requests.feature';
import { setProtection } from './commands/set-protection.command';

it('counts the users that a group makes editors or administrators, until they are suspended', async () => {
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
