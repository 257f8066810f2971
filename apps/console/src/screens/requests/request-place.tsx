import { useQuery } from '@tanstack/react-query';
import { me, project } from '../../api/queries';
import { EnvironmentBadge } from '../../ui/environment';
import { Written } from '../../ui/written-text';

/**
 * The project that a change request targets. An environment is shown with its base project's name if the user has
 * access to it.
 */
export function RequestPlace({ projectId }: { projectId: string }) {
  const { data: self } = useQuery(me());
  const { data: here } = useQuery(project(projectId));
  const parentId = here?.parentId ?? '';
  const isSeen = self?.isAdmin === true || self?.roles.some((role) => role.projectId === parentId) === true;
  const { data: parent } = useQuery({ ...project(parentId), enabled: parentId !== '' && isSeen });
  if (!here) return null;
  if (here.environment === null) return <Written>{here.name}</Written>;
  return (
    <>
      <EnvironmentBadge project={here} /> {parent && <Written>{parent.name}</Written>}
    </>
  );
}
