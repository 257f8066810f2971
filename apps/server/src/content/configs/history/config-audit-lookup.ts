import type { ConfigAuditSource, CopyRevision } from '../../../storage/audit/config-audit-source';
import { projects } from '../../../access/projects/projects.table';
import { configs, configTombstones } from '../tables/configs.table';

/**
 * Revisions with a higher version are covered by a partial index that is sorted by log index. Earlier ones are found
 * through the primary key.
 */
export const maxEarlyVersion = 1_000;

/** Sorts by version because it is in the primary key. The order is the same as by log index. */
const newestChangesSql = `SELECT mod_index FROM config_revisions
  WHERE project_id = $1 AND key = $2 AND mod_index > $3 AND mod_index < $4 ORDER BY version DESC LIMIT $5`;
const earlyChangesSql = `SELECT mod_index FROM config_revisions
  WHERE project_id = $1 AND key = $2 AND mod_index > $3 AND mod_index < $4 AND version <= ${maxEarlyVersion}`;

/** Linking creates a copy, and unlinking and unsharing delete it. Those records belong to both projects. */
const copyRevisionsSql = `SELECT mod_index, project_id AS "projectId", key, version, note,
    source_project_id AS "sourceProjectId"
  FROM config_revisions r
  WHERE project_id = ANY ($1) AND mod_index = ANY ($2) AND source_project_id IS NOT NULL
    AND NOT EXISTS (
      SELECT FROM share_records s WHERE s.index = r.mod_index AND s.project_id IN (r.project_id, r.source_project_id))
    AND NOT EXISTS (SELECT FROM changeset_items i WHERE i.index = r.mod_index AND i.project_id = ANY ($1))
  ORDER BY project_id, key`;

type Row = Readonly<Record<'mod_index', string>>;

const toIndexes = (rows: readonly Row[]): readonly number[] => rows.map(({ mod_index: index }) => Number(index));

/**
 * Finds a config's audit records through its revisions, because every change creates a revision, regardless of the
 * command.
 */
export const configAuditLookup: ConfigAuditSource = {
  mayHaveRecords: (state, { projectId, key }) =>
    state.of(projects).get(projectId) === undefined ||
    (state.of(configs).get(projectId, key) ?? state.of(configTombstones).get(projectId, key)) !== undefined,

  async changesOf(transaction, { projectId, key }, { after, below }, limit) {
    return toIndexes(await transaction.query<Row[]>(newestChangesSql, [projectId, key, after, below, limit]));
  },

  async firstChangesOf(transaction, { projectId, key }, { after, below }) {
    return toIndexes(await transaction.query<Row[]>(earlyChangesSql, [projectId, key, after, below]));
  },

  sharingRecordsOf: (projectId) => [
    { table: 'share_records', column: 'index', where: (bind) => `project_id = ${bind(projectId)}` },
    {
      table: 'config_revisions',
      column: 'mod_index',
      where: (bind) => `project_id = ${bind(projectId)} AND source_project_id IS NOT NULL`,
    },
  ],

  async copyRevisionsAt(transaction, projectIds, indexes) {
    const rows = await transaction.query<(Row & Omit<CopyRevision, 'index'>)[]>(copyRevisionsSql, [
      projectIds,
      indexes,
    ]);
    return rows.map(({ mod_index: index, ...revision }) => ({ ...revision, index: Number(index) }));
  },

  erasuresOf: ({ projectId, key }) => ({
    table: 'content_removals',
    column: 'index',
    where: (bind) => `project_id = ${bind(projectId)} AND key = ${bind(key)} AND reason = 'erased'`,
  }),

  laterChangesOf: ({ projectId, key }) => ({
    table: 'config_revisions',
    column: 'mod_index',
    where: (bind) => `project_id = ${bind(projectId)} AND key = ${bind(key)} AND version > ${maxEarlyVersion}`,
  }),
};
