// Finds the other versions, change request items and comments that hold a value from the versions being erased. Unless
// noted, the SQL parameters are: $1 project, $2 key, $3 erased versions, $4 projects to search, $5 values.
import type { EntityManager } from 'typeorm';
import type { ConfigName } from '../../common/config-name';

/** Shorter strings would match unrelated values. */
const minValueLength = 8;
/** These limits bound the text that one erasure scans. */
const maxValues = 100;
const maxRowsPerTable = 1_000;

/** A row with the same content as an erased version, or with one of its values. */
export interface Copy {
  readonly projectId: string;
  readonly match: 'content' | 'value';
}

export interface ContentCopies {
  readonly versions: readonly (Copy & { readonly version: number })[];
  readonly items: readonly (Copy & { readonly index: number; readonly requestId: string })[];
  readonly comments: readonly { readonly projectId: string; readonly requestId: string; readonly commentId: number }[];
  /** The values that were searched for, as they appear in JSON. */
  readonly values: readonly string[];
  readonly isComplete: boolean;
}

const erasedContents = 'SELECT content FROM config_revisions WHERE project_id = $1 AND key = $2 AND version = ANY ($3)';

/**
 * Guesses the leaked values: the `lines` and `parts` that the erased versions have and the current version lacks.
 * - `lines`: each line of each JSON string. `string[2]` captures a following colon, which marks a field name to skip.
 * - `parts`: the lines split at separators, such as `s3cret-pw` in `db://app:s3cret-pw@host`. Plain words are skipped.
 * PostgreSQL does the work, so that large contents do not block the event loop.
 */
const guessesSql = String.raw`WITH lines AS (
    SELECT is_current, btrim(line) AS line FROM (
      SELECT content, false AS is_current FROM (${erasedContents}) AS erased
      UNION ALL SELECT content, true FROM configs WHERE project_id = $1 AND key = $2
    ) AS source,
    regexp_matches(content, '"((?:[^"\\]|\\.)*)"(:?)', 'g') AS string,
    unnest(string_to_array(string[1], '\n')) AS line WHERE string[2] = ''
  ), parts AS (
    SELECT is_current, part[1] AS line FROM lines, regexp_matches(line, '[^\s:@/=,;&?<>"''\\]{${minValueLength},}', 'g') AS part
    WHERE part[1] ~ '[^[:alpha:]_]'
  )
  SELECT line FROM (TABLE lines UNION ALL TABLE parts) AS candidate
  WHERE length(line) >= ${minValueLength} GROUP BY line HAVING NOT bool_or(is_current)
  LIMIT ${maxValues + 1}`;

/** Selects a row if one of the versions contains the text $4, or may have contained it before it was removed. */
const containsTextSql = `SELECT FROM (${erasedContents}) AS erased WHERE content IS NULL OR strpos(content, $4) > 0 LIMIT 1`;

const matchColumn = (text: string): string => `CASE WHEN content IN (${erasedContents}) THEN 'content'
  WHEN EXISTS (SELECT FROM unnest($5::text[]) AS value WHERE strpos(${text}, value) > 0) THEN 'value' END AS match`;

/** If a key has too many rows, those that were written closest to the erased versions are searched. */
const limitToNearest = (index: string): string => `ORDER BY abs(${index} - (
    SELECT min(mod_index) FROM config_revisions WHERE project_id = $1 AND key = $2 AND version = ANY ($3)
  )) LIMIT ${maxRowsPerTable}`;

/** A linked copy is erased with its source, so it is reported only if that is pruned and not among the erased versions. */
const isCoveredBySource = `EXISTS (
    SELECT FROM config_revisions AS source
    WHERE searched.source_project_id = $1 AND source.project_id = $1 AND source.key = $2
      AND source.version = searched.source_version AND (source.content IS NOT NULL OR source.version = ANY ($3)))`;

const versionsSql = `SELECT project_id AS "projectId", version, ${matchColumn('content')} FROM (
    SELECT project_id, version, content FROM config_revisions AS searched
    WHERE project_id = ANY ($4) AND key = $2 AND content IS NOT NULL AND NOT (project_id = $1 AND version = ANY ($3))
      AND NOT ${isCoveredBySource}
    ${limitToNearest('mod_index')}
  ) AS revision`;

