import { changeGroups } from '../../apps/server/src/access/sso/commands/change-groups.command';
import { grantLogin } from '../../apps/server/src/access/cli-login/commands/grant-login.command';
import { linkAccount } from '../../apps/server/src/access/sso/commands/link-account.command';
import { setAccountName } from '../../apps/server/src/access/sso/commands/set-account-name.command';
import { setGroupsProblem } from '../../apps/server/src/access/sso/commands/set-groups-problem.command';
import { noteFailedCheck } from '../../apps/server/src/access/sso/commands/note-failed-check.command';
import { refuseAccount } from '../../apps/server/src/access/sso/commands/refuse-account.command';
import { renewAccount } from '../../apps/server/src/access/sso/commands/renew-account.command';
import { resumeAccount } from '../../apps/server/src/access/sso/commands/resume-account.command';
import { signIn, signInV2 } from '../../apps/server/src/access/sso/commands/sign-in.command';
import { suspendAccount } from '../../apps/server/src/access/sso/commands/suspend-account.command';
import {
  redeemLoginGrant,
  redeemLoginGrantV2,
} from '../../apps/server/src/access/cli-login/commands/redeem-login-grant.command';
import { loginGrants } from '../../apps/server/src/access/cli-login/login-grants.table';
import { providerSessions } from '../../apps/server/src/access/sso/provider-sessions.table';
import { revokeGroupRole } from '../../apps/server/src/access/projects/commands/revoke-group-role.command';
import { setGroupRole } from '../../apps/server/src/access/roles/commands/set-group-role.command';
import { groupRoles } from '../../apps/server/src/access/roles/roles.table';
import { accounts as accountRows } from '../../apps/server/src/access/users/accounts.table';
import { unlinkUser } from '../../apps/server/src/access/users/commands/unlink-user.command';
import { sessionKinds } from '../../apps/server/src/access/users/refresh-family.entity';
import type { CommandDefinition } from '../../apps/server/src/storage/consensus/command';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import type { GeneratorContext } from './generator-context';
import { text } from './random-strings';

/** Only a few groups, so that users are often in one that has a role. */
const groups = ['operators', 'shop/developers', '/Shop "Ω"'];
const aGroup = (context: GeneratorContext): string =>
  context.pick.chance(0.9) ? context.pick.of(groups) : text(context.pick, 'group');
const providerClaims = (context: GeneratorContext) => ({
  groups: context.orNull(() => [aGroup(context), aGroup(context)]),
  adminGroup: context.orNull(() => 'operators'),
});
const login = (context: GeneratorContext) => ({
  familyId: context.newId('family'),
  tokenHash: context.newId('token'),
  ttlMs: context.pick.below(20_000),
});

/** Picks an existing account or a new one. */
function anAccount(context: GeneratorContext): { readonly issuer: string; readonly subject: string } {
  const existing = [...context.state.withDeleted(accountRows).all()];
  if (existing.length === 0 || context.pick.chance(0.4))
    return { issuer: context.pick.of(['one', 'other']), subject: text(context.pick, 'subject') };
  const { issuer, subject } = context.pick.of(existing);
  return { issuer, subject };
}

/**
 * Picks a provider session, usually with its current `askedAt` (the time at which the identity provider was last
 * checked).
 */
function aSession(context: GeneratorContext): { readonly userId: string; readonly askedAt: string } {
  const existing = [...context.state.of(providerSessions).all()];
  if (existing.length === 0 || context.pick.chance(0.1))
    return { userId: context.userId(), askedAt: new Date(context.atMs).toISOString() };
  const { userId, askedAt } = context.pick.of(existing);
  return { userId, askedAt: context.pick.chance(0.9) ? askedAt : new Date(context.atMs + 1).toISOString() };
}

function aGroupRole(context: GeneratorContext): { readonly projectId: string; readonly group: string } {
  const existing = [...context.state.of(groupRoles).all()];
  if (existing.length === 0 || context.pick.chance(0.3))
    return { projectId: context.projectId(), group: aGroup(context) };
  const { projectId, group } = context.pick.of(existing);
  return { projectId, group };
}

