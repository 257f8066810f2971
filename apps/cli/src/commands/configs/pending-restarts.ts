import { describePendingRestarts, formatApp } from '@config-guardian/values';
import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { listNames } from '../rollouts/rollout';

/**
 * The running processes of a project's services. `lost` means that one disconnected without shutting down, and
 * `refused` means that its API key is now rejected.
 */
export type Instances = ApiSchemas['InstancesDto'];

export const fetchInstances = (api: Api, projectId: string, key: string): Promise<Instances> =>
  api.get<Instances>(`/v1/projects/${projectId}/instances`, { key });

/** Names the instances that have received the config, but run with the value that they read at startup. */
export function describeRestarts(
  { pendingRestarts = [] }: Pick<Instances, 'pendingRestarts'>,
  key: string,
): readonly string[] {
  if (pendingRestarts.length === 0) return [];
  return [
    `${describePendingRestarts(pendingRestarts)}, which read ${key} only at startup and still use an older value:`,
    ...pendingRestarts.map(
      (restart) => `  ${formatApp(restart)}: ${listNames(restart.instances, restart.pendingCount)}`,
    ),
  ];
}
