import { useQuery } from '@tanstack/react-query';
import { valuesRevisionQuery } from '../../api/values';
import type { ProjectFamily, Project } from '../../shell/project-family';

/**
 * Returns the environments that the user can promote to. The user must be able to edit the environment, and must have
 * access to the base project.
 */
export function usePromotionTargets(family: ProjectFamily | undefined): readonly Project[] {
  const { data: columns } = useQuery({
    ...valuesRevisionQuery(family?.current.id ?? ''),
    enabled: family?.hasEnvironments === true,
    refetchInterval: false,
    select: ({ environments }) => environments,
  });
  if (!family || !columns?.some(({ environment }) => environment === null)) return [];
  const editableIds = columns.filter(({ environment, canEdit }) => environment !== null && canEdit).map(({ id }) => id);
  return family.accessible.filter(({ id }) => editableIds.includes(id));
}