/** Picks a login grant, usually an existing one with its matching `answerHash`. */
function aGrant(context: GeneratorContext): { readonly code: string; readonly answerHash: string | null } {
  const existing = [...context.state.of(loginGrants).all()];
  if (existing.length === 0 || context.pick.chance(0.1)) return { code: context.newId('code'), answerHash: null };
  const { code, answerHash } = context.pick.of(existing);
  return { code, answerHash: context.pick.chance(0.9) ? answerHash : 'a guess' };
}

/** Turns the generator of a command that starts a session into one for the version that stores its client. */
export const withClient =
  (command: object, generate: ProposalGenerator): ProposalGenerator =>
  (context) => {
    const client = { kind: context.pick.of(sessionKinds), machine: context.orNull(() => text(context.pick, 'host')) };
    return { command: command as CommandDefinition, payload: { ...generate(context).payload, client } };
  };

const aRedemption = generatorFor(redeemLoginGrant, (context) => ({ ...aGrant(context), ...login(context) }));

const rowConsumingGenerators: readonly ProposalGenerator[] = [
  aRedemption,
  withClient(redeemLoginGrantV2, aRedemption),
  generatorFor(revokeGroupRole, aGroupRole),
];

const aSignIn = generatorFor(signIn, (context) => ({
  ...anAccount(context),
  email: text(context.pick, 'mail'),
  name: context.orNull(() => text(context.pick, 'name')),
  ...providerClaims(context),
  ...login(context),
  token: context.orNull(() => context.newId('sealed')),
  newUserId: context.newId('user'),
  newPasswordHash: context.pick.chance(0.9) ? context.newId('hash') : null,
}));

export const accountGenerators: readonly ProposalGenerator[] = [
  aSignIn,
  withClient(signInV2, aSignIn),
  generatorFor(linkAccount, (context) => {
    const userId = context.userId();
    const hashes = { checkedPasswordHash: context.passwordHash(userId), nextPasswordHash: context.newId('hash') };
    return { ...anAccount(context), userId, ...hashes };
  }),
  generatorFor(setAccountName, (context) => ({
    ...anAccount(context),
    name: context.orNull(() => text(context.pick, 'name')),
  })),
  generatorFor(setGroupsProblem, (context) => ({
    userId: context.userId(),
    problem: context.orNull(() => context.pick.of(['too-many', 'not-sent', 'unavailable'] as const)),
  })),
  generatorFor(renewAccount, (context) => ({ ...aSession(context), token: context.newId('sealed') })),
  generatorFor(changeGroups, (context) => ({ ...aSession(context), ...providerClaims(context) })),
  generatorFor(refuseAccount, (context) => ({ ...aSession(context), withTokens: context.pick.chance(0.5) })),
  generatorFor(noteFailedCheck, (context) => {
    const { userId, askedAt } = aSession(context);
    return { userId, askedAt: context.orNull(() => askedAt), token: context.newId('sealed') };
  }),
  generatorFor(suspendAccount, (context) => ({
    ...aSession(context),
    reason: context.pick.of(['rejected', 'unconfirmed'] as const),
  })),
  generatorFor(resumeAccount, (context) => ({ userId: aSession(context).userId })),
  generatorFor(unlinkUser, (context) => ({ userId: aSession(context).userId })),
  generatorFor(grantLogin, (context) => ({
    code: context.newId('code'),
    answerHash: context.orNull(() => 'an answer'),
    machine: text(context.pick, 'machine'),
  })),
  generatorFor(setGroupRole, (context) => ({
    ...aGroupRole(context),
    role: context.role(),
    when: context.pick.of(['new', 'held'] as const),
  })),
  ...rowConsumingGenerators,
];

/** Weighted higher, because the rows that these commands need are short-lived. */
export const frequentAccountGenerators: readonly ProposalGenerator[] = [
  ...rowConsumingGenerators,
  ...rowConsumingGenerators,
];
