import { api, type ApiSchemas, dataOf } from '../../api/client';
import { type AcceptQuery, type IdempotencyHeader, retryWrite } from '../../api/retry-write';
import { sendRollback } from '../../api/send-rollback';
import { configQuery, projectPermissionsQuery, queryClient } from '../../api/queries';
import type { ChangeRequestInput } from '../../api/change-requests';
import type { BaseVersion } from '../../editing/document/edit-session';
import type { DraftKey } from '../../editing/document/drafts';
import { JsonText } from '../../json/json-text';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { truncateTitle } from '../../editing/publishing/request-notices';

type Config = ApiSchemas['ConfigDto'];
/** A version that the user has seen. */
export type SeenVersion = Pick<BaseVersion, 'version' | 'text'>;

export interface Publication extends WriteIntent {
  readonly text: string;
  readonly note: string;
  /** If absent, the config keeps its schema. */
  readonly schemaId?: string;
}

/** Builds a change request that makes the same change as `publishText`. */
export const buildPublishRequest = (
  { projectId, key }: DraftKey,
  expectedVersion: number,
  { text, note, schemaId }: Publication,
  title: string,
): ChangeRequestInput => ({
  title: truncateTitle(title),
  note: note || null,
  items: [
    {
      projectId,
      key,
      operation: 'update',
      expectedVersion,
      content: new JsonText(text),
      ...(schemaId && { schemaId }),
    },
  ],
});

/** Puts a new version in the cache, so that all screens show it immediately. */
function cacheConfig(published: Config): Config {
  const { projectId, key } = published;
  queryClient.setQueryData(configQuery(projectId, key).queryKey, published);
  return published;
}

/** Fetches the config after a write. Unlike `fetchQuery`, it never joins a fetch that began before the write. */
export const reloadConfig = async ({ projectId, key }: DraftKey): Promise<Config> =>
  cacheConfig(
    await dataOf(api.GET('/v1/projects/{projectId}/configs/{key}', { params: { path: { projectId, key } } })),
  );

/** Publishes a new version, but only if the current version is still `expectedVersion`. */
export async function publishText(
  { projectId, key }: DraftKey,
  expectedVersion: number,
  { text, note, schemaId, ...intent }: Publication,
  onRetry?: (reason: string) => void,
): Promise<Config> {
  const optionalFields = { ...(schemaId && { schemaId }), ...(note && { note }), ...intent };
  const body = { content: new JsonText(text), expectedVersion, ...optionalFields };
  const write = (header: IdempotencyHeader, query: AcceptQuery) =>
    dataOf(
      api.PUT('/v1/projects/{projectId}/configs/{key}', { params: { path: { projectId, key }, header, query }, body }),
    );
  return cacheConfig(await retryWrite(write, onRetry));
}

const formatRestoreNote = (version: number): string => `Restored from version ${version}`;

/** Only a changeset can state that its content is a rollback, which the server never refuses as risky. */
async function publishRollback(config: DraftKey, changeset: ApiSchemas['CreateChangesetDto']): Promise<Config> {
  await retryWrite((header, query) =>
    sendRollback({ ...changeset, isRollback: true }, (body) =>
      dataOf(api.POST('/v1/changesets', { params: { header, query }, body })),
    ),
  );
  return reloadConfig(config);
}

/** Republishes an earlier version. For administrators this includes its schema; for editors, only the values. */
export async function rollBack(
  current: Config,
  { version, text }: SeenVersion,
  note: string,
  intent: WriteIntent = {},
): Promise<Config> {
  const { projectId, key, version: expectedVersion } = current;
  const access = await queryClient.fetchQuery(projectPermissionsQuery(projectId));
  if (!access.permissions.includes('config.rollback'))
    return publishRollback(current, {
      title: truncateTitle(`Roll back ${key} to version ${version}`),
      note: note || `Rolled back to version ${version}`,
      items: [{ projectId, key, operation: 'update', expectedVersion, content: new JsonText(text) }],
      ...intent,
    });
  const optionalFields = { ...(note && { note }), ...intent };
  const body = { targetVersion: version, expectedVersion, withSchema: true, ...optionalFields };
  return cacheConfig(
    await retryWrite((header) =>
      dataOf(
        api.POST('/v1/projects/{projectId}/configs/{key}/rollback', {
          params: { path: { projectId, key }, header },
          body,
        }),
      ),
    ),
  );
}

type DeletedConfig = Pick<Config, 'projectId' | 'key' | 'schemaId' | 'version' | 'content'>;

export const buildRestoreRequest = ({ projectId, key, schemaId, version, content }: DeletedConfig) => ({
  title: truncateTitle(`Restore ${key}`),
  note: formatRestoreNote(version),
  items: [{ projectId, key, operation: 'create' as const, schemaId, content: new JsonText(content.text) }],
  isRollback: true,
});

/** Recreates a deleted config with its last content. Its history continues. */
export const recreateConfig = (deleted: DeletedConfig): Promise<Config> =>
  publishRollback(deleted, buildRestoreRequest(deleted));
