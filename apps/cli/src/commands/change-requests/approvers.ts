import { formatCount } from '@config-guardian/values';
import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Project } from '../../api/find-project';
import type { Context } from '../shared/command';
import type { ChangeRequest } from './change-request';
import { warnAboutFailedCheck } from './failed-checks';

type Approvers = ApiSchemas['ApproversDto'];

/** Warns if the change request needs more approvals than there are users who can give them. */
export async function warnAboutMissingApprovers(
  { api, out }: Pick<Context, 'api' | 'out'>,
  { id, state }: ChangeRequest,
): Promise<void> {
  if (state !== 'open') return;
  // API tokens cannot list approvers, and the change request is open either way.
  const approvers = await api.get<Approvers>(`/v1/requests/${id}/approvers`).catch(() => undefined);
  for (const warning of describeShortfalls('This change request', approvers)) out.message(warning);
}

/** Warns if too few users could approve the caller's next change in the project. */
export async function warnIfProjectLacksApprovers(
  { api, out }: Pick<Context, 'api' | 'out'>,
  { id: projectId, name }: Project,
): Promise<void> {
  const changes = [{ projectId, operation: 'update' }];
  const approvers = await api
    .change<Approvers>('POST', '/v1/approvers', { changes })
    .catch(warnAboutFailedCheck({ out }, 'approvers'));
  for (const warning of describeShortfalls(`A change of yours in ${name}`, approvers)) out.message(warning);
}

function describeShortfalls(subject: string, approvers: Approvers | undefined): readonly string[] {
  const lacking = approvers?.projects.filter(({ isSufficient }) => !isSufficient) ?? [];
  return lacking.map(({ missing, role, memberCount, administratorCount, hasApproverList }) => {
    const count = memberCount + administratorCount;
    const available = count === 0 ? 'no other user' : `only ${formatCount(count, 'other user')}`;
    const advice = hasApproverList
      ? `Approvers must be listed in the protection and have the ${role} role. A group's members count once they have signed in.`
      : `An admin must give more users the ${role} role.`;
    return `Warning: ${subject} needs ${formatCount(missing, 'approval')}, but ${available} can approve. ${advice}`;
  });
}

/** Replaces `team:ID` with `team:NAME`, and `user:ID` with the email address if the caller can look it up. */
export async function nameApprovers(
  api: Api,
  { id }: Project,
  approvers: readonly string[],
  teams: readonly ApiSchemas['NamedTeamDto'][] = [],
): Promise<string[]> {
  const members = await api.list<ApiSchemas['RoleDto']>(`/v1/projects/${id}/roles`);
  const names = new Map<string, string>([
    ...members.map(({ userId, email }) => [`user:${userId}`, email] as const),
    ...teams.map((team) => [`team:${team.id}`, `team:${team.name}`] as const),
  ]);
  const lookUp = async (approver: string): Promise<string> => {
    const [, userId] = /^user:([\w-]+)$/.exec(approver) ?? [];
    const user = userId && (await api.get<ApiSchemas['UserDto']>(`/v1/users/${userId}`).catch(() => undefined));
    return user ? user.email : approver;
  };
  return Promise.all(approvers.map(async (approver) => names.get(approver) ?? lookUp(approver)));
}
