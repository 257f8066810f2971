import { useQueries } from '@tanstack/react-query';
import { isInEffect, type Share, sharesQuery } from '../../api/shares';
import type { ChangedConfig } from './pending-restarts';

/** Returns the shares through which a change reaches other projects. Without `configs`, any config may change. */
export function useSharesInEffect(
  projectIds: readonly string[],
  configs: readonly ChangedConfig[] | undefined,
): readonly (Share & ChangedConfig)[] {
  const ownerIds = [...new Set(projectIds)];
  const results = useQueries({ queries: ownerIds.map((projectId) => sharesQuery(projectId)) });
  const isChanged = (share: ChangedConfig): boolean =>
    configs?.some(({ projectId, key }) => projectId === share.projectId && key === share.key) ?? true;
  return ownerIds
    .flatMap((projectId, position) => results[position]?.data?.map((share) => ({ ...share, projectId })) ?? [])
    .filter((share) => isInEffect(share) && isChanged(share));
}
