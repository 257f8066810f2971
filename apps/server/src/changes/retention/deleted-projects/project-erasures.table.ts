import { defineHistory } from '../../../storage/consensus/state/table-definition';
import { redactedHaltReason, redactedHash } from '../retention.table';
import { ProjectErasureEntity } from './project-erasure.entity';

/** Matches the items of the project $1 that still have values. `left` lets PostgreSQL use `request_items_unpruned`. */
export const remainingItemsSql =
  'left(project_id, 100) = left($1, 100) AND project_id = $1 AND content_removed IS NULL';

const inPart = 'index BETWEEN $2::bigint AND $3::bigint';

/**
 * Clears the values that the project $1 wrote between the log indexes $2 and $3. It clears the same columns as an erasure
 * of versions, and also the comments that no other project can read.
 */
const redactionSql = `WITH revisions AS (
    UPDATE config_revisions SET content = NULL, content_removed = 'erased'
    WHERE project_id = $1 AND mod_index BETWEEN $2 AND $3 AND content_removed IS NULL AND operation <> 'delete'
  ), items AS (
    UPDATE request_items SET content = NULL, patch = NULL, guards = NULL, content_removed = 'erased'
    WHERE ${remainingItemsSql} AND ${inPart} RETURNING index
  ), requests AS (
    SELECT DISTINCT request_id, opened_index FROM request_events WHERE project_id = $1 AND opened_index <= $3
  ), hashes AS (
    UPDATE closed_requests SET hash = '${redactedHash}'
    WHERE opened_index IN (SELECT opened_index FROM requests) AND content_index IN (SELECT index FROM items)
  ), comments AS (
    UPDATE request_comments SET text = NULL
    WHERE request_id IN (SELECT request_id FROM requests) AND project_ids = $1 AND ${inPart}
  ), halts AS (
    UPDATE rollout_events SET reason = '${redactedHaltReason}'
    WHERE project_id = $1 AND type = 'halted' AND actor_id IS NULL AND ${inPart}
  ), evidence AS (
    UPDATE rollout_evidence SET summary = NULL WHERE request_id IN (SELECT request_id FROM requests) AND ${inPart}
  ), verdicts AS (
    UPDATE closed_windows SET summary = NULL WHERE project_id = $1 AND summary IS NOT NULL AND ${inPart}
  )
  UPDATE takeovers SET inverse = NULL, content_removed = 'erased'
  WHERE project_id = $1 AND content_removed IS NULL AND ${inPart}`;

export const projectErasures = defineHistory<ProjectErasureEntity>({
  name: 'project_erasures',
  entity: ProjectErasureEntity,
  key: ['index'],
  redactionOf: ({ projectId, firstIndex, lastIndex }) => ({
    text: redactionSql,
    values: [projectId, firstIndex, lastIndex].map(String),
  }),
});
