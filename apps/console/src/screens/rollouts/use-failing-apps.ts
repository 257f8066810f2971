import { useQuery } from '@tanstack/react-query';
import { polled } from '../../api/freshness';
import { connectionsQuery } from '../../api/overview';
import { projectQuery } from '../../api/queries';
import type { Rollout } from '../../api/rollouts';

/** Returns the project's apps that are failing now, which the rollout's evidence may be too old to show. */
export function useFailingApps({ projectId, owner }: Rollout): readonly string[] {
  const { data: project } = useQuery({ ...projectQuery(projectId), enabled: owner === undefined });
  const { data: connections } = useQuery({
    ...connectionsQuery(projectId, project?.parentId),
    enabled: project !== undefined,
    ...polled('normal'),
  });
  return connections?.failingApps ?? [];
}
