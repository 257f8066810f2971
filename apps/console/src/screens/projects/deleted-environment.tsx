import { useQuery } from '@tanstack/react-query';
import { me, project } from '../../api/queries';
import { EnvironmentBadge } from '../../ui/environment';
import { UserText } from '../../ui/user-text';

interface DeletedEnvironmentProps {
  readonly environment: string;
  readonly parentId: string | null;
}

/** Environment names repeat across projects, so also show the project's name if the user has access to it. */
export function DeletedEnvironment({ environment, parentId }: DeletedEnvironmentProps) {
  const { data: currentUser } = useQuery(me());
  const canSee =
    currentUser?.isAdmin === true || currentUser?.roles.some(({ projectId }) => projectId === parentId) === true;
  const { data: parent } = useQuery({ ...project(parentId ?? ''), enabled: parentId !== null && canSee });
  return (
    <>
      <EnvironmentBadge project={{ environment }} />
      {parent && (
        <>
          {' of '}
          <UserText>{parent.name}</UserText>
        </>
      )}
    </>
  );
}
