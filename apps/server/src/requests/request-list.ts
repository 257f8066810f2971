import { Inject, Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { In } from 'typeorm';
import { changeRequests } from '../approvals/approvals.table';
import type { ChangeRequestEntity } from '../approvals/change-request.entity';
import { requestsOf } from '../approvals/change-request.rules';
import { ClosedRequestEntity } from '../approvals/closed-request.entity';
import { RequestEventEntity } from '../approvals/request-event.entity';
import type { VisibleProjects } from '../changesets/visible-projects';
import { visibleTo } from '../changesets/visible-projects';
import type { Page } from '../common/http/page';
import { decodeCursor, refuseCursor, toPage } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { Slices } from '../common/slices';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { requireMember } from '../roles/roles.permissions';
import { openRequest } from './commands/open-request.command';
import { withVisibleProblem } from './event-notes';
import type { ShownState } from './request.dto';
import type { Moment, RequestView } from './request-view';
import { viewOfClosed, viewOfWaiting, waitsFor } from './request-view';
import type { ListRequestsQuery } from './requests.dto';

/** Finds the newest closed change requests of the given projects, with one index scan per project. */
const closedOfProjects = `SELECT DISTINCT newest.opened_index FROM unnest($1::text[]) AS project(id), LATERAL (
    SELECT e.opened_index FROM request_events e JOIN closed_requests c ON c.opened_index = e.opened_index
    WHERE e.project_id = project.id AND e.opened_index < $2 AND e.index >= c.content_index
      AND ($4::text IS NULL OR c.state = $4)
    GROUP BY e.opened_index ORDER BY e.opened_index DESC LIMIT $3
  ) AS newest ORDER BY newest.opened_index DESC LIMIT $3`;
const closedOfAll = `SELECT opened_index FROM closed_requests
  WHERE opened_index < $1 AND ($3::text IS NULL OR state = $3) ORDER BY opened_index DESC LIMIT $2`;

/** Finds the change requests that have an item whose config has changed since, ignoring secret rotations. */
const behind = `SELECT DISTINCT i.index FROM request_items i
  LEFT JOIN configs c ON c.project_id = i.project_id AND c.key = i.key
  LEFT JOIN config_tombstones t ON t.project_id = i.project_id AND t.key = i.key
  WHERE i.index = ANY ($1) AND COALESCE(c.version, t.last_version, 0) <> i.expected_version
    AND COALESCE(i.expected_version NOT BETWEEN c.same_since AND c.version, true)`;

interface Listed {
  readonly openedIndex: number;
  readonly view: RequestView;
}

/** Upper limit per batch. Batches start at the page size and double until the page is full. */
const mostAtOnce = 1_000;

const newestFirst = (one: Pick<Listed, 'openedIndex'>, other: Pick<Listed, 'openedIndex'>): number =>
  other.openedIndex - one.openedIndex;

const closedStates: ReadonlySet<string> = new Set(['published', 'ended', 'withdrawn']);

/**
 * Lists change requests, newest first, merging active ones from the in-memory state with closed ones from PostgreSQL.
 */
@Injectable()
export class RequestList {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxResponseBytes'>,
  ) {}

  async list(query: ListRequestsQuery, context: RequestContext): Promise<Page<RequestView>> {
    this.consensus.requireUnderstood(openRequest);
    const { projectId, cursor, limit, waitingFor, state: wanted } = query;
    const { state, appliedIndex } = this.consensus;
    if (projectId !== undefined) requireMember(state, context, projectId);
    const visible = visibleTo(state, context);
    const projects = projectId === undefined ? visible : new Set([projectId]);
    const before = Math.min(cursor === undefined ? Infinity : indexIn(cursor), appliedIndex + 1);
    const waiting = await this.#waiting(projects, before, wanted);
    const hasClosed = !waitingFor && (wanted === undefined || closedStates.has(wanted));
    const found = await this.history.at(appliedIndex, context.deadline, async (transaction) => {
      const open = await this.#listWaiting(transaction, waiting, { query, visible }, context);
      return {
        open,
        closed: hasClosed ? await readClosed(transaction, projects, visible, { before, limit, wanted }) : [],
      };
    });
    const rows: Listed[] = found.closed.map(([request, projectIds]) => {
      const seen = projectIds.filter((id) => visible?.has(id) ?? true);
      return { openedIndex: request.openedIndex, view: viewOfClosed(state, context, request, seen) };
    });
    rows.push(...found.open);
    rows.sort(newestFirst);
    const limits = { limit, maxBytes: this.environment.maxResponseBytes };
    return toPage(
      rows,
      limits,
      ({ view }) => view,
      ({ openedIndex }) => [openedIndex],
    );
  }

  /** Returns the active change requests that could match the requested state, newest first. */
  async #waiting(
    projects: VisibleProjects,
    before: number,
    wanted: ShownState | undefined,
  ): Promise<readonly ChangeRequestEntity[]> {
    const { state } = this.consensus;
    const found = new Map<string, ChangeRequestEntity>();
    const add = (request: ChangeRequestEntity): void => {
      const mayBe = wanted === undefined || request.state === (wanted === 'approved' ? 'open' : wanted);
      if (mayBe && request.openedIndex < before) found.set(request.id, request);
    };
    const slices = new Slices();
    if (projects === null) for (const request of state.of(changeRequests).all()) add(request);
    else
      for (const projectId of projects) {
        for (const request of requestsOf(state, projectId)) add(request);
        await slices.next();
      }
    return [...found.values()].sort(newestFirst);
  }

  /**
   * Builds views until there is one more than the page size. It examines further change requests only if the filter
   * rejects some.
   */
  async #listWaiting(
    transaction: EntityManager,
    waiting: readonly ChangeRequestEntity[],
    { query: { limit, state: wanted, waitingFor }, visible }: Pick<Moment, 'visible'> & { query: ListRequestsQuery },
    context: RequestContext,
  ): Promise<readonly Listed[]> {
    const now = new Date(this.consensus.now).toISOString();
    const listed: Listed[] = [];
    const slices = new Slices();
    for (let [from, size] = [0, limit + 1]; from < waiting.length && listed.length <= limit;) {
      const some = waiting.slice(from, from + size);
      const rows = await transaction.query<{ index: string }[]>(behind, [some.map((one) => one.contentIndex)]);
      const late = new Set(rows.map(({ index }) => Number(index)));
      for (const request of some) {
        const isBehind = request.state !== 'published' && late.has(request.contentIndex);
        const view = viewOfWaiting(this.consensus.state, context, request, { now, isBehind, visible });
        const isWanted = (wanted === undefined || view.state === wanted) && (!waitingFor || waitsFor(context, view));
        if (isWanted) listed.push({ openedIndex: request.openedIndex, view });
        await slices.next();
      }
      [from, size] = [from + size, Math.min(2 * size, mostAtOnce)];
    }
    return listed;
  }
}

