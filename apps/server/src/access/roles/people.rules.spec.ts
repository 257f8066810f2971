import { aMachineWithMembers } from '../../../../../test/support/access/members';
import { ssoFeature } from '../sso/sso.feature';
import { linkAccount } from '../sso/commands/link-account.command';
import { setAccountName } from '../sso/commands/set-account-name.command';
import { updateUser } from '../users/commands/update-user.command';
import { findDisplayNames } from './people.rules';

const issuer = 'https://login.example.com';

describe('the display names of SSO users', () => {
  const machine = aMachineWithMembers(ssoFeature);
  const nameOf = (userId: string) => (userId === 'edith' ? 'Edith Clarke' : 'Stan Ulam');
  for (const userId of ['edith', 'stan']) {
    const hashes = { checkedPasswordHash: `${userId}-hash`, nextPasswordHash: '-' };
    machine.run(linkAccount, { issuer, subject: userId, userId, ...hashes });
    machine.run(setAccountName, { issuer, subject: userId, name: nameOf(userId) });
  }
  machine.run(updateUser, { userId: 'vic', name: 'Edith Clarke', ifMatch: null }, { actor: 'vic' });

  const seenBy = (actorId: string): readonly string[] =>
    findDisplayNames(machine.state, { actorId }, ['root', 'edith', 'vic', 'stan', 'nobody']).map(({ name }) => name);

  it('are visible to users who share a project with them, and to system administrators', () => {
    expect(seenBy('vic')).toEqual(['Edith Clarke']);
    expect(seenBy('stan')).toEqual(['Stan Ulam']);
    expect(seenBy('root')).toEqual(['Edith Clarke', 'Stan Ulam']);
  });

  it('are removed when the provider stops returning a name', () => {
    machine.run(setAccountName, { issuer, subject: 'stan', name: null });
    expect(seenBy('root')).toEqual(['Edith Clarke']);
  });
});
