import { useQuery } from '@tanstack/react-query';
import { currentUserQuery, projectQuery } from '../../api/queries';
import { EnvironmentBadge } from '../../ui/environment';
import { UserText } from '../../ui/user-text';

/**
 * The project that a change request targets. An environment is shown with its base project's name if the user has
 * access to it.
 */
export function RequestProject({ projectId }: { projectId: string }) {
  const { data: currentUser } = useQuery(currentUserQuery());
  const { data: target } = useQuery(projectQuery(projectId));
  const parentId = target?.parentId ?? '';
  const canSeeParent =
    currentUser?.isAdmin === true || currentUser?.roles.some((role) => role.projectId === parentId) === true;
  const { data: parent } = useQuery({ ...projectQuery(parentId), enabled: parentId !== '' && canSeeParent });
  if (!target) return null;
  if (target.environment === null) return <UserText>{target.name}</UserText>;
  return (
    <>
      <EnvironmentBadge project={target} /> {parent && <UserText>{parent.name}</UserText>}
    </>
  );
}

export const RequestProjects = ({
  projectIds,
  max,
}: {
  readonly projectIds: readonly string[];
  readonly max: number;
}) => (
  <span>
    {projectIds.slice(0, max).map((id, index) => (
      <span key={id}>
        {index > 0 && ', '}
        <RequestProject projectId={id} />
      </span>
    ))}
    {projectIds.length > max && ` and ${projectIds.length - max} more`}
  </span>
);
