// Finds the other versions, change request items and comments that hold a value from the versions being erased.
// `findCopies` first guesses which values have leaked, and then searches each of the three tables for those values.
import type { EntityManager } from 'typeorm';
import type { ConfigName } from '../../common/config-name';
import { requestIdOfItem } from './derived-items';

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

/** The placeholders that identify the erased versions. Every query except `commentsSql` starts with these three. */
const erased = { projectId: '$1', key: '$2', versions: '$3' } as const;
/** The further placeholders of `versionsSql` and `itemsSql`: the projects to search, and the values to search for. */
const search = { projectIds: '$4', values: '$5' } as const;

const erasedRevisions = `config_revisions
  WHERE project_id = ${erased.projectId} AND key = ${erased.key} AND version = ANY (${erased.versions})`;
const erasedContents = `SELECT content FROM ${erasedRevisions}`;

/** Group 1 is the text of a JSON string, still escaped. Group 2 is a following colon, which marks a field name. */
const jsonStringPattern = String.raw`"((?:[^"\\]|\\.)*)"(:?)`;
/** A line break inside a JSON string is two characters, a backslash and `n`. */
const escapedLineBreak = String.raw`\n`;
/** A run of characters between separators, such as `s3cret-pw` in `db://app:s3cret-pw@host`. SQL reads `''` as `'`. */
const partPattern = String.raw`[^\s:@/=,;&?<>"''\\]{${minValueLength},}`;
/** A plain word has only letters and underscores, so this pattern does not match it. */
const nonWordCharacterPattern = '[^[:alpha:]_]';

/**
 * Guesses the leaked values: the `lines` and `parts` that the erased versions have and the current version lacks.
 * - `lines`: each line of each JSON string that is not a field name.
 * - `parts`: the lines split at separators, without the plain words.
 * PostgreSQL does the work, so that large contents do not block the event loop.
 */
const guessesSql = `WITH lines AS (
    SELECT is_current, btrim(line) AS line FROM (
      SELECT content, false AS is_current FROM (${erasedContents}) AS erased
      UNION ALL SELECT content, true FROM configs WHERE project_id = ${erased.projectId} AND key = ${erased.key}
    ) AS source,
    regexp_matches(content, '${jsonStringPattern}', 'g') AS string,
    unnest(string_to_array(string[1], '${escapedLineBreak}')) AS line WHERE string[2] = ''
  ), parts AS (
    SELECT is_current, part[1] AS line FROM lines, regexp_matches(line, '${partPattern}', 'g') AS part
    WHERE part[1] ~ '${nonWordCharacterPattern}'
  )
  SELECT line FROM (TABLE lines UNION ALL TABLE parts) AS candidate
  WHERE length(line) >= ${minValueLength} GROUP BY line HAVING NOT bool_or(is_current)
  LIMIT ${maxValues + 1}`;

/** Computes `Copy.match` for a row that has a `content` column. The result is NULL if the row is no copy. */
const matchColumn = (searchedText: string): string => `CASE
    WHEN content IN (${erasedContents}) THEN 'content'
    WHEN EXISTS (SELECT FROM unnest(${search.values}::text[]) AS value WHERE strpos(${searchedText}, value) > 0) THEN 'value'
  END AS match`;

/** If a key has too many rows, only the rows that were written closest to the erased versions are searched. */
const limitToNearest = (logIndexColumn: string): string =>
  `ORDER BY abs(${logIndexColumn} - (SELECT min(mod_index) FROM ${erasedRevisions})) LIMIT ${maxRowsPerTable}`;

/**
 * True if the revision with this alias is a linked copy of a source version that is being erased now, or that still
 * has its content. Such a copy needs no report, because erasing the source version also erases the copy.
 */
const isCoveredBySource = (revision: string): string => `EXISTS (
    SELECT FROM config_revisions AS source
    WHERE ${revision}.source_project_id = ${erased.projectId}
      AND source.project_id = ${erased.projectId} AND source.key = ${erased.key}
      AND source.version = ${revision}.source_version
      AND (source.content IS NOT NULL OR source.version = ANY (${erased.versions})))`;

const versionsSql = `SELECT project_id AS "projectId", version, ${matchColumn('content')} FROM (
    SELECT project_id, version, content FROM config_revisions AS searched
    WHERE project_id = ANY (${search.projectIds}) AND key = ${erased.key} AND content IS NOT NULL
      AND NOT (project_id = ${erased.projectId} AND version = ANY (${erased.versions}))
      AND NOT ${isCoveredBySource('searched')}
    ${limitToNearest('mod_index')}
  ) AS revision`;

const itemsSql = `SELECT project_id AS "projectId", index, ${requestIdOfItem('item')} AS "requestId",
    ${matchColumn('concat(content, patch, guards)')}
  FROM (
    SELECT project_id, index, content, patch, guards FROM request_items
    WHERE project_id = ANY (${search.projectIds}) AND key = ${erased.key} AND content_removed IS NULL
    ${limitToNearest('index')}
  ) AS item`;

/**
 * A comment belongs to no key, so all comments in the projects $1 are searched for the values $2. The values are
 * escaped as in JSON, so `to_json` escapes the comment in the same way.
 */
const commentsSql = `SELECT index, request_id AS "requestId",
    (SELECT id FROM unnest(string_to_array(project_ids, ',')) AS id WHERE id = ANY ($1::text[]) LIMIT 1) AS "projectId"
  FROM request_comments, to_json(text) AS quoted WHERE string_to_array(project_ids, ',') && $1::text[]
    AND EXISTS (SELECT FROM unnest($2::text[]) AS value WHERE strpos(quoted::text, value) > 0)
  ORDER BY index LIMIT ${maxRowsPerTable}`;

const textPlaceholder = '$4';
/** Selects a row if an erased version contains the text, or may have contained it before its content was removed. */
const containsTextSql = `SELECT FROM (${erasedContents}) AS erased
  WHERE content IS NULL OR strpos(content, ${textPlaceholder}) > 0 LIMIT 1`;

/** Searches the same key in these projects for the guessed values and `searchText`. It must run before the erasure. */
export async function findCopies(
  transaction: EntityManager,
  { projectId, key }: ConfigName,
  versions: readonly number[],
  projectIds: readonly string[],
  searchText?: string,
): Promise<ContentCopies> {
  const erasedParameters = [projectId, key, versions];
  const guesses = await transaction.query<{ line: string }[]>(guessesSql, erasedParameters);
  const values = guesses.slice(0, maxValues).map(({ line }) => line);
  const text = searchText === undefined ? undefined : JSON.stringify(searchText).slice(1, -1);
  if (text !== undefined) values.push(text);
  const parameters = [...erasedParameters, projectIds, values];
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
      : (await transaction.query<unknown[]>(containsTextSql, [...erasedParameters, text])).length > 0;
  return {
    versions: revisions.filter((row) => row.match !== null),
    items: items.filter((row) => row.match !== null).map((row) => ({ ...row, index: Number(row.index) })),
    comments: comments.map(({ index, ...row }) => ({ ...row, commentId: Number(index) })),
    values,
    isComplete: isConclusive && Math.max(revisions.length, items.length, comments.length) < maxRowsPerTable,
  };
}
