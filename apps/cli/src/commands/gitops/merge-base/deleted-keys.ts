import type { Api } from '../../../api/api';
import type { Project } from '../../../api/find-project';
import type { ConfigItem } from '../../shared/stored-config';

/** Lists the keys of the deleted configs. Any other new file has no history on the server that would be worth a request. */
export async function listDeletedKeys(api: Api, project: Project): Promise<ReadonlySet<string>> {
  const deleted = await api.list<ConfigItem>(`/v1/projects/${project.id}/configs`, { deleted: true });
  return new Set(deleted.map(({ key }) => key));
}
