// An "ending write" ends a temporary value of a config: it is an expiry, an undo or a takeover.
import type { EntityManager } from 'typeorm';
import type { ConfigName } from '../../../common/config-name';

export interface EndingWrite {
  readonly version: number;
  /** The log index of the write, a bigint that the driver returns as a string. */
  readonly index: string;
  readonly requestId: string;
  readonly title: string;
  readonly publishedIndex: string;
  readonly isTakeover: boolean;
}

export interface RecentVersions extends ConfigName {
  readonly afterVersion: number;
}

/** Looks a version up by its whole primary key. With outdated statistics, a join would scan all versions instead. */
const removalSql = (version: string): string => `(SELECT content_removed FROM config_revisions
  WHERE project_id = config.project_id AND key = config.key AND version = ${version})`;

const endingWritesSql = `SELECT config.position::integer - 1 AS position, ending.*
  FROM unnest($1::text[], $2::text[], $3::integer[]) WITH ORDINALITY AS config(project_id, key, after_version, position),
  LATERAL (
    SELECT revision.version, revision.mod_index AS index, ended.id AS "requestId", ended.title,
      ended.index AS "publishedIndex", ended.is_takeover AS "isTakeover"
    FROM config_revisions AS revision, LATERAL (
      /* A takeover. A published change request has the same ID as its changeset. */
      SELECT published.id, published.title, published.index, true AS is_takeover
        FROM takeovers JOIN changesets AS published ON published.id = takeovers.request_id
        WHERE takeovers.index = revision.mod_index AND takeovers.project_id = config.project_id AND takeovers.key = config.key
      UNION ALL
      /* An undo or expiry of a temporary change, whose change request may be closed by now. */
      SELECT published.id, published.title, published.index, false
        FROM changesets AS undo JOIN changesets AS published ON published.index = undo.undoes_index
        WHERE undo.index = revision.mod_index AND (
          EXISTS (SELECT FROM change_requests WHERE id = published.id AND until IS NOT NULL)
          OR EXISTS (SELECT FROM closed_requests WHERE id = published.id AND until IS NOT NULL))
    ) AS ended
    WHERE revision.project_id = config.project_id AND revision.key = config.key AND revision.version > config.after_version
    ORDER BY revision.version DESC LIMIT 100
  ) AS ending
  /* Contents that were pruned or erased cannot be compared. */
  WHERE ${removalSql('ending.version')} IS NULL AND ${removalSql('ending.version - 1')} IS NULL`;

/** Returns the ending writes of each config, newest first, with one query for all of them. */
export async function findEndingWrites(
  transaction: EntityManager,
  configs: readonly RecentVersions[],
): Promise<readonly (readonly EndingWrite[])[]> {
  const rows = await transaction.query<(EndingWrite & { readonly position: number })[]>(endingWritesSql, [
    configs.map(({ projectId }) => projectId),
    configs.map(({ key }) => key),
    configs.map(({ afterVersion }) => afterVersion),
  ]);
  const newestFirst = rows.toSorted((a, b) => b.version - a.version);
  const byPosition = Map.groupBy(newestFirst, ({ position }) => position);
  return configs.map((_config, position) => byPosition.get(position) ?? []);
}
