import type { EntityManager } from 'typeorm';
import type { VisibleProjects } from '../changesets/visible-projects';
import type { Caller } from '../common/caller';
import type { StateView } from '../consensus/state/state';
import { actorName } from '../roles/actor-name.rules';
import type { ChangeRequestView } from './change-request-view';

export interface ReviewSummary {
  readonly id: string;
  readonly commentCount: number;
  /** The user who last rejected or withdrew the change request. */
  readonly actorId: string | null;
}

const summariesSql = `SELECT id, (
    SELECT count(*)::integer FROM request_comments WHERE request_id = request.id AND text IS NOT NULL
      AND ($2::text[] IS NULL OR string_to_array(project_ids, ',') && $2)
  ) AS "commentCount", (
    SELECT actor_id FROM request_events WHERE request_id = request.id AND type IN ('rejected', 'withdrawn')
    ORDER BY index DESC LIMIT 1
  ) AS "actorId" FROM unnest($1::text[]) AS request(id)`;

export async function loadReviewSummaries(
  transaction: EntityManager,
  requestIds: readonly string[],
  visible: VisibleProjects,
): Promise<ReadonlyMap<string, ReviewSummary>> {
  if (requestIds.length === 0) return new Map();
  const rows = await transaction.query<ReviewSummary[]>(summariesSql, [requestIds, visible && [...visible]]);
  return new Map(rows.map((row) => [row.id, row]));
}

/** Adds the fields that only the history knows. */
export function withReviewSummary(
  state: StateView,
  caller: Caller,
  view: ChangeRequestView,
  summaries: ReadonlyMap<string, ReviewSummary>,
): ChangeRequestView {
  const { commentCount = 0, actorId } = summaries.get(view.id) ?? {};
  const person = actorId ? { id: actorId, name: actorName(state, caller, actorId, view.projectIds) } : undefined;
  return {
    ...view,
    ...(commentCount > 0 && { commentCount }),
    ...(person && view.state === 'rejected' && { rejectedBy: person }),
    ...(person && view.state === 'withdrawn' && { withdrawnBy: person }),
  };
}