async function readClosed(
  transaction: EntityManager,
  projects: VisibleProjects,
  visible: VisibleProjects,
  { before, limit, wanted = null }: { before: number; limit: number; wanted: string | null | undefined },
): Promise<readonly (readonly [ClosedRequestEntity, readonly string[]])[]> {
  const found = await (projects === null
    ? transaction.query<{ opened_index: string }[]>(closedOfAll, [before, limit + 1, wanted])
    : transaction.query<{ opened_index: string }[]>(closedOfProjects, [[...projects], before, limit + 1, wanted]));
  const openedIndex = In(found.map((row) => Number(row.opened_index)));
  const closed = await transaction.findBy(ClosedRequestEntity, { openedIndex });
  const events = await transaction.findBy(RequestEventEntity, { openedIndex });
  const listed: (readonly [ClosedRequestEntity, readonly string[]])[] = [];
  for (const request of closed) {
    const sinceLastEdit = events.filter(
      ({ requestId, index }) => requestId === request.id && index >= request.contentIndex,
    );
    const projectIds = [...new Set(sinceLastEdit.map(({ projectId }) => projectId))];
    listed.push([await withVisibleProblem(transaction, request, visible), projectIds]);
  }
  return listed;
}

function indexIn(cursor: string): number {
  const index = Number(decodeCursor(cursor, 1)[0]);
  return Number.isSafeInteger(index) && index >= 0 ? index : refuseCursor();
}
