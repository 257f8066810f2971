import { Inject, Injectable } from '@nestjs/common';
import { In, type EntityManager } from 'typeorm';
import { projectsVisibleTo, requireVisibleFamily, type VisibleProjects } from '../../changesets/visible-projects';
import { SupersededRollouts } from '../../changesets/warnings/superseded-rollouts';
import { parseCursorIndex, toPage, type Page } from '../../../common/http/pagination/page';
import type { RequestContext } from '../../../common/http/request-context';
import { reject } from '../../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { TimeSlicer } from '../../../common/time-slicer';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { requireMember } from '../../../access/roles/roles.permissions';
import type { ListRequestsQuery } from '../input/change-request-input.dto';
import {
  mayNeedActionFrom,
  needsActionFrom,
  toActiveView,
  toClosedView,
  type ViewContext,
} from './change-request-view';
import type { RequestDto } from '../input/change-request.dto';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { changeRequestsOf } from '../../../content/write-gate/change-request.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { ClosedRequestEntity } from '../../../content/pending-changes/closed-request.entity';
import { RequestEventEntity } from '../../../content/pending-changes/request-event.entity';
import type { RequestItemEntity } from '../../../content/pending-changes/request-item.entity';
import { withVisibleProblem } from './event-notes';
import { InvalidItems } from './invalid-items';
import { hasMissedSchedule, OutdatedItems, type OutdatedReason } from './outdated-items';
import { loadReviewSummaries, withReviewSummary } from './review-summaries';

/** Selects the newest closed change requests. $1: project IDs, $2: cursor index, $3: limit, $4: state or null. */
const closedByProjectSql = `SELECT DISTINCT newest.opened_index FROM unnest($1::text[]) AS project(id), LATERAL (
    -- one index scan per project
    SELECT event.opened_index FROM request_events AS event
    JOIN closed_requests AS closed ON closed.opened_index = event.opened_index
    WHERE event.project_id = project.id AND event.opened_index < $2 AND ($4::text IS NULL OR closed.state = $4)
      AND event.index >= closed.content_index -- ignores projects that an edit removed
    GROUP BY event.opened_index ORDER BY event.opened_index DESC LIMIT $3
  ) AS newest ORDER BY newest.opened_index DESC LIMIT $3`;
/** Like `closedByProjectSql`, for all projects. $1: cursor index, $2: limit, $3: state or null. */
const closedOverallSql = `SELECT opened_index FROM closed_requests
  WHERE opened_index < $1 AND ($3::text IS NULL OR state = $3) ORDER BY opened_index DESC LIMIT $2`;

/**
 * Selects items that may be outdated. $1 holds the `contentIndex` of each change request to check. $2 is the subset
 * whose change requests have missed their scheduled time.
 */
const changedItemsSql = `SELECT item.index, item.project_id AS "projectId", item.key, item.schema_id AS "schemaId",
    item.patch, item.guards, item.expected_version AS "expectedVersion"
  FROM request_items AS item
  LEFT JOIN configs AS config ON config.project_id = item.project_id AND config.key = item.key
  LEFT JOIN config_tombstones AS deleted ON deleted.project_id = item.project_id AND deleted.key = item.key
  WHERE item.index = ANY ($1) AND (
    -- a patch whose change request has missed its scheduled time
    (item.index = ANY ($2) AND item.patch IS NOT NULL)
    -- the config has since had an emergency change
    OR EXISTS (SELECT FROM emergency_writes AS emergency
      WHERE emergency.project_id = item.project_id AND emergency.key = item.key AND emergency.index > item.index)
    -- the config has another version; those from same_since on count as equal, because only secrets were rotated
    OR (COALESCE(config.version, deleted.last_version, 0) <> item.expected_version
      AND (item.expected_version BETWEEN config.same_since AND config.version) IS NOT TRUE))
  ORDER BY item.index, item.place`;

const itemsOfConfigSql = 'SELECT index FROM request_items WHERE index = ANY ($1) AND project_id = $2 AND key = $3';

interface ListEntry {
  readonly openedIndex: number;
  readonly view: RequestDto;
}

