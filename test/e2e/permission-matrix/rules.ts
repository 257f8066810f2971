import { type Actor, actorNames } from './actors';

export type Verdict =
  | 'allowed'
  | 'forbidden'
  /** 404: the project is hidden from non-members. */
  | 'hidden'
  /** 404: the changeset changed no project that the caller can see. */
  | 'hidden changeset'
  /** 404: the change request affects no project that the caller can see. */
  | 'hidden request'
  /** 404: the rollout is in a project that the caller cannot see. */
  | 'hidden rollout'
  /** 404: the team has no role in a project that the caller can see. */
  | 'hidden team'
  | 'unauthenticated'
  | 'token-expired';
export type Rule = Readonly<Record<Actor, Verdict>>;

const unauthenticatedVerdicts = {
  nobody: 'unauthenticated',
  'limited API key': 'unauthenticated',
  'expired token': 'token-expired',
  'deleted user': 'unauthenticated',
} as const;
/** API tokens are forbidden by default. Wrap the rule in `allowApiTokens` to permit them. */
const verdicts = (
  ...[admin, projectAdmin, editor, viewer, stranger]: readonly [Verdict, Verdict, Verdict, Verdict, Verdict]
): Rule => ({
  'system admin': admin,
  'system admin API token': 'forbidden',
  'backup token': 'forbidden',
  'audit token': 'forbidden',
  'project admin': projectAdmin,
  'manage token': 'forbidden',
  editor,
  viewer,
  stranger,
  ...unauthenticatedVerdicts,
});

/** The manage token belongs to the project admin. */
export const allowManageTokens = (rule: Rule): Rule => ({ ...rule, 'manage token': rule['project admin'] });

/** An API token has the same access as its owner. */
export const allowApiTokens = (rule: Rule): Rule => ({
  ...allowManageTokens(rule),
  'system admin API token': rule['system admin'],
});

export const allowAuditTokens = (rule: Rule): Rule => ({ ...rule, 'audit token': 'allowed' });

export const anybody = Object.fromEntries(actorNames.map((actor) => [actor, 'allowed'])) as Rule;
export const anyUser = verdicts('allowed', 'allowed', 'allowed', 'allowed', 'allowed');
/** Schemas are visible to all users. */
export const adminsOfSchema = verdicts('allowed', 'allowed', 'forbidden', 'forbidden', 'forbidden');
export const systemAdmin = verdicts('allowed', 'forbidden', 'forbidden', 'forbidden', 'forbidden');
export const systemAdminOrBackupToken: Rule = { ...systemAdmin, 'backup token': 'allowed' };
/** The target user is the viewer. */
export const targetUserOrAdmin = verdicts('allowed', 'forbidden', 'forbidden', 'allowed', 'forbidden');
export const targetUserOnly = verdicts('forbidden', 'forbidden', 'forbidden', 'allowed', 'forbidden');
export const members = verdicts('allowed', 'allowed', 'allowed', 'allowed', 'hidden');
export const membersOfChangeset = verdicts('allowed', 'allowed', 'allowed', 'allowed', 'hidden changeset');
export const editorsOfChangeset = verdicts('allowed', 'allowed', 'allowed', 'forbidden', 'hidden changeset');
export const adminsOfChangeset = verdicts('allowed', 'allowed', 'forbidden', 'forbidden', 'hidden changeset');
export const membersOfRequest = verdicts('allowed', 'allowed', 'allowed', 'allowed', 'hidden request');
export const editorsOfRequest = verdicts('allowed', 'allowed', 'allowed', 'forbidden', 'hidden request');
export const adminsOfRequest = verdicts('allowed', 'allowed', 'forbidden', 'forbidden', 'hidden request');
/** The system administrator opened the change request. */
export const authorOfRequest = verdicts('allowed', 'forbidden', 'forbidden', 'forbidden', 'hidden request');
/** The protection lists the editor and the viewer, who lacks the role. */
export const listedApprovers = verdicts('forbidden', 'forbidden', 'allowed', 'forbidden', 'hidden request');
export const membersOfRollout = verdicts('allowed', 'allowed', 'allowed', 'allowed', 'hidden rollout');
export const editorsOfRollout = verdicts('allowed', 'allowed', 'allowed', 'forbidden', 'hidden rollout');
export const membersOfTeamProject = verdicts('allowed', 'allowed', 'allowed', 'allowed', 'hidden team');
export const editors = verdicts('allowed', 'allowed', 'allowed', 'forbidden', 'hidden');
export const projectAdmins = verdicts('allowed', 'allowed', 'forbidden', 'forbidden', 'hidden');
export const projectManagers = allowManageTokens(projectAdmins);
/** Like `systemAdminOfProject`, but for a deleted project, which is hidden from everyone else. */
export const onlySystemAdmin = allowManageTokens(verdicts('allowed', 'hidden', 'hidden', 'hidden', 'hidden'));
export const systemAdminOfProject = verdicts('allowed', 'forbidden', 'forbidden', 'forbidden', 'hidden');
