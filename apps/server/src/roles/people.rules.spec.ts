import { aMachineWithMembers } from '../../../../test/support/members';
import { accountsFeature } from '../accounts/accounts.feature';
import { linkAccount } from '../accounts/commands/link-account.command';
import { nameAccount } from '../accounts/commands/name-account.command';
import { updateUser } from '../users/commands/update-user.command';
import { namesOf } from './people.rules';

const issuer = 'https://login.example.com';

describe('the display names of SSO users', () => {
  const log = aMachineWithMembers(accountsFeature);
  const nameOf = (userId: string) => (userId === 'edith' ? 'Edith Clarke' : 'Stan Ulam');
  for (const userId of ['edith', 'stan']) {
    const hashes = { checkedPasswordHash: `${userId}-hash`, nextPasswordHash: '-' };
    log.run(linkAccount, { issuer, subject: userId, userId, ...hashes });
    log.run(nameAccount, { issuer, subject: userId, name: nameOf(userId) });
  }
  log.run(updateUser, { userId: 'vic', name: 'Edith Clarke', ifMatch: null }, { actor: 'vic' });

  const seenBy = (actorId: string): readonly string[] =>
    namesOf(log.state, { actorId }, ['root', 'edith', 'vic', 'stan', 'nobody']).map(({ name }) => name);

  it('are visible to users who share a project with them, and to system administrators', () => {
    expect(seenBy('vic')).toEqual(['Edith Clarke']);
    expect(seenBy('stan')).toEqual(['Stan Ulam']);
    expect(seenBy('root')).toEqual(['Edith Clarke', 'Stan Ulam']);
  });

  it('are removed when the provider stops returning a name', () => {
    log.run(nameAccount, { issuer, subject: 'stan', name: null });
    expect(seenBy('root')).toEqual(['Edith Clarke']);
  });
});