const maxBatchSize = 1_000;

const newestFirst = (one: Pick<ListEntry, 'openedIndex'>, other: Pick<ListEntry, 'openedIndex'>): number =>
  other.openedIndex - one.openedIndex;

/** Items are stored under their change request's `contentIndex`, the log index at which it was opened or last edited. */
const contentIndexesOf = (list: readonly ChangeRequestEntity[]): readonly number[] =>
  list.map(({ contentIndex }) => contentIndex);
const closedStates: ReadonlySet<string> = new Set(['published', 'ended', 'withdrawn']);

/** Lists change requests, newest first. Active ones come from the in-memory state, and closed ones from PostgreSQL. */
@Injectable()
export class ChangeRequestList {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly outdated: OutdatedItems,
    private readonly invalid: InvalidItems,
    private readonly superseded: SupersededRollouts,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async list(query: ListRequestsQuery, context: RequestContext): Promise<Page<RequestDto>> {
    const { projectId, cursor, limit } = query;
    const { state, appliedIndex } = this.consensus;
    if (query.key !== undefined && projectId === undefined)
      reject('validation-failed', { errors: [{ parameter: 'key', message: 'requires projectId' }] });
    if (query.key !== undefined && query.environments === 'true')
      reject('validation-failed', { errors: [{ parameter: 'key', message: 'cannot be combined with environments' }] });
    const visibleProjects = projectsVisibleTo(state, context);
    const projectFilter = projectId === undefined ? visibleProjects : this.#requireProjects(projectId, query, context);
    const before = Math.min(cursor === undefined ? Infinity : parseCursorIndex(cursor), appliedIndex + 1);
    const active = await this.#findActive(projectFilter, before, query, context);
    const includesClosed = canMatchClosed(query);
    // Skip PostgreSQL if possible: clients call this before a write, and writes must work while it is unavailable.
    if (active.length === 0 && !includesClosed) return { items: [], nextCursor: null };
    const superseded = await this.superseded.findAmong(
      active.map(({ id }) => id),
      context.deadline,
    );
    const { rows, summaries } = await this.history.at(appliedIndex, context.deadline, async (transaction) => {
      const entries = await this.#toActiveEntries(transaction, { active, superseded }, query, visibleProjects, context);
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

  /** Returns the projects to search. Rejects if the caller cannot see the requested project. */
  #requireProjects(projectId: string, { environments }: ListRequestsQuery, context: RequestContext): VisibleProjects {
    const { state } = this.consensus;
    if (environments === 'true') return new Set(requireVisibleFamily(state, context, projectId));
    requireMember(state, context, projectId);
    return new Set([projectId]);
  }

  /** Preselects active change requests by their stored fields, newest first. `matchesQuery` later checks their views. */
  async #findActive(
    projectFilter: VisibleProjects,
    before: number,
    { state: requestedState, createdBy, waitingFor }: ListRequestsQuery,
    context: RequestContext,
  ): Promise<readonly ChangeRequestEntity[]> {
    const { state } = this.consensus;
    // Only views have the state `approved`.
    const storedState = requestedState === 'approved' ? 'open' : requestedState;
    const candidates = new Map<string, ChangeRequestEntity>();
    const add = (changeRequest: ChangeRequestEntity): void => {
      if (createdBy !== undefined && changeRequest.createdBy !== createdBy) return;
      // The view of a published temporary change may have another state: `failed` or `ended`.
      const isPublishedTemporary = changeRequest.state === 'published' && changeRequest.until !== null;
      const couldMatch = storedState === undefined || changeRequest.state === storedState || isPublishedTemporary;
      if (couldMatch && changeRequest.openedIndex < before) candidates.set(changeRequest.id, changeRequest);
    };
    const slicer = new TimeSlicer();
    if (projectFilter === null) for (const changeRequest of state.of(changeRequests).all()) add(changeRequest);
    else
      for (const projectId of projectFilter) {
        for (const changeRequest of changeRequestsOf(state, projectId)) add(changeRequest);
        await slicer.next();
      }
    if (waitingFor)
      for (const changeRequest of candidates.values()) {
        if (!mayNeedActionFrom(state, context, changeRequest)) candidates.delete(changeRequest.id);
        await slicer.next();
      }
    return [...candidates.values()].sort(newestFirst);
  }

  /** Builds the entries that match the query, until the page overflows. Few may match, so batches double in size. */
  async #toActiveEntries(
    transaction: EntityManager,
    {
      active,
      superseded,
    }: { readonly active: readonly ChangeRequestEntity[]; readonly superseded: ReadonlySet<string> },
    query: ListRequestsQuery,
    visible: VisibleProjects,
    context: RequestContext,
  ): Promise<ListEntry[]> {
    const { limit, projectId, key } = query;
    const now = new Date(this.consensus.now).toISOString();
    const entries: ListEntry[] = [];
    const slicer = new TimeSlicer();
    const remaining = [...active];
    let batchSize = limit + 1;
    while (remaining.length > 0 && entries.length <= limit) {
      let batch = remaining.splice(0, batchSize);
      batchSize = Math.min(2 * batchSize, maxBatchSize);
      if (key !== undefined) {
        const parameters = [contentIndexesOf(batch), projectId, key];
        const rows = await transaction.query<{ index: string }[]>(itemsOfConfigSql, parameters);
        batch = batch.filter(({ contentIndex }) => rows.some(({ index }) => Number(index) === contentIndex));
      }
      const changedItems = await readChangedItems(transaction, batch, this.consensus.now);
      for (const changeRequest of batch) {
        const items = changedItems.get(changeRequest.contentIndex) ?? [];
        const outdatedReason = await this.#findOutdatedReason(transaction, changeRequest, items, visible);
        const isSuperseded = superseded.has(changeRequest.id);
        const viewContext = { now, outdatedReason, isInvalid: false, isSuperseded, visible };
        const view = await this.#toMatchingView(transaction, changeRequest, viewContext, query, context);
        if (view) entries.push({ openedIndex: changeRequest.openedIndex, view });
        await slicer.next();
      }
    }
    return entries;
  }

