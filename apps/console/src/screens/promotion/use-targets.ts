import { useQuery } from '@tanstack/react-query';
import { me } from '../../api/queries';
import type { Family, Project } from '../../shell/family';

/**
 * Returns the environments that the user can promote to. The user must be able to edit the environment, and must have
 * access to the base project.
 */
export function useTargets(family: Family | undefined): readonly Project[] {
  const { data: currentUser } = useQuery(me());
  const canEdit = ({ id, parentId }: Project): boolean =>
    parentId !== null &&
    (currentUser?.isAdmin === true ||
      currentUser?.roles.some(({ projectId, role }) => projectId === id && role !== 'viewer') === true);
  return family?.parent ? family.all.filter(canEdit) : [];
}
