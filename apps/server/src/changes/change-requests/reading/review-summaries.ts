import type { EntityManager } from 'typeorm';
import type { VisibleProjects } from '../../changesets/visible-projects';
import type { Caller } from '../../../common/caller';
import type { StateView } from '../../../storage/consensus/state/state';
import { actorName } from '../../../access/roles/actor-name.rules';
import type { ReplacingChangeDto, RequestDto } from '../input/change-request.dto';

export interface ReviewSummary {
  readonly id: string;
  readonly commentCount: number;
  /** The user who last rejected or withdrew the change request. */
  readonly actorId: string | null;
  readonly replacedBy: ReplacingChangeDto | null;
}

/** A subquery of `summariesSql`. Selects the last takeover: a write that replaced values of the temporary change. */
const replacingChangeSql = `SELECT json_build_object('index', takeover.index, 'at', record.at, 'title', changeset.title,
    'requestId', (SELECT request_id FROM request_events WHERE index = takeover.index AND type = 'published' LIMIT 1))
  FROM takeovers AS takeover JOIN audit_records AS record USING (index) LEFT JOIN changesets AS changeset USING (index)
  WHERE takeover.request_id = request.id AND ($2::text[] IS NULL OR takeover.project_id = ANY ($2))
    -- the takeover has not been undone
    AND NOT EXISTS (SELECT FROM changesets WHERE undoes_index = takeover.index AND completes_undo)
    -- the temporary change, whose changeset has the ID of its change request, has not since expired or been undone
    AND NOT EXISTS (SELECT FROM changesets AS published JOIN changesets AS undo ON undo.undoes_index = published.index
      WHERE published.id = request.id AND undo.index >= takeover.index)
  ORDER BY takeover.index DESC LIMIT 1`;

/** $1 has the IDs of the change requests, and $2 the visible projects, or null for all. Deleted comments have no text. */
const summariesSql = `SELECT id, (
    SELECT count(*)::integer FROM request_comments WHERE request_id = request.id AND text IS NOT NULL
      AND ($2::text[] IS NULL OR string_to_array(project_ids, ',') && $2)
  ) AS "commentCount", (
    SELECT actor_id FROM request_events WHERE request_id = request.id AND type IN ('rejected', 'withdrawn')
    ORDER BY index DESC LIMIT 1
  ) AS "actorId", (${replacingChangeSql}) AS "replacedBy" FROM unnest($1::text[]) AS request(id)`;

export async function loadReviewSummaries(
  transaction: EntityManager,
  requestIds: readonly string[],
  visible: VisibleProjects,
): Promise<ReadonlyMap<string, ReviewSummary>> {
  if (requestIds.length === 0) return new Map();
  const rows = await transaction.query<ReviewSummary[]>(summariesSql, [requestIds, visible && [...visible]]);
  return new Map(rows.map((row) => [row.id, row]));
}

/** Adds the fields that come from the history tables. */
export function withReviewSummary(
  state: StateView,
  caller: Caller,
  view: RequestDto,
  summaries: ReadonlyMap<string, ReviewSummary>,
): RequestDto {
  const { commentCount = 0, actorId, replacedBy } = summaries.get(view.id) ?? {};
  const person = actorId ? { id: actorId, name: actorName(state, caller, actorId, view.projectIds) } : undefined;
  return {
    ...view,
    ...(commentCount > 0 && { commentCount }),
    ...(person && view.state === 'rejected' && { rejectedBy: person }),
    ...(person && view.state === 'withdrawn' && { withdrawnBy: person }),
    ...(replacedBy &&
      view.state === 'ended' && { replacedBy: { ...replacedBy, at: new Date(replacedBy.at).toISOString() } }),
  };
}
