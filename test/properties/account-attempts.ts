import { changeGroups } from '../../apps/server/src/sso/commands/change-groups.command';
import { grantLogin } from '../../apps/server/src/cli-login/commands/grant-login.command';
import { linkAccount } from '../../apps/server/src/sso/commands/link-account.command';
import { setAccountName } from '../../apps/server/src/sso/commands/name-account.command';
import { noteFailedCheck } from '../../apps/server/src/sso/commands/note-failed-check.command';
import { refuseAccount } from '../../apps/server/src/sso/commands/refuse-account.command';
import { renewAccount } from '../../apps/server/src/sso/commands/renew-account.command';
import { resumeAccount } from '../../apps/server/src/sso/commands/resume-account.command';
import { signIn } from '../../apps/server/src/sso/commands/sign-in.command';
import { suspendAccount } from '../../apps/server/src/sso/commands/suspend-account.command';
import { redeemLoginGrant } from '../../apps/server/src/cli-login/commands/redeem-login-grant.command';
import { loginGrants } from '../../apps/server/src/cli-login/login-grants.table';
import { providerSessions } from '../../apps/server/src/sso/provider-sessions.table';
import { revokeGroupRole } from '../../apps/server/src/projects/commands/revoke-group-role.command';
import { setGroupRole } from '../../apps/server/src/roles/commands/set-group-role.command';
import { groupRoles } from '../../apps/server/src/roles/roles.table';
import { accounts as accountRows } from '../../apps/server/src/users/accounts.table';
import { unlinkUser } from '../../apps/server/src/users/commands/unlink-user.command';
import type { ProposalGenerator } from './attempt';
import { generatorFor } from './attempt';
import type { GeneratorContext } from './generator-context';
import { text } from './texts';

/** Only a few groups, so that users are often in one that has a role. */
const groups = ['operators', 'shop/developers', '/Shop "Ω"'];
const aGroup = (a: GeneratorContext): string => (a.pick.chance(0.9) ? a.pick.of(groups) : text(a.pick, 'group'));
const providerClaims = (a: GeneratorContext) => ({
  groups: a.orNull(() => [aGroup(a), aGroup(a)]),
  adminGroup: a.orNull(() => 'operators'),
});
const login = (a: GeneratorContext) => ({
  familyId: a.newId('family'),
  tokenHash: a.newId('token'),
  ttlMs: a.pick.below(20_000),
});

/** Picks an existing account or a new one. */
function anAccount(a: GeneratorContext): { readonly issuer: string; readonly subject: string } {
  const existing = [...a.state.withDeleted(accountRows).all()];
  if (existing.length === 0 || a.pick.chance(0.4))
    return { issuer: a.pick.of(['one', 'other']), subject: text(a.pick, 'subject') };
  const { issuer, subject } = a.pick.of(existing);
  return { issuer, subject };
}

/** Picks a provider session, usually with its current `askedAt`. */
function aSession(a: GeneratorContext): { readonly userId: string; readonly askedAt: string } {
  const existing = [...a.state.of(providerSessions).all()];
  if (existing.length === 0 || a.pick.chance(0.1))
    return { userId: a.userId(), askedAt: new Date(a.atMs).toISOString() };
  const { userId, askedAt } = a.pick.of(existing);
  return { userId, askedAt: a.pick.chance(0.9) ? askedAt : new Date(a.atMs + 1).toISOString() };
}

function aGroupRole(a: GeneratorContext): { readonly projectId: string; readonly group: string } {
  const existing = [...a.state.of(groupRoles).all()];
  if (existing.length === 0 || a.pick.chance(0.3)) return { projectId: a.projectId(), group: aGroup(a) };
  const { projectId, group } = a.pick.of(existing);
  return { projectId, group };
}

/** Picks a login grant, usually an existing one with its matching answer. */
function aGrant(a: GeneratorContext): { readonly code: string; readonly answerHash: string | null } {
  const existing = [...a.state.of(loginGrants).all()];
  if (existing.length === 0 || a.pick.chance(0.1)) return { code: a.newId('code'), answerHash: null };
  const { code, answerHash } = a.pick.of(existing);
  return { code, answerHash: a.pick.chance(0.9) ? answerHash : 'a guess' };
}

const consumers: readonly ProposalGenerator[] = [
  generatorFor(redeemLoginGrant, (a) => ({ ...aGrant(a), ...login(a) })),
  generatorFor(revokeGroupRole, aGroupRole),
];

export const accounts: readonly ProposalGenerator[] = [
  generatorFor(signIn, (a) => ({
    ...anAccount(a),
    email: text(a.pick, 'mail'),
    name: a.orNull(() => text(a.pick, 'name')),
    ...providerClaims(a),
    ...login(a),
    token: a.orNull(() => a.newId('sealed')),
    newUserId: a.newId('user'),
    newPasswordHash: a.pick.chance(0.9) ? a.newId('hash') : null,
  })),
  generatorFor(linkAccount, (a) => {
    const userId = a.userId();
    const hashes = { checkedPasswordHash: a.passwordHash(userId), nextPasswordHash: a.newId('hash') };
    return { ...anAccount(a), userId, ...hashes };
  }),
  generatorFor(setAccountName, (a) => ({ ...anAccount(a), name: a.orNull(() => text(a.pick, 'name')) })),
  generatorFor(renewAccount, (a) => ({ ...aSession(a), token: a.newId('sealed') })),
  generatorFor(changeGroups, (a) => ({ ...aSession(a), ...providerClaims(a) })),
  generatorFor(refuseAccount, (a) => ({ ...aSession(a), withTokens: a.pick.chance(0.5) })),
  generatorFor(noteFailedCheck, (a) => {
    const { userId, askedAt } = aSession(a);
    return { userId, askedAt: a.orNull(() => askedAt), token: a.newId('sealed') };
  }),
  generatorFor(suspendAccount, (a) => ({ ...aSession(a), reason: a.pick.of(['rejected', 'unconfirmed'] as const) })),
  generatorFor(resumeAccount, (a) => ({ userId: aSession(a).userId })),
  generatorFor(unlinkUser, (a) => ({ userId: aSession(a).userId })),
  generatorFor(grantLogin, (a) => ({
    code: a.newId('code'),
    answerHash: a.orNull(() => 'an answer'),
    machine: text(a.pick, 'machine'),
  })),
  generatorFor(setGroupRole, (a) => ({
    ...aGroupRole(a),
    role: a.role(),
    when: a.pick.of(['new', 'held'] as const),
  })),
  ...consumers,
];

/** Weighted higher, because the rows that these commands need are short-lived. */
export const frequentAccounts: readonly ProposalGenerator[] = [...consumers, ...consumers];
