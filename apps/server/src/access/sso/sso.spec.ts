import { aMachineWithUsers, asRoot } from '../../../../../test/support/access/members';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { createToken } from '../tokens/commands/create-token.command';
import { tokens } from '../tokens/tokens.table';
import { tokensFeature } from '../tokens/tokens.feature';
import { deleteUser } from '../users/commands/delete-user.command';
import { restoreUser } from '../users/commands/restore-user.command';
import { refreshFamilies } from '../users/refresh-families.table';
import { userGroups } from '../users/user-groups.table';
import { ssoFeature } from './sso.feature';
import { changeGroups } from './commands/change-groups.command';
import { linkAccount } from './commands/link-account.command';
import { refuseAccount } from './commands/refuse-account.command';
import { renewAccount } from './commands/renew-account.command';
import { type SignIn, signIn } from './commands/sign-in.command';
import { providerSessions } from './provider-sessions.table';

let log: MachineWithLog;
beforeEach(() => (log = aMachineWithUsers(tokensFeature, ssoFeature)));

let signInCount = 0;
const aSignIn = (overrides: Partial<SignIn> = {}): SignIn => {
  const familyId = `login-${++signInCount}`;
  return {
    issuer: 'https://login.example.com',
    subject: 'ada',
    email: 'ada@example.com',
    name: null,
    groups: ['developers'],
    adminGroup: 'operators',
    token: `encrypted ${signInCount}`,
    familyId,
    tokenHash: familyId,
    ttlMs: 60_000,
    newUserId: 'ada',
    newPasswordHash: '-',
    ...overrides,
  };
};
const signInAsAda = (overrides?: Partial<SignIn>) => log.run(signIn, aSignIn(overrides));
const session = () => log.machine.state.of(providerSessions).get('ada');
const countSessions = (): number => [...log.machine.state.of(refreshFamilies).list('byUser', ['ada'])].length;
const groups = (): readonly string[] =>
  Array.from(log.machine.state.of(userGroups).list('byUser', ['ada']), ({ group }) => group);

describe('a check result that predates the latest sign-in', () => {
  it('does not end sessions, change groups or replace the refresh token', () => {
    signInAsAda();
    const check = { userId: 'ada', askedAt: session()?.askedAt ?? '' };
    signInAsAda({ groups: ['payments'] });
    log.run(refuseAccount, { ...check, withTokens: false });
    log.run(changeGroups, { ...check, groups: [], adminGroup: null });
    log.run(renewAccount, { ...check, token: 'late' });
    expect([countSessions(), groups(), session()?.token]).toEqual([2, ['payments'], `encrypted ${signInCount}`]);
  });
});

describe('a user rejected by the identity provider', () => {
  const rejectAccount = (withTokens: boolean) =>
    log.run(refuseAccount, { userId: 'ada', askedAt: session()?.askedAt ?? '', withTokens });
  const createApiToken = () =>
    log.run(
      createToken,
      { userId: 'ada', tokenId: 'ci', tokenHash: 'ci', ttlMs: 1e9, name: 'CI', projectId: null, role: null },
      { actor: 'ada' },
    );

  it('loses sessions on the first rejection and API tokens on the second', () => {
    signInAsAda();
    createApiToken();
    rejectAccount(false);
    expect([countSessions(), session()?.token, log.machine.state.of(tokens).size]).toEqual([0, '', 1]);
    rejectAccount(true);
    expect([session(), log.machine.state.of(tokens).size]).toEqual([undefined, 0]);
  });

  it('is restored by signing in, even if the provider issues no refresh token', () => {
    signInAsAda();
    rejectAccount(false);
    signInAsAda({ token: null });
    expect([countSessions(), session()]).toEqual([1, undefined]);
  });
});

it('links an SSO account to an existing user only with the password, and to one user only', () => {
  const asStan = { subject: 'stan', email: 'stan@example.com' };
  expect(log.attempt(signIn, aSignIn(asStan))).toMatchObject({ code: 'account-not-linked' });
  const { issuer, subject } = aSignIn(asStan);
  const link = (userId: string, checkedPasswordHash: string) =>
    log.attempt(linkAccount, { issuer, subject, userId, checkedPasswordHash, nextPasswordHash: 'random-hash' });
  expect(link('stan', 'a guess')).toMatchObject({ code: 'invalid-credentials' });
  expect(link('stan', 'stan-hash')).toMatchObject({ status: 'applied' });
  expect(link('vic', 'vic-hash')).toMatchObject({ code: 'account-linked' });
  expect(signInAsAda(asStan)).toMatchObject({ userId: 'stan' });
});

it('rejects the SSO account of a deleted user, and accepts it again once the user is restored', () => {
  signInAsAda();
  log.run(deleteUser, { userId: 'ada', ifMatch: null }, asRoot);
  expect(() => signInAsAda({ newUserId: 'another' })).toThrow('sign-in-refused');
  log.run(restoreUser, { userId: 'ada' }, asRoot);
  expect(signInAsAda({ newUserId: 'another' })).toMatchObject({ userId: 'ada' });
});
