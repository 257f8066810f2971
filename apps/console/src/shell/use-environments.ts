import { useQuery } from '@tanstack/react-query';
import { environmentsQuery, projectPermissionsQuery, projectQuery } from '../api/queries';
import type { Project } from '../ui/project-family';
import { messageOf } from '../api/problem';

/** Lists the environments that a project admin's change leaves untouched. Empty for other users and in environments. */
export function useEnvironments(projectId: string): readonly Project[] {
  const { data: project } = useQuery(projectQuery(projectId));
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const enabled = project?.parentId === null && (access?.isAdmin === true || access?.role === 'admin');
  return useQuery({ ...environmentsQuery(projectId), enabled }).data ?? [];
}

/** Repeats a saved change of the base project in as many environments as possible, then throws if any rejected it. */
export async function changeEach(
  environments: readonly Project[],
  change: (environment: Project) => Promise<unknown>,
): Promise<void> {
  const saved = ['base'];
  const failures: string[] = [];
  for (const environment of environments)
    await change(environment).then(
      () => saved.push(environment.name),
      (error: unknown) => failures.push(`Could not change ${environment.name}: ${messageOf(error)}`),
    );
  if (failures.length > 0) throw new Error(`Saved only in ${saved.join(', ')}. ${failures.join(' ')}`);
}
