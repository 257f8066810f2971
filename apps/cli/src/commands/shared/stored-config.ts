import { holdsPlainData, jsonText } from '@config-guardian/values';
import type { ApiSchemas, Page } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import { quoteForShell } from '../../terminal/shell-quoting';
import { abortCommand } from '../../terminal/command-error';
import { type Project, qualifiedName } from '../../api/find-project';
import { loadUserNames } from './user-names';

/** A config as returned in lists. */
export type ConfigItem = ApiSchemas['ConfigItemDto'];

/** A config on the server, with its content. */
export type StoredConfig = ApiSchemas['ConfigDto'] & Pick<ConfigItem, 'permanentContent' | 'isTemporary'>;

/** Whether a difference must show the config's `$template` values as ordinary objects. */
export const isShownAsPlainData = (config: StoredConfig | undefined): boolean =>
  config !== undefined && holdsPlainData({ ...config, content: { text: jsonText(config.content) } });

/** Only a config from an earlier point in time can have a deleted schema, which has no name. */
export const schemaNameOf = ({ schemaName, schemaId }: StoredConfig): string => schemaName ?? schemaId;

export const configUrlPath = (project: Pick<Project, 'id'>, key: string): string =>
  `/v1/projects/${project.id}/configs/${encodeURIComponent(key)}`;

export async function findConfig(
  api: Api,
  project: Pick<Project, 'id'>,
  key: string,
): Promise<StoredConfig | undefined> {
  try {
    return await api.get<StoredConfig>(configUrlPath(project, key));
  } catch (error) {
    if (error instanceof ApiError && error.code === 'config-not-found') return undefined;
    throw error;
  }
}

/** Returns the config that a promotion would copy into the environment, if the user can read the base project. */
export async function findBaseConfig(api: Api, { parentId }: Project, key: string): Promise<StoredConfig | undefined> {
  if (parentId === null) return undefined;
  try {
    const config = await findConfig(api, { id: parentId }, key);
    // A copy of a shared config is never promoted.
    return config?.source ? undefined : config;
  } catch (error) {
    if (error instanceof ApiError && (error.code === 'project-not-found' || error.status === 403)) return undefined;
    throw error;
  }
}

export async function requireConfig(api: Api, project: Project, key: string): Promise<StoredConfig> {
  const config = await findConfig(api, project, key);
  if (config) return config;
  const deletionHint = await describeDeletion(api, project, key);
  return abortCommand(
    'failed',
    `${project.name} has no config "${key}". ${deletionHint ?? 'Run `cg list` to see its configs.'}`,
  );
}

/** Describes who deleted a config and how to restore it. Returns undefined if it never existed. */
export async function describeDeletion(api: Api, project: Project, key: string): Promise<string | undefined> {
  const query = { content: false, limit: 1 };
  try {
    const { items } = await api.get<Page<ApiSchemas['RevisionItemDto']>>(
      `${configUrlPath(project, key)}/revisions`,
      query,
    );
    const authorOf = await loadUserNames(api, items, (item) => [item.createdBy, item.createdByName]);
    const projectLabel = quoteForShell(await qualifiedName(api, project));
    return (
      items[0] &&
      `It was deleted by ${authorOf(items[0]) ?? 'an unknown user'}. To restore it, run: cg restore ${key} -p ${projectLabel}`
    );
  } catch (error) {
    if (error instanceof ApiError && error.code === 'config-not-found') return undefined;
    throw error;
  }
}

/** Reads the given configs with their content, or all configs if `keys` is empty. Fails if a key does not exist. */
export async function readConfigs(
  api: Api,
  project: Project,
  keys: readonly string[],
): Promise<readonly StoredConfig[]> {
  if (keys.length > 0 && keys.length <= 20) return Promise.all(keys.map((key) => requireConfig(api, project, key)));
  const configs = await api.list<StoredConfig>(`/v1/projects/${project.id}/configs`, { include: 'content' });
  const existingKeys = new Set(configs.map(({ key }) => key));
  const missing = keys.find((key) => !existingKeys.has(key));
  // Called only for its error message, which says whether the config was deleted.
  if (missing !== undefined) await requireConfig(api, project, missing);
  const requestedKeys = new Set(keys);
  return keys.length === 0 ? configs : configs.filter(({ key }) => requestedKeys.has(key));
}
