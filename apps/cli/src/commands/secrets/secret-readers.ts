import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';

type Instances = ApiSchemas['InstancesDto'];

/** Lists the instances that may read a secret through these configs, including those of the projects that link them. */
export function fetchSecretReaders(api: Api, projectId: string, keys: readonly string[]): Promise<Instances> {
  return api.get(`/v1/projects/${projectId}/instances`, keys.length === 1 ? { key: keys[0] } : { consumers: true });
}
