import { changeGroups } from '../../apps/server/src/accounts/commands/change-groups.command';
import { grantLogin } from '../../apps/server/src/accounts/commands/grant-login.command';
import { linkAccount } from '../../apps/server/src/accounts/commands/link-account.command';
import { nameAccount } from '../../apps/server/src/accounts/commands/name-account.command';
import { noteFailedCheck } from '../../apps/server/src/accounts/commands/note-failed-check.command';
import { refuseAccount } from '../../apps/server/src/accounts/commands/refuse-account.command';
import { renewAccount } from '../../apps/server/src/accounts/commands/renew-account.command';
import { resumeAccount } from '../../apps/server/src/accounts/commands/resume-account.command';
import { signIn } from '../../apps/server/src/accounts/commands/sign-in.command';
import { suspendAccount } from '../../apps/server/src/accounts/commands/suspend-account.command';
import { takeLogin } from '../../apps/server/src/accounts/commands/take-login.command';
import { loginGrants } from '../../apps/server/src/accounts/login-grants.table';
import { providerSessions } from '../../apps/server/src/accounts/provider-sessions.table';
import { revokeGroupRole } from '../../apps/server/src/projects/commands/revoke-group-role.command';
import { setGroupRole } from '../../apps/server/src/roles/commands/set-group-role.command';
import { groupRoles } from '../../apps/server/src/roles/roles.table';
import { accounts as accountRows } from '../../apps/server/src/users/accounts.table';
import { unlinkUser } from '../../apps/server/src/users/commands/unlink-user.command';
import type { Maker } from './attempt';
import { makes } from './attempt';
import type { Surroundings } from './surroundings';
import { text } from './texts';

/** Only a few groups, so that users are often in one that has a role. */
const groups = ['operators', 'shop/developers', '/Shop "Ω"'];
const aGroup = (a: Surroundings): string => (a.pick.chance(0.9) ? a.pick.of(groups) : text(a.pick, 'group'));
const provided = (a: Surroundings) => ({
  groups: a.orNull(() => [aGroup(a), aGroup(a)]),
  adminGroup: a.orNull(() => 'operators'),
});
const login = (a: Surroundings) => ({
  ...{ familyId: a.mint('family'), tokenHash: a.mint('token'), ttlMs: a.pick.below(20_000) },
});

/** Picks an existing account or a new one. */
function anAccount(a: Surroundings): { readonly issuer: string; readonly subject: string } {
  const held = [...a.state.withDeleted(accountRows).all()];
  if (held.length === 0 || a.pick.chance(0.4))
    return { issuer: a.pick.of(['one', 'other']), subject: text(a.pick, 'subject') };
  const { issuer, subject } = a.pick.of(held);
  return { issuer, subject };
}

/** Picks a provider session, usually with its current `askedAt`. */
function aSession(a: Surroundings): { readonly userId: string; readonly askedAt: string } {
  const held = [...a.state.of(providerSessions).all()];
  if (held.length === 0 || a.pick.chance(0.1)) return { userId: a.userId(), askedAt: new Date(a.atMs).toISOString() };
  const { userId, askedAt } = a.pick.of(held);
  return { userId, askedAt: a.pick.chance(0.9) ? askedAt : new Date(a.atMs + 1).toISOString() };
}

function aGroupRole(a: Surroundings): { readonly projectId: string; readonly group: string } {
  const held = [...a.state.of(groupRoles).all()];
  if (held.length === 0 || a.pick.chance(0.3)) return { projectId: a.projectId(), group: aGroup(a) };
  const { projectId, group } = a.pick.of(held);
  return { projectId, group };
}

/** Picks a login grant, usually an existing one with its matching answer. */
function aGrant(a: Surroundings): { readonly code: string; readonly answerHash: string | null } {
  const held = [...a.state.of(loginGrants).all()];
  if (held.length === 0 || a.pick.chance(0.1)) return { code: a.mint('code'), answerHash: null };
  const { code, answerHash } = a.pick.of(held);
  return { code, answerHash: a.pick.chance(0.9) ? answerHash : 'a guess' };
}

const ends: readonly Maker[] = [
  makes(takeLogin, (a) => ({ ...aGrant(a), ...login(a) })),
  makes(revokeGroupRole, aGroupRole),
];

export const accounts: readonly Maker[] = [
  makes(signIn, (a) => ({
    ...{ ...anAccount(a), email: text(a.pick, 'mail'), name: a.orNull(() => text(a.pick, 'name')) },
    ...{ ...provided(a), ...login(a), token: a.orNull(() => a.mint('sealed')) },
    ...{ newUserId: a.mint('user'), newPasswordHash: a.pick.chance(0.9) ? a.mint('hash') : null },
  })),
  makes(linkAccount, (a) => {
    const userId = a.userId();
    const hashes = { checkedPasswordHash: a.passwordHash(userId), nextPasswordHash: a.mint('hash') };
    return { ...anAccount(a), userId, ...hashes };
  }),
  makes(nameAccount, (a) => ({ ...anAccount(a), name: a.orNull(() => text(a.pick, 'name')) })),
  makes(renewAccount, (a) => ({ ...aSession(a), token: a.mint('sealed') })),
  makes(changeGroups, (a) => ({ ...aSession(a), ...provided(a) })),
  makes(refuseAccount, (a) => ({ ...aSession(a), withTokens: a.pick.chance(0.5) })),
  makes(noteFailedCheck, (a) => {
    const { userId, askedAt } = aSession(a);
    return { userId, askedAt: a.orNull(() => askedAt), token: a.mint('sealed') };
  }),
  makes(suspendAccount, (a) => ({ ...aSession(a), reason: a.pick.of(['rejected', 'unconfirmed'] as const) })),
  makes(resumeAccount, (a) => ({ userId: aSession(a).userId })),
  makes(unlinkUser, (a) => ({ userId: aSession(a).userId })),
  makes(grantLogin, (a) => ({
    ...{ code: a.mint('code'), answerHash: a.orNull(() => 'an answer'), machine: text(a.pick, 'machine') },
  })),
  makes(setGroupRole, (a) => ({
    ...{ ...aGroupRole(a), role: a.role(), when: a.pick.of(['new', 'held'] as const) },
  })),
  ...ends,
];

/** Weighted higher, because the rows that these commands need are short-lived. */
export const frequentAccounts: readonly Maker[] = [...ends, ...ends];
