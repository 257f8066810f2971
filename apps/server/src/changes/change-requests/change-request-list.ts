import { Inject, Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { In } from 'typeorm';
import { projectsVisibleTo, requireVisibleFamily } from '../changesets/visible-projects';
import type { VisibleProjects } from '../changesets/visible-projects';
import { parseCursorIndex, toPage } from '../../common/http/pagination/page';
import type { Page } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { SETTINGS } from '../../common/settings/settings';
import type { Settings } from '../../common/settings/settings';
import { TimeSlicer } from '../../common/time-slicer';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { requireMember } from '../../access/roles/roles.permissions';
import type { ListRequestsQuery } from './change-request-input.dto';
import { toClosedView, toActiveView, needsActionFrom } from './change-request-view';
import type { PublicChangeRequestState, RequestDto } from './change-request.dto';
import { openChangeRequest } from './commands/open-change-request.command';
import type { ChangeRequestEntity } from '../../content/write-gate/tables/change-request.entity';
import { changeRequestsOf } from '../../content/write-gate/change-request.rules';
import { changeRequests } from '../../content/write-gate/tables/change-request.table';
import { ClosedRequestEntity } from '../../content/write-gate/tables/closed-request.entity';
import { RequestEventEntity } from '../../content/write-gate/tables/request-event.entity';
import type { RequestItemEntity } from '../../content/write-gate/tables/request-item.entity';
import { withVisibleProblem } from './event-notes';
import { InvalidItems } from './invalid-items';
import { isLate, OutdatedItems, type OutdatedReason } from './outdated-items';
import { loadReviewSummaries, withReviewSummary } from './review-summaries';

/** Finds the newest closed change requests of the given projects, with one index scan per project. */
const closedByProjectSql = `SELECT DISTINCT newest.opened_index FROM unnest($1::text[]) AS project(id), LATERAL (
    SELECT e.opened_index FROM request_events e JOIN closed_requests c ON c.opened_index = e.opened_index
    WHERE e.project_id = project.id AND e.opened_index < $2 AND e.index >= c.content_index
      AND ($4::text IS NULL OR c.state = $4)
    GROUP BY e.opened_index ORDER BY e.opened_index DESC LIMIT $3
  ) AS newest ORDER BY newest.opened_index DESC LIMIT $3`;
const closedOverallSql = `SELECT opened_index FROM closed_requests
  WHERE opened_index < $1 AND ($3::text IS NULL OR state = $3) ORDER BY opened_index DESC LIMIT $2`;

/**
 * Selects the items that may be outdated, without their contents. $1 has the pending change requests and $2 the late
 * ones. It finds late patches, and items whose config has since had an emergency write or a change other than a rotation.
 */
const changedItemsSql = `SELECT i.index, i.project_id AS "projectId", i.key, i.schema_id AS "schemaId", i.patch, i.guards,
    i.expected_version AS "expectedVersion"
  FROM request_items i
  LEFT JOIN configs c ON c.project_id = i.project_id AND c.key = i.key
  LEFT JOIN config_tombstones t ON t.project_id = i.project_id AND t.key = i.key
  WHERE i.index = ANY ($1) AND (i.index = ANY ($2) AND i.patch IS NOT NULL
    OR EXISTS (SELECT FROM emergency_writes e WHERE e.project_id = i.project_id AND e.key = i.key AND e.index > i.index)
    OR COALESCE(c.version, t.last_version, 0) <> i.expected_version
      AND COALESCE(i.expected_version NOT BETWEEN c.same_since AND c.version, true))
  ORDER BY i.index, i.place`;

const itemsOfConfigSql = 'SELECT index FROM request_items WHERE index = ANY ($1) AND project_id = $2 AND key = $3';

interface ListEntry {
  readonly openedIndex: number;
  readonly view: RequestDto;
}

/** Upper limit per batch. Batches start at the page size and double until the page is full. */
const maxBatchSize = 1_000;

const newestFirst = (one: Pick<ListEntry, 'openedIndex'>, other: Pick<ListEntry, 'openedIndex'>): number =>
  other.openedIndex - one.openedIndex;

const contentIndexesOf = (list: readonly ChangeRequestEntity[]): readonly number[] =>
  list.map(({ contentIndex }) => contentIndex);
const closedStates: ReadonlySet<string> = new Set(['published', 'ended', 'withdrawn']);

/**
 * Lists change requests, newest first, merging active ones from the in-memory state with closed ones from PostgreSQL.
 */
@Injectable()
export class ChangeRequestList {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly outdated: OutdatedItems,
    private readonly invalid: InvalidItems,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async list(query: ListRequestsQuery, context: RequestContext): Promise<Page<RequestDto>> {
    this.consensus.requireSupported(openChangeRequest);
    const { projectId, cursor, limit, waitingFor, state: requestedState } = query;
    const { state, appliedIndex } = this.consensus;
    if (query.key !== undefined && projectId === undefined)
      reject('validation-failed', { errors: [{ parameter: 'key', message: 'requires projectId' }] });
    if (query.key !== undefined && query.environments === 'true')
      reject('validation-failed', { errors: [{ parameter: 'key', message: 'cannot be combined with environments' }] });
    const familyIds =
      projectId !== undefined && query.environments === 'true'
        ? requireVisibleFamily(state, context, projectId)
        : undefined;
    if (projectId !== undefined && !familyIds) requireMember(state, context, projectId);
    const visibleProjects = projectsVisibleTo(state, context);
    const projectFilter = projectId === undefined ? visibleProjects : new Set(familyIds ?? [projectId]);
    const before = Math.min(cursor === undefined ? Infinity : parseCursorIndex(cursor), appliedIndex + 1);
    const active = (await this.#findActive(projectFilter, before, requestedState)).filter(
      ({ createdBy }) => query.createdBy === undefined || createdBy === query.createdBy,
    );
    const includesClosed =
      !waitingFor &&
      !query.only &&
      query.createdBy === undefined &&
      query.key === undefined &&
      (requestedState === undefined || closedStates.has(requestedState));
    // Clients list the active change requests before a write, which must not wait for an unavailable database.
    if (active.length === 0 && !includesClosed) return { items: [], nextCursor: null };
    const { rows, summaries } = await this.history.at(appliedIndex, context.deadline, async (transaction) => {
      const entries = await this.#toActiveEntries(transaction, active, query, visibleProjects, context);
      const closed = includesClosed ? await readClosed(transaction, projectFilter, before, query) : [];
      for (const { changeRequest, projectIds } of closed) {
        const redacted = await withVisibleProblem(transaction, changeRequest, visibleProjects);
        const visibleIds = projectIds.filter((id) => visibleProjects?.has(id) ?? true);
        entries.push({ openedIndex: redacted.openedIndex, view: toClosedView(state, context, redacted, visibleIds) });
      }
      const ids = entries.map(({ view }) => view.id);
      return {
        rows: entries.sort(newestFirst),
        summaries: await loadReviewSummaries(transaction, ids, visibleProjects),
      };
    });
    const limits = { limit, maxBytes: this.settings.maxResponseBytes };
    return toPage(
      rows,
      limits,
      ({ view }) => withReviewSummary(state, context, view, summaries),
      ({ openedIndex }) => [openedIndex],
    );
  }

  /** Returns the active change requests that could match the requested state, newest first. */
  async #findActive(
    projectFilter: VisibleProjects,
    before: number,
    requestedState: PublicChangeRequestState | undefined,
  ): Promise<readonly ChangeRequestEntity[]> {
    const { state } = this.consensus;
    const candidates = new Map<string, ChangeRequestEntity>();
    const add = (changeRequest: ChangeRequestEntity): void => {
      // `approved` is stored as `open`. A published temporary change may be shown as `failed` or `ended`.
      const couldMatch =
        requestedState === undefined ||
        (changeRequest.state === 'published' && changeRequest.until !== null) ||
        changeRequest.state === (requestedState === 'approved' ? 'open' : requestedState);
      if (couldMatch && changeRequest.openedIndex < before) candidates.set(changeRequest.id, changeRequest);
    };
    const slicer = new TimeSlicer();
    if (projectFilter === null) for (const changeRequest of state.of(changeRequests).all()) add(changeRequest);
    else
      for (const projectId of projectFilter) {
        for (const changeRequest of changeRequestsOf(state, projectId)) add(changeRequest);
        await slicer.next();
      }
    return [...candidates.values()].sort(newestFirst);
  }

  /**
   * Builds the list entries that match the query. Works in growing batches and stops once it has more entries than fit
   * on the page.
   */
  async #toActiveEntries(
    transaction: EntityManager,
    active: readonly ChangeRequestEntity[],
    query: ListRequestsQuery,
    visible: VisibleProjects,
    context: RequestContext,
  ): Promise<ListEntry[]> {
    const { limit, projectId, key } = query;
    const now = new Date(this.consensus.now).toISOString();
    const entries: ListEntry[] = [];
    const slicer = new TimeSlicer();
    const remaining = [...active];
    for (
      let size = limit + 1;
      remaining.length > 0 && entries.length <= limit;
      size = Math.min(2 * size, maxBatchSize)
    ) {
      let batch = remaining.splice(0, size);
      if (key !== undefined) {
        const rows = await transaction.query<{ index: string }[]>(itemsOfConfigSql, [
          contentIndexesOf(batch),
          projectId,
          key,
        ]);
        batch = batch.filter(({ contentIndex }) => rows.some(({ index }) => Number(index) === contentIndex));
      }
      const changedItems = await readChangedItems(transaction, batch, this.consensus.now);
      for (const changeRequest of batch) {
        const items = changedItems.get(changeRequest.contentIndex) ?? [];
        const outdatedReason = await this.#findOutdatedReason(transaction, changeRequest, items, visible);
        const isInvalid = outdatedReason === undefined && (await this.invalid.hasAny(transaction, changeRequest));
        const view = toActiveView(this.consensus.state, context, changeRequest, {
          now,
          outdatedReason,
          isInvalid,
          visible,
        });
        if (matchesQuery(view, query, context)) entries.push({ openedIndex: changeRequest.openedIndex, view });
        await slicer.next();
      }
    }
    return entries;
  }

  async #findOutdatedReason(
    transaction: EntityManager,
    changeRequest: ChangeRequestEntity,
    items: readonly RequestItemEntity[],
    visible: VisibleProjects,
  ): Promise<OutdatedReason | undefined> {
    for (const item of items) {
      const reason = await this.outdated.findReason(transaction, changeRequest, item);
      const isVisible = visible === null || visible.has(item.projectId);
      if (reason) return isVisible ? reason : { message: 'An item in a project that you cannot see is outdated.' };
    }
    return undefined;
  }
}

