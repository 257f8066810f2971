import { useQuery } from '@tanstack/react-query';
import { Fragment, type ReactNode, useState } from 'react';
import { formatCount } from '@config-guardian/values';
import type { ChangeRequest } from '../../api/change-requests';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import type { SchemaRef } from '../../ui/change-list';
import { Icon } from '../../ui/icons';
import { Person } from '../../ui/people';
import { UserText } from '../../ui/user-text';
import './approvers.css';
import { RequestProject } from './request-project';

type ProjectApprovers = ApiSchemas['ProjectApproversDto'];

/** A change to find approvers for. A dry run's item fits too: it has both schemas instead of `changesSchema`. */
export interface PlannedChange extends Readonly<ApiSchemas['PlannedChangeDto']> {
  readonly previousSchema?: SchemaRef | null;
  readonly schema?: SchemaRef | null;
}

/** Says who could approve these changes, before the user opens a change request. */
export function Approvers({ changes }: { readonly changes: readonly PlannedChange[] }) {
  // The approvers depend only on these properties of a change, so equal ones are sent once.
  const kinds = changes.map(({ projectId, operation, changesSchema, schemaId, previousSchema, schema }) => ({
    projectId,
    operation,
    changesSchema: changesSchema ?? Boolean(previousSchema && schema && previousSchema.id !== schema.id),
    // The schema decides whether an editor can approve a creation.
    ...(operation === 'create' && { schemaId: schemaId ?? schema?.id ?? undefined }),
  }));
  const body = { changes: [...new Map(kinds.map((kind) => [JSON.stringify(kind), kind])).values()] };
  const query = useQuery({
    queryKey: ['approvers', body],
    enabled: changes.length > 0,
    queryFn: ({ signal }) => dataOf(api.POST('/v1/approvers', { body, signal })),
  });
  return <ApproverList query={query} namesProjects={new Set(kinds.map(({ projectId }) => projectId)).size > 1} />;
}

/** Says who can give the approvals that a change request still lacks. */
export function RequestApprovers({ request }: { readonly request: ChangeRequest }) {
  const { id: requestId, hash, projectApprovals, projectIds } = request;
  const query = useQuery({
    queryKey: ['approvers', requestId, hash, projectApprovals],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/requests/{requestId}/approvers', { params: { path: { requestId } }, signal })),
  });
  if (query.data?.projects.length === 0 && projectApprovals.every(({ missing }) => missing === 0))
    return <p className="hint">Waiting for approval in a project that you cannot access.</p>;
  return <ApproverList query={query} namesProjects={projectIds.length > 1} />;
}

interface ApproverListProps {
  readonly query: { readonly data: ApiSchemas['ApproversDto'] | undefined; readonly isError: boolean };
  readonly namesProjects: boolean;
}

const maxCollapsedGroups = 5;
const maxCollapsedProjects = 3;
const maxCollapsedMembers = 3;

/** Projects that wait for the same users. */
interface ApproverGroup extends ProjectApprovers {
  readonly projectIds: readonly string[];
}

/** Returns the groups with too few approvers first. */
function toGroups(projects: readonly ProjectApprovers[]): readonly ApproverGroup[] {
  const groups = new Map<number, ApproverGroup>();
  for (const project of projects) {
    const key = project.group;
    groups.set(key, { ...project, projectIds: [...(groups.get(key)?.projectIds ?? []), project.projectId] });
  }
  return [...groups.values()].sort((a, b) => Number(a.isSufficient) - Number(b.isSufficient));
}

function ApproverList({ query: { data, isError }, namesProjects }: ApproverListProps) {
  const [isExpanded, setIsExpanded] = useState(false);
  if (isError) return <p className="hint">Could not load who can approve this change.</p>;
  const projects = data?.projects ?? [];
  const groups = toGroups(projects);
  const hidesProjects =
    groups.length > maxCollapsedGroups || groups.some(({ projectIds }) => projectIds.length > maxCollapsedProjects);
  const expandLabel = hidesProjects ? `Show all ${projects.length} projects` : 'Show more approvers';
  const isLong = hidesProjects || groups.some(({ members }) => members.length > maxCollapsedMembers);
  return (
    <div className="approvers">
      {(isExpanded ? groups : groups.slice(0, maxCollapsedGroups)).map((group) => (
        <p key={group.projectId} role={group.isSufficient ? undefined : 'status'}>
          <Icon name={group.isSufficient ? 'members' : 'alert'} size={16} />
          <span>
            {namesProjects && <GroupProjects projectIds={group.projectIds} isExpanded={isExpanded} />}
            <Requirement project={group} isExpanded={isExpanded} />
          </span>
        </p>
      ))}
      {isLong && (
        <button type="button" className="link" aria-expanded={isExpanded} onClick={() => setIsExpanded(!isExpanded)}>
          {isExpanded ? 'Show fewer' : expandLabel}
        </button>
      )}
    </div>
  );
}

function GroupProjects({
  projectIds,
  isExpanded,
}: Pick<ApproverGroup, 'projectIds'> & { readonly isExpanded: boolean }) {
  if (!isExpanded && projectIds.length > maxCollapsedProjects) return `${projectIds.length} projects: `;
  return projectIds.map((projectId, index) => (
    <Fragment key={projectId}>
      <RequestProject projectId={projectId} />
      {index === projectIds.length - 1 ? ': ' : ', '}
    </Fragment>
  ));
}

function Requirement({ project, isExpanded }: { readonly project: ProjectApprovers; readonly isExpanded: boolean }) {
  const { missing, role, members, memberCount, administratorCount, isSufficient, teams = [] } = project;
  const named = isExpanded ? members : members.slice(0, maxCollapsedMembers);
  const unnamed = memberCount - named.length;
  const choices: ReactNode[] = named.map(({ id, name }) => (
    <b key={id}>
      <Person id={id} name={name} />
    </b>
  ));
  if (unnamed > 0) choices.push(formatCount(unnamed, 'other member'));
  if (administratorCount > 0)
    choices.push(administratorCount === 1 ? 'a system administrator' : `${administratorCount} system administrators`);
  const lastSeparator = missing === 1 ? ' or ' : ' and ';
  const list = choices.map((choice, index) => (
    <Fragment key={index}>
      {index > 0 && (index === choices.length - 1 ? lastSeparator : ', ')}
      {choice}
    </Fragment>
  ));
  const requires = missing === 1 ? 'Requires 1 approval' : `Requires ${missing} approvals`;
  if (isSufficient)
    return (
      <>
        {requires} {missing === 1 ? 'from' : 'from among'} {list}.
        {teams.length > 0 && <UserText>{` Ask ${teams.map(({ name }) => `team ${name}`).join(' or ')}.`}</UserText>}
      </>
    );
  return (
    <>
      {requires}, but {list.length === 0 ? 'no other user' : <>only {list}</>} can approve.{' '}
      {project.hasApproverList
        ? `Approvers must be listed in the protection and have the ${role} role.`
        : `An admin must give more users the ${role} role.`}
    </>
  );
}