  /** Validation is costly, and can only remove actions, so it runs only if the view matches without it. */
  async #toMatchingView(
    transaction: EntityManager,
    changeRequest: ChangeRequestEntity,
    viewContext: ViewContext,
    query: ListRequestsQuery,
    context: RequestContext,
  ): Promise<RequestDto | undefined> {
    const view = toActiveView(this.consensus.state, context, changeRequest, viewContext);
    if (!matchesQuery(view, query, context)) return undefined;
    const isInvalid =
      viewContext.outdatedReason === undefined && (await this.invalid.hasAny(transaction, changeRequest));
    if (!isInvalid) return view;
    const invalidView = toActiveView(this.consensus.state, context, changeRequest, { ...viewContext, isInvalid });
    return matchesQuery(invalidView, query, context) ? invalidView : undefined;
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

function canMatchClosed({ waitingFor, only, createdBy, key, state }: ListRequestsQuery): boolean {
  // The API defines each of these filters as returning only active change requests.
  if (waitingFor || only || createdBy !== undefined || key !== undefined) return false;
  return state === undefined || closedStates.has(state);
}

function matchesQuery(view: RequestDto, query: ListRequestsQuery, context: RequestContext): boolean {
  // A temporary change whose values were all overwritten has ended, although it stays in memory until it expires.
  const hidesEnded = query.only === 'active' || query.key !== undefined;
  if (hidesEnded && view.state === 'ended') return false;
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
  const missed = pending.filter((changeRequest) => hasMissedSchedule(changeRequest, now));
  const rows = await transaction.query<RequestItemEntity[]>(changedItemsSql, [pending, missed].map(contentIndexesOf));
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
  // A closed change request does not store its projects, but each of its events is stored once per project.
  return closed.map((changeRequest) => {
    const sinceLastEdit = events.filter(
      ({ requestId, index }) => requestId === changeRequest.id && index >= changeRequest.contentIndex,
    );
    return { changeRequest, projectIds: [...new Set(sinceLastEdit.map(({ projectId }) => projectId))] };
  });
}
