import { changeGroups } from '../../apps/server/src/access/sso/commands/change-groups.command';
import { grantLogin } from '../../apps/server/src/access/cli-login/commands/grant-login.command';
import { linkAccount } from '../../apps/server/src/access/sso/commands/link-account.command';
import { setGroupsProblem } from '../../apps/server/src/access/sso/commands/set-groups-problem.command';
import { setAccountName } from '../../apps/server/src/access/sso/commands/set-account-name.command';
import { refuseAccount } from '../../apps/server/src/access/sso/commands/refuse-account.command';
import { renewAccount } from '../../apps/server/src/access/sso/commands/renew-account.command';
import { type SignIn, signIn } from '../../apps/server/src/access/sso/commands/sign-in.command';
import { redeemLoginGrant } from '../../apps/server/src/access/cli-login/commands/redeem-login-grant.command';
import { createEnvironment } from '../../apps/server/src/changes/environments/commands/create-environment.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { revokeGroupRole } from '../../apps/server/src/access/projects/commands/revoke-group-role.command';
import { updateProject } from '../../apps/server/src/access/projects/commands/update-project.command';
import { setGroupRole } from '../../apps/server/src/access/roles/commands/set-group-role.command';
import { createUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { deleteUser } from '../../apps/server/src/access/users/commands/delete-user.command';
import { type GoldenStep, step } from './golden-step';

const issuer = 'https://login.example.com';
const login = (familyId: string) => ({ familyId, tokenHash: `token of ${familyId}`, ttlMs: 60_000 });
const signInPayload = (subject: string, familyId: string, overrides: Partial<SignIn> = {}): SignIn => ({
  issuer,
  subject,
  email: `${subject}@example.com`,
  name: `The "${subject}"`,
  ...login(familyId),
  groups: ['shop/developers'],
  adminGroup: 'operators',
  token: `sealed of ${familyId}`,
  newUserId: `id of ${subject}`,
  newPasswordHash: '-',
  ...overrides,
});
const linked = {
  issuer,
  subject: 'mia',
  userId: 'mia',
  checkedPasswordHash: 'hash of mia',
  nextPasswordHash: 'of nobody',
};

const signInSteps: readonly GoldenStep[] = [
  step('account-new', signIn, signInPayload('kim', 'kim-1')),
  step('account-known', signIn, signInPayload('kim', 'kim-2', { groups: ['operators'], newPasswordHash: null })),
  step('account-without-groups', signIn, signInPayload('kim', 'kim-3', { groups: null, token: null })),
  step(
    'account-user',
    createUser,
    { userId: 'mia', email: 'mia@example.com', name: null, passwordHash: 'hash of mia', isAdmin: false },
    'root',
  ),
  step('account-not-linked', signIn, signInPayload('mia', 'mia-1')),
  step('account-link-wrong', linkAccount, { ...linked, checkedPasswordHash: 'a guess' }),
  step('account-link', linkAccount, linked),
  step('account-link-again', linkAccount, { ...linked, checkedPasswordHash: 'of nobody' }),
  step('account-linked', signIn, signInPayload('mia', 'mia-2', { newPasswordHash: null })),
];

const plant = { projectId: 'plant', group: 'shop/developers' };
const key = (name: string) => ({ apiKeyHash: `key of ${name}`, apiKeyHint: 'Hint' });
const groupRoleSteps: readonly GoldenStep[] = [
  step(
    'group-project',
    createProject,
    { projectId: 'plant', name: 'plant', description: null, ...key('plant') },
    'root',
  ),
  step('group-role', setGroupRole, { ...plant, role: 'viewer', when: 'new' }, 'root'),
  step('group-role-again', setGroupRole, { ...plant, role: 'viewer', when: 'new' }, 'root'),
  step('group-role-change', setGroupRole, { ...plant, role: 'admin', when: 'held' }, 'root'),
  step('group-role-change-missing', setGroupRole, { ...plant, group: 'none', role: 'admin', when: 'held' }, 'root'),
  step('group-member', updateProject, { projectId: 'plant', description: 'By a "group"', ifMatch: null }, 'mia'),
  step(
    'group-environment',
    createEnvironment,
    { projectId: 'plant', environmentId: 'plant-test', name: 'test', description: null, ...key('plant-test') },
    'mia',
  ),
  step(
    'group-admin',
    createUser,
    { userId: 'lea', email: 'lea@example.com', name: null, passwordHash: '-', isAdmin: false },
    'id of kim',
  ),
];

const answer = { answerHash: 'hash of the answer' };
const cliLoginSteps: readonly GoldenStep[] = [
  step('login-grant', grantLogin, { code: 'f00d', machine: 'a "laptop"', ...answer }, 'mia'),
  step('login-grant-again', grantLogin, { code: 'f00d', machine: 'another', answerHash: null }, 'id of kim'),
  step('login-grant-take-without-answer', redeemLoginGrant, { code: 'f00d', answerHash: null, ...login('program-1') }),
  step('login-grant-take', redeemLoginGrant, { code: 'f00d', ...answer, ...login('program-2') }),
  step('login-grant-take-again', redeemLoginGrant, { code: 'f00d', ...answer, ...login('program-3') }),
  step('login-grant-typed', grantLogin, { code: 'beef', machine: 'server', answerHash: null }, 'mia'),
  step('login-grant-other', grantLogin, { code: 'cafe', machine: 'server', answerHash: null }, 'mia'),
  step('login-grant-take-displaced', redeemLoginGrant, { code: 'beef', answerHash: null, ...login('program-4') }),
];

/** Later than all earlier entries. */
const startMs = Date.parse('2027-04-01T00:00:00.000Z');
const minutesLater = (minutes: number) => ({ at: startMs + minutes * 60_000 });
const session = (minutes: number) => ({
  userId: 'id of kim',
  askedAt: new Date(startMs + minutes * 60_000).toISOString(),
});
const groupFields = { groups: ['shop/developers', 'payments'], adminGroup: 'operators' };
const renewalSteps: readonly GoldenStep[] = [
  step('account-to-renew', signIn, signInPayload('kim', 'kim-4', { newPasswordHash: null }), minutesLater(0)),
  step('account-renew', renewAccount, { ...session(0), token: 'sealed again' }, minutesLater(15)),
  step('account-renew-late', renewAccount, { ...session(0), token: 'sealed late' }, minutesLater(16)),
  step('account-groups', changeGroups, { ...session(15), ...groupFields }),
  step('account-groups-late', changeGroups, { ...session(0), ...groupFields, groups: [] }),
  step('account-groups-missing', changeGroups, { ...session(15), ...groupFields, groups: null }),
  step('account-refuse-late', refuseAccount, { ...session(0), withTokens: false }),
  step('account-refuse', refuseAccount, { ...session(15), withTokens: false }, minutesLater(30)),
  step('account-refuse-for-a-week', refuseAccount, { ...session(30), withTokens: true }),
  step('account-refuse-again', refuseAccount, { ...session(30), withTokens: true }),
];

const cleanupSteps: readonly GoldenStep[] = [
  step('group-role-revoke', revokeGroupRole, plant, 'root'),
  step('group-role-revoke-again', revokeGroupRole, plant, 'root'),
  step('account-delete', deleteUser, { userId: 'mia', ifMatch: null }, 'root'),
  step('account-deleted', signIn, signInPayload('mia', 'mia-3', { newPasswordHash: null })),
];

const kim = { issuer, subject: 'kim' };
/** Kept separate because they were appended to the log after `accountSteps`. */
export const accountNameSteps: readonly GoldenStep[] = [
  step('account-name', setAccountName, { ...kim, name: 'Kim "Ω"' }),
  step('account-name-gone', setAccountName, { ...kim, name: null }),
  step('account-name-again', setAccountName, { ...kim, name: 'Kim' }),
  step('account-name-of-nobody', setAccountName, { issuer, subject: 'nobody', name: 'Nobody' }),
];

export const groupsProblemSteps: readonly GoldenStep[] = [
  step('groups-problem', setGroupsProblem, { userId: 'mia', problem: 'too-many' }),
  step('groups-problem-gone', setGroupsProblem, { userId: 'mia', problem: null }),
  step('groups-problem-again', setGroupsProblem, { userId: 'mia', problem: 'not-sent' }),
  step('groups-problem-of-nobody', setGroupsProblem, { userId: 'nobody', problem: 'unavailable' }),
];

/** `kim` is a new SSO user and `mia` an existing user. Both are in a group that is granted a role. */
export const accountSteps: readonly GoldenStep[] = [
  ...signInSteps,
  ...groupRoleSteps,
  ...cliLoginSteps,
  ...renewalSteps,
  ...cleanupSteps,
];
