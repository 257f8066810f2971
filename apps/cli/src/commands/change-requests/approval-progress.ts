import { formatCount } from '@config-guardian/values';
import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';

type ChangeRequest = ApiSchemas['RequestDto'];
type ProjectApprovers = ApiSchemas['ProjectApproversDto'];

const maxNamedApprovers = 5;

/** For example, `2 approvals`, or `approval in 25 projects`. */
export const formatRequiredApprovals = ({ approvalsNeeded, approvalProgress }: ChangeRequest): string =>
  approvalProgress ? `approval in ${approvalProgress.projects} projects` : formatCount(approvalsNeeded, 'approval');

/**
 * Lists the approvals of the protected projects, unless the change request's `problem` already says it all. Projects
 * that were approved by the same users, and that wait for the same users, share a line.
 */
export async function describeProjectApprovals(
  api: Api,
  request: ChangeRequest,
  projectLabels: ReadonlyMap<string, string>,
): Promise<readonly string[]> {
  const { id, state, approvals: allApprovals, approvalsNeeded, approvalProgress, projectApprovals = [] } = request;
  if (state !== 'open') return [];
  const [first, second] = projectApprovals;
  if (!approvalProgress && !second && first?.missing === approvalsNeeded - allApprovals.length) return [];
  // API tokens cannot list approvers, so their lines lack the names.
  const approvers = await api.get<ApiSchemas['ApproversDto']>(`/v1/requests/${id}/approvers`).catch(() => undefined);
  const lines = new Map<string, { readonly labels: readonly string[]; readonly status: string }>();
  for (const project of projectApprovals.filter(({ needed }) => needed > 0)) {
    const { projectId } = project;
    const waitingFor = approvers?.projects.find((each) => each.projectId === projectId);
    const status = describeStatus(project) + (waitingFor ? describeApprovers(waitingFor) : '');
    const key = `${waitingFor?.group} ${status}`;
    lines.set(key, { labels: [...(lines.get(key)?.labels ?? []), projectLabels.get(projectId) ?? projectId], status });
  }
  return Array.from(lines.values(), ({ labels, status }) => `  ${labels.toSorted().join(', ')}: ${status}`);
}

const nameOf = ({ id, name }: ApiSchemas['PersonDto']): string => name ?? id;

function describeStatus({ needed, missing, approvals }: ApiSchemas['ProjectApprovalsDto']): string {
  const names = approvals.length === 0 ? '' : ` (${approvals.map(nameOf).join(', ')})`;
  return `${missing === 0 ? 'approved' : `${approvals.length} of ${needed} approvals`}${names}`;
}

function describeApprovers({ members, memberCount, administratorCount, teams = [] }: ProjectApprovers): string {
  const choices = members.slice(0, maxNamedApprovers).map(nameOf);
  if (memberCount > choices.length) choices.push(formatCount(memberCount - choices.length, 'other member'));
  if (administratorCount > 0) choices.push(formatCount(administratorCount, 'system administrator'));
  const teamNote = teams.length > 0 ? ` (${teams.map(({ name }) => `team ${name}`).join(', ')})` : '';
  return choices.length === 0 ? '. No other user can approve' : `. Can approve: ${choices.join(', ')}${teamNote}`;
}