function matchesQuery(view: RequestDto, query: ListRequestsQuery, context: RequestContext): boolean {
  const isActiveOnly = query.only === 'active' || query.key !== undefined;
  if (isActiveOnly && view.state === 'ended') return false;
  if (query.state !== undefined && view.state !== query.state) return false;
  return !query.waitingFor || needsActionFrom(context, view);
}

/** Returns the items that may be outdated, by the `contentIndex` of their change request. */
async function readChangedItems(
  transaction: EntityManager,
  batch: readonly ChangeRequestEntity[],
  now: number,
): Promise<ReadonlyMap<number, readonly RequestItemEntity[]>> {
  const pending = batch.filter(({ state }) => state !== 'published');
  const late = pending.filter((changeRequest) => isLate(changeRequest, now));
  const rows = await transaction.query<RequestItemEntity[]>(changedItemsSql, [pending, late].map(contentIndexesOf));
  const itemsByIndex = new Map<number, RequestItemEntity[]>(pending.map(({ contentIndex }) => [contentIndex, []]));
  for (const row of rows) itemsByIndex.get(Number(row.index))?.push({ ...row, index: Number(row.index) });
  return itemsByIndex;
}

async function readClosed(
  transaction: EntityManager,
  projectFilter: VisibleProjects,
  before: number,
  { limit, state }: ListRequestsQuery,
): Promise<readonly { changeRequest: ClosedRequestEntity; projectIds: readonly string[] }[]> {
  const parameters = [before, limit + 1, state ?? null];
  const rows = await (projectFilter === null
    ? transaction.query<{ opened_index: string }[]>(closedOverallSql, parameters)
    : transaction.query<{ opened_index: string }[]>(closedByProjectSql, [[...projectFilter], ...parameters]));
  const openedIndex = In(rows.map((row) => Number(row.opened_index)));
  const closed = await transaction.findBy(ClosedRequestEntity, { openedIndex });
  const events = await transaction.findBy(RequestEventEntity, { openedIndex });
  return closed.map((changeRequest) => {
    const sinceLastEdit = events.filter(
      ({ requestId, index }) => requestId === changeRequest.id && index >= changeRequest.contentIndex,
    );
    return { changeRequest, projectIds: [...new Set(sinceLastEdit.map(({ projectId }) => projectId))] };
  });
}
