import { defineHistory, defineTable } from '../../storage/consensus/state/table-definition';
import { deletedWithProject } from '../../access/projects/projects.table';
import { ContentRemovalEntity, CopyErasureEntity, RetentionPolicyEntity } from './retention.entity';

export const retentionPolicies = defineTable<RetentionPolicyEntity>()({
  name: 'retention_policies',
  entity: RetentionPolicyEntity,
  originalColumns: ['projectId', 'versions', 'days', 'modIndex'],
  key: ['projectId'],
  indexes: { byProject: ['projectId'] },
});

export const retentionProjectRef = deletedWithProject(retentionPolicies);

/** Replaces the hash of a change request whose values were removed. */
export const redactedHash = '0'.repeat(64);

export const redactedHaltReason = 'The reason was erased, because it may have quoted an erased value.';

/** Matches the rows of the key ($2) that still have content. If the reason ($5) is `erased`, pruned rows match too. */
const clearableInKey = `key = $2 AND (content_removed IS NULL OR (content_removed = 'pruned' AND $5 = 'erased'))`;
const clearableInConfig = `project_id = $1 AND ${clearableInKey}`;
const indexOfVersion = (version: string): string =>
  `(SELECT mod_index FROM config_revisions WHERE project_id = $1 AND key = $2 AND version = ${version})`;

/**
 * Clears a range of versions from the history, along with everything that could reveal their values.
 * $1 project, $2 key, $3 and $4 first and last version, $5 reason (`pruned` by a policy or `erased` by an admin),
 * $6 log indexes of the change request items to clear, $7 log index of this removal, $8 the project's environments.
 *
 * - `hashes`: the hash of a closed change request is unsalted, so it could confirm a guess.
 * - `halts`: the reason for an automatic halt quotes an instance's error, which can quote the config.
 * - `evidence`: a rollout's evidence takes up to 64 KB, and a service may name an outcome after a value.
 * - `verdicts`: a health window is cleared with the last of its changes. The statement does not see its own updates.
 * - `announcements`: a health event is deleted with the last of its suspects. An erasure leaves it, because it has no
 *   values and may still await delivery. A pattern reads the suspects, because a cast to JSON fails for some strings.
 * - `takeovers`: `inverse` holds the value from before a temporary change, and later temporary changes can inherit that
 *   value. An erasure therefore clears all later takeovers. Pruning clears only the takeovers in the range.
 */
const redactionSql = `WITH revisions AS (
    UPDATE config_revisions SET content = NULL, content_removed = $5::text
    WHERE ${clearableInConfig} AND version BETWEEN $3::integer AND $4::integer AND operation <> 'delete'
  ), items AS (
    UPDATE request_items SET content = NULL, patch = NULL, guards = NULL, content_removed = $5
    WHERE (project_id = $1 OR project_id = ANY ($8::text[])) AND ${clearableInKey} AND index = ANY ($6::bigint[])
  ), hashes AS (
    UPDATE closed_requests SET hash = '${redactedHash}' WHERE content_index = ANY ($6)
      AND opened_index = ANY (ARRAY(SELECT opened_index FROM request_events WHERE index = ANY ($6)))
  ), halts AS (
    UPDATE rollout_events SET reason = '${redactedHaltReason}'
    WHERE $5 = 'erased' AND type = 'halted' AND actor_id IS NULL AND index < $7::bigint
      AND request_id = ANY (ARRAY(SELECT request_id FROM request_events WHERE index = ANY ($6) AND type IN ('opened', 'edited')))
  ), evidence AS (
    UPDATE rollout_evidence SET summary = NULL WHERE summary IS NOT NULL AND index < $7::bigint
      AND request_id = ANY (ARRAY(SELECT request_id FROM request_events WHERE index = ANY ($6) AND type IN ('opened', 'edited')))
  ), verdicts AS (
    UPDATE closed_windows SET summary = NULL WHERE index < $7::bigint AND index = ANY (ARRAY(
      SELECT (SELECT min(index) FROM closed_windows WHERE project_id = $1 AND index > mod_index AND summary IS NOT NULL)
      FROM config_revisions WHERE project_id = $1 AND key = $2 AND version BETWEEN $3 AND $4
    )) AND (
      SELECT true FROM config_revisions
      WHERE project_id = $1 AND mod_index BETWEEN window_id AND index AND content_removed IS NULL
        AND NOT (key = $2 AND version BETWEEN $3 AND $4) LIMIT 1
    ) IS NULL
  ), announcements AS (
    DELETE FROM health_events WHERE $5 = 'pruned' AND project_id = $1 AND index > ${indexOfVersion('$3')} AND index < $7::bigint AND (
      SELECT bool_and(content_removed IS NOT NULL OR (key = $2 AND version BETWEEN $3 AND $4)) FROM config_revisions
      WHERE project_id = $1
        AND mod_index = ANY (string_to_array(substring(summary FROM '"(?:suspects|lessLikely)":[[]([0-9,]+)'), ',')::bigint[])
    )
  )
  UPDATE takeovers SET inverse = NULL, content_removed = $5
  WHERE ${clearableInConfig} AND index >= ${indexOfVersion('$3')} AND index < $7::bigint
    AND ($5 = 'erased' OR index <= ${indexOfVersion('$4 + 1')})`;

/** Converts a JSON list of numbers or IDs to a PostgreSQL array. */
const toArray = (list: string): string => `{${list.slice(1, -1)}}`;

export const contentRemovals = defineHistory<ContentRemovalEntity>({
  name: 'content_removals',
  entity: ContentRemovalEntity,
  key: ['index', 'firstVersion'],
  redactionOf: ({ projectId, key, firstVersion, lastVersion, reason, itemIndexes, index, environmentIds }) => ({
    text: redactionSql,
    values: [
      projectId,
      key,
      firstVersion,
      lastVersion,
      reason,
      toArray(itemIndexes),
      index,
      toArray(environmentIds),
    ].map(String),
  }),
});

/** A copy has no change requests, so there are no items to clear. */
export const copyErasures = defineHistory<CopyErasureEntity>({
  name: 'copy_erasures',
  entity: CopyErasureEntity,
  key: ['index', 'projectId', 'firstVersion'],
  redactionOf: ({ projectId, key, firstVersion, lastVersion, index }) => ({
    text: redactionSql,
    values: [projectId, key, firstVersion, lastVersion, 'erased', toArray('[]'), index, toArray('[]')].map(String),
  }),
});
