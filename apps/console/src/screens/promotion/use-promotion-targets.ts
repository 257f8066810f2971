import { useQuery } from '@tanstack/react-query';
import { currentUserQuery } from '../../api/queries';
import type { ProjectFamily, Project } from '../../shell/project-family';

/**
 * Returns the environments that the user can promote to. The user must be able to edit the environment, and must have
 * access to the base project.
 */
export function usePromotionTargets(family: ProjectFamily | undefined): readonly Project[] {
  const { data: currentUser } = useQuery(currentUserQuery());
  const canEdit = ({ id, parentId }: Project): boolean =>
    parentId !== null &&
    (currentUser?.isAdmin === true ||
      currentUser?.roles.some(({ projectId, role }) => projectId === id && role !== 'viewer') === true);
  return family?.parent ? family.accessible.filter(canEdit) : [];
}
