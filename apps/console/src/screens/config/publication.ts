import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { persistently } from '../../api/persistent-write';
import { config, permissions, queries } from '../../api/queries';
import type { RequestDraft } from '../../api/requests';
import type { Base } from '../../document/config-editing';
import type { Place } from '../../document/drafts';
import { JsonText } from '../../json/json-text';
import { shortTitle } from '../../publishing/asked';

type Config = Shapes['ConfigDto'];
/** A version that the user has seen. */
export type Seen = Pick<Base, 'version' | 'text'>;

export interface Publication {
  readonly text: string;
  readonly note: string;
  /** If absent, the config keeps its schema. */
  readonly schemaId?: string;
  /** The reason for bypassing approval. */
  readonly emergency?: string | undefined;
}

/** Builds a change request for the same publication. */
export const requestedText = (
  { projectId, key }: Place,
  expectedVersion: number,
  { text, note, schemaId }: Publication,
  title: string,
): RequestDraft => ({
  title: shortTitle(title),
  note: note || null,
  items: [
    {
      ...{ projectId, key, operation: 'update', expectedVersion, content: new JsonText(text) },
      ...(schemaId && { schemaId }),
    },
  ],
});

/** Puts a new version in the cache, so that all screens show it immediately. */
function spread(written: Config): Config {
  const { projectId, key } = written;
  queries.setQueryData(config(projectId, key).queryKey, written);
  for (const kind of ['configs', 'revisions'])
    void queries.invalidateQueries({ queryKey: ['project', projectId, kind] });
  return written;
}

/** Publishes a new version, but only if the current version is still `expectedVersion`. */
export async function publishText(
  { projectId, key }: Place,
  expectedVersion: number,
  { text, note, schemaId, emergency }: Publication,
  onWaiting?: (why: string) => void,
): Promise<Config> {
  const about = { ...(schemaId && { schemaId }), ...(note && { note }), ...(emergency && { emergency }) };
  const body = { content: new JsonText(text), expectedVersion, ...about };
  const write = (header: { readonly 'Idempotency-Key': string }) =>
    dataOf(api.PUT('/v1/projects/{projectId}/configs/{key}', { params: { path: { projectId, key }, header }, body }));
  return spread(await persistently(write, onWaiting));
}

const asInVersion = (version: number): string => `Restored from version ${version}`;

/** Republishes an earlier version. For administrators this includes its schema; for editors, only the values. */
export async function bringBack(
  present: Config,
  { version, text }: Seen,
  note: string,
  emergency?: string,
): Promise<Config> {
  const { projectId, key, version: expectedVersion } = present;
  const may = await queries.fetchQuery(permissions(projectId));
  if (!may.permissions.includes('config.rollback'))
    return publishText(present, expectedVersion, { text, note: note || asInVersion(version), emergency });
  const about = { ...(note && { note }), ...(emergency && { emergency }) };
  const body = { targetVersion: version, expectedVersion, withSchema: true, ...about };
  return spread(
    await persistently((header) =>
      dataOf(
        api.POST('/v1/projects/{projectId}/configs/{key}/rollback', {
          params: { path: { projectId, key }, header },
          body,
        }),
      ),
    ),
  );
}

type Deleted = Pick<Config, 'projectId' | 'key' | 'schemaId' | 'version' | 'content'>;

export const requestedAgain = ({ projectId, key, schemaId, version, content }: Deleted): RequestDraft => ({
  title: shortTitle(`Restore ${key}`),
  note: asInVersion(version),
  items: [{ projectId, key, operation: 'create', schemaId, content: new JsonText(content.text) }],
});

/** Recreates a deleted config with its last content. Its history continues. */
export async function createAgain({ projectId, key, schemaId, version, content }: Deleted): Promise<Config> {
  const body = { key, schemaId, content: new JsonText(content.text), note: asInVersion(version) };
  const write = (header: { readonly 'Idempotency-Key': string }) =>
    dataOf(api.POST('/v1/projects/{projectId}/configs', { params: { path: { projectId }, header }, body }));
  return spread(await persistently(write));
}
