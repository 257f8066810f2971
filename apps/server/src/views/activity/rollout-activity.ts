import { Injectable } from '@nestjs/common';
import { findProjectLabel } from '../../access/projects/project.rules';
import { actorName } from '../../access/roles/actor-name.rules';
import { type Page, encodeCursor, parseCursorIndex } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { activeRolloutsIn, keysOf, publicStateOf } from '../../content/write-gate/rollout.rules';
import { stagesOf } from '../../content/write-gate/stages.rules';
import type { Rollout } from '../../content/pending-changes/rollout.entity';
import { concernsProjectsSql, hasConsumerIn, ownersLinkedBy } from '../../safety/rollouts/api/linked-rollouts';
import { showReason, showTitle, viewOf } from '../../safety/rollouts/api/rollout-view.rules';
import { isVisible } from '../../safety/rollouts/commands/rollout-access.rules';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import type { ActivityDto, ActivityQuery, ActivityRolloutDto, PageOfActivityDto } from './activity.dto';
import type { ChangeFilter } from './newest-changes';

/** One log entry can halt several rollouts. `WITH TIES` keeps those on one page, because a cursor is a log index. */
const eventsSql = `SELECT index, type, at, actor_id AS "actorId", request_id AS "requestId", project_id AS "projectId",
    title, stage, stages, reason, keys, consumers
  FROM rollout_events
  WHERE project_id = ANY ($1::text[] || $7::text[]) AND ${concernsProjectsSql}
    AND index >= $2 AND index < $3 AND type IN ('started', 'halted', 'finished')
    AND ($4::text IS NULL OR $4 IN (actor_id, started_by)) AND ($5::text IS NULL OR keys::jsonb @> to_jsonb($5))
  ORDER BY index DESC FETCH FIRST ($6::integer) ROWS WITH TIES`;

interface Row extends Pick<
  Rollout,
  'requestId' | 'projectId' | 'title' | 'stage' | 'stages' | 'reason' | 'keys' | 'consumers'
> {
  readonly index: number | string;
  readonly type: string;
  readonly at: Date | string;
  readonly actorId: string | null;
}

/** Adds rollouts to the activity feed. They write no config before they finish, but instances already use them. */
@Injectable()
export class RolloutActivity {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  async addTo(
    page: Page<ActivityDto>,
    { projectIds, range, limit, cursor, actorId, key }: ChangeFilter & Pick<ActivityQuery, 'cursor'>,
    context: RequestContext,
  ): Promise<PageOfActivityDto> {
    const { state, appliedIndex } = this.consensus;
    const requestedIds = new Set(projectIds);
    const ownerIds = ownersLinkedBy(state, projectIds);
    const activeRollouts = (cursor === undefined ? [...projectIds, ...ownerIds] : [])
      .flatMap((projectId) => activeRolloutsIn(state, projectId))
      .filter((rollout) => requestedIds.has(rollout.projectId) || hasConsumerIn(rollout, requestedIds))
      .filter(({ attempt, startedBy }) => attempt < range.below && (actorId === undefined || actorId === startedBy))
      .filter((rollout) => key === undefined || keysOf(rollout).includes(key))
      .sort((a, b) => b.attempt - a.attempt)
      .map(({ attempt: index, startedAt: at, startedBy, ...rollout }) =>
        this.#toDto({ ...rollout, index, at, actorId: startedBy, type: publicStateOf(rollout) }, requestedIds, context),
      );
    const oldestIndex = page.nextCursor === null ? range.after + 1 : parseCursorIndex(page.nextCursor);
    const rows = await this.history.at(appliedIndex, context.deadline, (transaction) =>
      transaction.query<Row[]>(eventsSql, [
        projectIds,
        oldestIndex,
        range.below,
        actorId ?? null,
        key ?? null,
        limit,
        ownerIds,
      ]),
    );
    const rolloutEvents = rows.map((row) => this.#toDto(row, requestedIds, context));
    const endIndex = rolloutEvents[limit - 1]?.index;
    const items = page.items.filter(({ index }) => index >= (endIndex ?? 0));
    const nextCursor = endIndex ? encodeCursor([endIndex]) : page.nextCursor;
    return { ...page, items, nextCursor, activeRollouts, rolloutEvents };
  }

  #toDto(row: Row, requestedIds: ReadonlySet<string>, context: RequestContext): ActivityRolloutDto {
    const { state } = this.consensus;
    const { type, actorId, requestId, projectId, title, stage, reason } = row;
    const view = viewOf(state, row, (id) => requestedIds.has(id) || isVisible(state, context, id));
    const { projectName = null, environment = null } = findProjectLabel(state, projectId) ?? {};
    return {
      index: Number(row.index),
      type,
      at: new Date(row.at).toISOString(),
      actorId,
      actorName: actorName(state, context, actorId, [projectId]),
      requestId,
      title: showTitle(view, title),
      place: { projectId, projectName, environment },
      stage,
      stages: stagesOf(row) ?? [],
      reason: showReason(view, reason),
      owner: view.owner,
    };
  }
}