/** The event type matters, because the same log entry can also withdraw another change request. */
const requestIdOfItem = `(SELECT request_id FROM request_events WHERE index = item.index AND type IN ('opened', 'edited') LIMIT 1)`;

const itemsSql = `SELECT project_id AS "projectId", index, ${requestIdOfItem} AS "requestId", ${matchColumn('concat(content, patch, guards)')}
  FROM (
    SELECT project_id, index, content, patch, guards FROM request_items
    WHERE project_id = ANY ($4) AND key = $2 AND content_removed IS NULL ${limitToNearest('index')}
  ) AS item`;

/** A comment belongs to no key, so all comments in the projects $1 are searched for the values $2. */
const commentsSql = `SELECT index, request_id AS "requestId",
    (SELECT id FROM unnest(string_to_array(project_ids, ',')) AS id WHERE id = ANY ($1::text[]) LIMIT 1) AS "projectId"
  FROM request_comments, to_json(text) AS quoted WHERE string_to_array(project_ids, ',') && $1::text[]
    AND EXISTS (SELECT FROM unnest($2::text[]) AS value WHERE strpos(quoted::text, value) > 0)
  ORDER BY index LIMIT ${maxRowsPerTable}`;

/** Selects the change request items that derive from one of the versions. Here, $4 lists only the environments. */
const derivedItemsSql = `SELECT index FROM request_items AS item
  WHERE project_id = $1 AND key = $2 AND content_removed IS NULL AND (
    -- The item replaces the version, creates it, or rolls back to it.
    expected_version = ANY ($3) OR expected_version + 1 = ANY ($3) OR target_version = ANY ($3)
    -- A patch can apply to a later version than expected, so only its changeset tells which one it created.
    OR (patch IS NOT NULL AND EXISTS (
      SELECT FROM changesets JOIN changeset_items AS published USING (index)
      WHERE changesets.id = ${requestIdOfItem} AND published.project_id = $1 AND published.key = $2 AND published.version = ANY ($3))))
  UNION SELECT index FROM request_items -- The item promotes the version to an environment.
  WHERE project_id = ANY ($4) AND key = $2 AND content_removed IS NULL AND base_version = ANY ($3)`;

export async function findDerivedItems(
  transaction: EntityManager,
  { projectId, key }: ConfigName,
  versions: readonly number[],
  environmentIds: readonly string[],
): Promise<readonly number[]> {
  const parameters = [projectId, key, versions, environmentIds];
  const rows = await transaction.query<{ index: string }[]>(derivedItemsSql, parameters);
  return rows.map(({ index }) => Number(index));
}

/** Searches the same key in these projects for the guessed values and `searchText`. It must run before the erasure. */
export async function findCopies(
  transaction: EntityManager,
  { projectId, key }: ConfigName,
  versions: readonly number[],
  projectIds: readonly string[],
  searchText?: string,
): Promise<ContentCopies> {
  const guesses = await transaction.query<{ line: string }[]>(guessesSql, [projectId, key, versions]);
  const values = guesses.slice(0, maxValues).map(({ line }) => line);
  const text = searchText === undefined ? undefined : JSON.stringify(searchText).slice(1, -1);
  if (text !== undefined) values.push(text);
  const parameters = [projectId, key, versions, projectIds, values];
  type Searched<Row> = (Row | { readonly match: null })[];
  const revisions = await transaction.query<Searched<Copy & { version: number }>>(versionsSql, parameters);
  const items = await transaction.query<Searched<Copy & { index: string; requestId: string }>>(itemsSql, parameters);
  type CommentRow = Record<'index' | 'requestId' | 'projectId', string>;
  const comments = await transaction.query<CommentRow[]>(commentsSql, [projectIds, values]);
  // The search is conclusive if it looked for the leaked value: either there are guesses and all were searched for,
  // or the erased versions contain `searchText`.
  const isConclusive =
    text === undefined
      ? guesses.length > 0 && guesses.length <= maxValues
      : (await transaction.query<unknown[]>(containsTextSql, [projectId, key, versions, text])).length > 0;
  return {
    versions: revisions.filter((row) => row.match !== null),
    items: items.filter((row) => row.match !== null).map((row) => ({ ...row, index: Number(row.index) })),
    comments: comments.map(({ index, ...row }) => ({ ...row, commentId: Number(index) })),
    values,
    isComplete: isConclusive && Math.max(revisions.length, items.length, comments.length) < maxRowsPerTable,
  };
}
