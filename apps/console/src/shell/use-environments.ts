import { useQuery } from '@tanstack/react-query';
import { environmentsQuery, projectPermissionsQuery, projectQuery } from '../api/queries';
import type { Project } from './project-family';

/** Lists the environments that a project admin's change leaves untouched. Empty for other users and in environments. */
export function useEnvironments(projectId: string): readonly Project[] {
  const { data: project } = useQuery(projectQuery(projectId));
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const enabled = project?.parentId === null && (access?.isAdmin === true || access?.role === 'admin');
  return useQuery({ ...environmentsQuery(projectId), enabled }).data ?? [];
}

/** Changes as many of the environments as possible, then throws if any was rejected. */
export async function changeEach(
  environments: readonly Project[],
  change: (environment: Project) => Promise<unknown>,
): Promise<void> {
  const failures: string[] = [];
  for (const environment of environments)
    await change(environment).catch((error: unknown) => {
      failures.push(`Could not change ${environment.name}: ${error instanceof Error ? error.message : String(error)}`);
    });
  if (failures.length > 0) throw new Error(failures.join(' '));
}
