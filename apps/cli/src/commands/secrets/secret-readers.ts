import type { Api, Query } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { ignoreUnsupported } from '../change-requests/failed-checks';

type Instances = ApiSchemas['InstancesDto'];

/** Lists the instances that may read a secret through these configs, including those of the projects that link them. */
export async function fetchSecretReaders(api: Api, projectId: string, keys: readonly string[]): Promise<Instances> {
  const list = (query: Query): Promise<Instances> => api.get(`/v1/projects/${projectId}/instances`, query);
  if (keys.length === 1) return list({ key: keys[0] });
  return (await list({ consumers: true }).catch(ignoreUnsupported)) ?? list({});
}
