// Answers the SQL that the server sends during a day. A query that is not listed here ends the day with an error.
import { ChangesetItemEntity } from '../../../../apps/server/src/changes/changesets/tables/changeset-item.entity';
import { ChangesetEntity } from '../../../../apps/server/src/changes/changesets/tables/changeset.entity';
import { ConfigRevisionEntity } from '../../../../apps/server/src/content/configs/tables/config-revision.entity';
import { RequestItemEntity } from '../../../../apps/server/src/content/pending-changes/request-item.entity';
import { RolloutEventEntity } from '../../../../apps/server/src/content/pending-changes/rollout.entity';
import { ClosedWindowEntity } from '../../../../apps/server/src/safety/change-health/log/health.entity';
import { AuditRecordEntity } from '../../../../apps/server/src/storage/consensus/tables/audit-record.entity';
import type { HistoryTables } from './history-tables';

/**
 * A day has one project, and no secrets, shared configs, comments, deletions or temporary changes. The answers omit the
 * conditions on those.
 */
interface KnownQuery {
  /** Text that only this query contains. */
  readonly marker: string;
  answer(tables: HistoryTables, parameters: never, sql: string): readonly object[];
}

const limitOf = (sql: string): number => Number(/LIMIT (\d+)/.exec(sql)?.[1]);

const revisionsOf = (tables: HistoryTables, key: string): readonly ConfigRevisionEntity[] =>
  tables.of(ConfigRevisionEntity).filter((revision) => revision.key === key);

const contentsOf = (tables: HistoryTables, { key, content, expectedVersion }: RequestItemEntity) => ({
  candidate: content,
  original: revisionsOf(tables, key).find(({ version }) => version === expectedVersion)?.content ?? null,
});

/** Groups the revisions by the log entry that wrote them, oldest first. */
function toChanges(revisions: readonly ConfigRevisionEntity[]) {
  const indexes = [...new Set(revisions.map(({ modIndex }) => modIndex))].sort((a, b) => a - b);
  return indexes.map((index) => {
    const own = revisions.filter(({ modIndex }) => modIndex === index);
    return { index, createdAt: new Date(own[0]!.createdAt), keys: own.map(({ key }) => key) };
  });
}

const healthQueries: readonly KnownQuery[] = [
  {
    marker: 'summary FROM closed_windows',
    answer: (tables, [, indexes]: [unknown, number[]], sql) => {
      const closed = tables.of(ClosedWindowEntity);
      const limit = limitOf(sql);
      const found = new Set(indexes.flatMap((after) => closed.filter(({ index }) => index > after).slice(0, limit)));
      return closed.filter((window) => found.has(window));
    },
  },
  {
    marker: 'mod_index BETWEEN $2 AND $3',
    answer: (tables, [, first, last]: [unknown, number, number], sql) =>
      toChanges(tables.of(ConfigRevisionEntity).filter(({ modIndex }) => modIndex >= first && modIndex <= last))
        .toReversed()
        .slice(0, limitOf(sql)),
  },
  {
    marker: 'AS "isUndo"',
    answer: (tables, [index, , restoreCommand, key]: [number, unknown, string, string]) => {
      const changeset = tables.of(ChangesetEntity).find((row) => row.index === index);
      const isRestore = tables
        .of(AuditRecordEntity)
        .some((row) => row.index === index && row.command === restoreCommand);
      const isRollback = tables
        .of(ConfigRevisionEntity)
        .some(({ modIndex, targetVersion, version }) => modIndex === index && targetVersion === version - 2);
      const replaced = tables.of(ConfigRevisionEntity).findLast((row) => row.key === key && row.modIndex < index);
      const isUndo = Boolean(changeset?.reverts ?? changeset?.undoesIndex) || isRollback;
      return [{ isUndo, isRestore, replacedIndex: replaced?.modIndex }];
    },
  },
  { marker: `content LIKE '%"$secret"%'`, answer: () => [] },
];

