import { useQuery } from '@tanstack/react-query';
import { me, project } from '../../api/queries';
import { EnvironmentBadge } from '../../ui/environment';
import { Written } from '../../ui/written-text';

interface DeletedEnvironmentProps {
  readonly environment: string;
  readonly parentId: string | null;
}

/** Environment names repeat across projects, so also show the project's name if the user has access to it. */
export function DeletedEnvironment({ environment, parentId }: DeletedEnvironmentProps) {
  const { data: self } = useQuery(me());
  const maySee = self?.isAdmin === true || self?.roles.some(({ projectId }) => projectId === parentId) === true;
  const { data: parent } = useQuery({ ...project(parentId ?? ''), enabled: parentId !== null && maySee });
  return (
    <>
      <EnvironmentBadge project={{ environment }} />
      {parent && (
        <>
          {' of '}
          <Written>{parent.name}</Written>
        </>
      )}
    </>
  );
}
