import { useQuery } from '@tanstack/react-query';
import { valuesRevisionQuery } from '../../api/values';
import type { ProjectFamily, Project } from '../../ui/project-family';

/** Returns the environments that the user can edit, provided that there is another one to promote from. */
export function usePromotionTargets(family: ProjectFamily | undefined): readonly Project[] {
  const { data: columns } = useQuery({
    ...valuesRevisionQuery(family?.current.id ?? ''),
    enabled: family?.hasEnvironments === true,
    select: ({ environments }) => environments,
  });
  if (!family || !columns || columns.length < 2) return [];
  const editableIds = columns.filter(({ environment, canEdit }) => environment !== null && canEdit).map(({ id }) => id);
  return family.accessible.filter(({ id }) => editableIds.includes(id));
}