const rolloutQueries: readonly KnownQuery[] = [
  {
    marker: 'stage, reason FROM rollout_events',
    answer: (tables, [id]: [string]) =>
      tables
        .of(RolloutEventEntity)
        .filter(({ requestId }) => requestId === id)
        .map(({ index, type, at, actorId, attempt, stage, reason }) => {
          return { index, type, at: new Date(at), actor_id: actorId, attempt, stage, reason };
        })
        .reverse(),
  },
  { marker: 'AS "commentCount"', answer: () => [] },
  { marker: `AND operation = 'delete' LIMIT 1`, answer: () => [] },
  { marker: 'FROM emergency_writes AS emergency', answer: () => [] },
  {
    marker: 'SELECT index, key, patch, guards FROM request_items',
    answer: (tables, [indexes, , keys]: [number[], unknown, string[]]) =>
      tables
        .of(RequestItemEntity)
        .filter((item) => indexes.includes(item.index) && keys.includes(item.key))
        .map(({ index, key, patch = null, guards = null }) => ({ index, key, patch, guards })),
  },
  {
    marker: 'SELECT item.key, item.content AS candidate',
    answer: (tables, [index]: [number]) =>
      tables
        .of(RequestItemEntity)
        .filter((item) => item.index === index)
        .map((item) => ({ key: item.key, ...contentsOf(tables, item), isRemoved: false })),
  },
  {
    marker: 'AS original FROM request_items',
    answer: (tables, [index, , key]: [number, unknown, string]) =>
      tables
        .of(RequestItemEntity)
        .filter((item) => item.index === index && item.key === key)
        .map((item) => contentsOf(tables, item)),
  },
];

const changeQueries: readonly KnownQuery[] = [
  {
    marker: 'AS "replacedAt"',
    answer: (tables, [, keys, indexes]: [unknown, string[], number[]]) =>
      [...new Set(keys)].flatMap((key) => {
        const index = Math.min(...indexes.filter((_index, position) => keys[position] === key));
        const revisions = revisionsOf(tables, key);
        const successor = revisions.find(({ modIndex }) => modIndex > index);
        if (!successor) return [];
        const { version = null, content } = revisions.findLast(({ modIndex }) => modIndex <= index) ?? {};
        const { projectId, createdAt: replacedAt } = successor;
        const bytes = content?.length ?? 0;
        return { projectId, key, index, version, baseVersion: null, bytes, isRemoved: false, replacedAt };
      }),
  },
  {
    marker: 'SELECT changesets.id AS "changesetId"',
    answer: (tables, [index]: [number]) => {
      const changesetId = tables.of(ChangesetEntity).find((row) => row.index === index)?.id ?? null;
      const revision = tables.of(ConfigRevisionEntity).find(({ modIndex }) => modIndex === index);
      return revision ? [{ ...revision, changesetId }] : [];
    },
  },
  { marker: 'source_project_id AS "ownerId"', answer: () => [] },
  { marker: 'AS "isTakeover"', answer: () => [] },
  {
    marker: 'FROM changeset_items WHERE index = ANY ($1)',
    answer: (tables, [indexes]: [number[]]) =>
      tables.of(ChangesetItemEntity).filter(({ index }) => indexes.includes(index)),
  },
  {
    marker: 'AS requested(project_id, key, version)',
    answer: (tables, [, keys, versions]: [unknown, string[], number[]]) =>
      keys.flatMap((key, position) => revisionsOf(tables, key).filter(({ version }) => version === versions[position])),
  },
];

const knownQueries = [...healthQueries, ...rolloutQueries, ...changeQueries];
const queriesBySql = new Map<string, KnownQuery | undefined>();

export function answerQuery(tables: HistoryTables, sql: string, parameters: readonly unknown[]): readonly object[] {
  if (!queriesBySql.has(sql))
    queriesBySql.set(
      sql,
      knownQueries.find(({ marker }) => sql.includes(marker)),
    );
  const query = queriesBySql.get(sql);
  if (!query) throw new Error(`Add an answer to ${__filename} for this query: ${sql}`);
  return query.answer(tables, parameters as never, sql);
}

/** Answers the only query builder of a day, which loads the revisions of a changeset and their predecessors. */
export function buildRevisionsQuery(tables: HistoryTables) {
  const load = (index: number): readonly ConfigRevisionEntity[] =>
    tables
      .of(ChangesetItemEntity)
      .filter((item) => item.index === index)
      .flatMap((item) =>
        revisionsOf(tables, item.key).filter(({ version }) => version === item.version || version === item.version - 1),
      );
  const where = (_condition: string, { index }: { readonly index: number }) => ({ getMany: async () => load(index) });
  return { innerJoin: () => ({ where }) };
}
