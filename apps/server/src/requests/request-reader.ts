import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import { In } from 'typeorm';
import type { EntityManager } from 'typeorm';
import { setImmediate } from 'node:timers/promises';
import { changeRequests } from '../approvals/approvals.table';
import type { ChangeRequestEntity } from '../approvals/change-request.entity';
import { requireRequest } from '../approvals/change-request.rules';
import { ClosedRequestEntity } from '../approvals/closed-request.entity';
import { RequestEventEntity } from '../approvals/request-event.entity';
import { isAsInVersion, lastVersionOf } from '../changesets/changeset.rules';
import { ChangesetWriter } from '../changesets/changeset-writer';
import { visibleTo } from '../changesets/visible-projects';
import type { VisibleProjects } from '../changesets/visible-projects';
import type { RequestContext } from '../common/http/request-context';
import type { InputError } from '../common/problems/rejected';
import { reject } from '../common/problems/rejected';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { ConfigHistory } from '../configs/config-history';
import { ConfigRevisionEntity } from '../configs/config-revision.entity';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { actorName } from '../roles/actor-name.rules';
import type { NamedSchemaDto } from '../schemas/named-schema';
import { namedSchema } from '../schemas/named-schema';
import { schemas } from '../schemas/schemas.table';
import { ResponseBudget } from '../common/http/response-budget';
import { openRequest } from './commands/open-request.command';
import { visibleNote, withVisibleProblem } from './event-notes';
import { wantedOf } from './request-contents';
import { RequestItemEntity } from './request-item.entity';
import type { RequestView } from './request-view';
import { viewOfClosed, viewOfWaiting } from './request-view';

interface ShownItem {
  readonly projectId: string;
  readonly key: string;
  readonly operation: RequestItemEntity['operation'];
  readonly expectedVersion: number;
  readonly currentVersion: number;
  readonly previousSchema: NamedSchemaDto | null;
  readonly schema: NamedSchemaDto | null;
  readonly content: JsonText;
  readonly changes: JsonText;
  readonly errors: readonly InputError[];
}

export interface RequestAnswer extends RequestView {
  readonly note: string | null;
  readonly items: readonly ShownItem[];
  readonly events: readonly object[];
  readonly others?: readonly string[];
}

/** The stored history of a change request. */
interface Kept {
  readonly items: readonly RequestItemEntity[];
  readonly events: readonly RequestEventEntity[];
  readonly closed: ClosedRequestEntity | null;
  /** The revisions that the items replace. */
  readonly replaced: readonly ConfigRevisionEntity[];
}

@Injectable()
export class RequestReader {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly configHistory: ConfigHistory,
    private readonly writer: ChangesetWriter,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxResponseBytes'>,
  ) {}

  async get(id: string, context: RequestContext): Promise<RequestAnswer> {
    this.consensus.requireUnderstood(openRequest);
    const { appliedIndex } = this.consensus;
    const waiting = this.consensus.state.of(changeRequests).get(id);
    if (waiting) requireRequest(this.consensus.state, context, id);
    const visible = visibleTo(this.consensus.state, context);
    const kept = await this.history.at(appliedIndex, context.deadline, async (transaction) =>
      withVisibleNotes(transaction, await read(transaction, id, waiting), visible),
    );
    const { state } = this.consensus;
    const contentIndex = (kept.closed ?? waiting)?.contentIndex ?? 0;
    const isVisible = ({ projectId }: { readonly projectId: string }): boolean => visible?.has(projectId) ?? true;
    // An edit may have removed projects, whose members must not see later activity.
    const sinceLastEdit = kept.events.filter(({ index }) => index >= contentIndex);
    const projectIds = [...new Set(sinceLastEdit.map(({ projectId }) => projectId))];
    if (projectIds.length === 0) return reject('request-not-found');
    const isWaiting = waiting !== undefined && waiting.state !== 'published';
    const items = await this.#items(kept, kept.items.filter(isVisible), isWaiting, context);
    const now = new Date(this.consensus.now).toISOString();
    const isBehind = items.some(({ expectedVersion, currentVersion }) => expectedVersion !== currentVersion);
    const view = kept.closed
      ? viewOfClosed(state, context, kept.closed, projectIds)
      : viewOfWaiting(state, context, waiting ?? reject('request-not-found'), {
          now,
          isBehind: isWaiting && isBehind,
          visible,
        });
    const note = kept.events.find(({ index }) => index === contentIndex)?.note ?? null;
    return { ...view, note, items, events: this.#events(kept.events, projectIds, context) };
  }

  async #items(
    { replaced }: Kept,
    items: readonly RequestItemEntity[],
    isWaiting: boolean,
    context: RequestContext,
  ): Promise<readonly ShownItem[]> {
    const shown: ShownItem[] = [];
    const budget = new ResponseBudget(this.environment.maxResponseBytes);
    for (const item of items) {
      const { projectId, key, operation, expectedVersion, content, schemaId } = item;
      const { state } = this.consensus;
      const before = replaced.find((row) => row.projectId === projectId && row.key === key);
      const changes = await this.configHistory.changes(before?.content ?? null, content, budget.remaining);
      budget.spend([changes, new JsonText(content ?? 'null')]);
      const schema = schemaId === null ? undefined : state.of(schemas).get(schemaId);
      // A secret rotation does not make the item outdated.
      const currentVersion = isAsInVersion(state, item, expectedVersion) ? expectedVersion : lastVersionOf(state, item);
      shown.push({
        ...{ projectId, key, operation, expectedVersion, currentVersion },
        previousSchema: before && before.content !== null ? namedSchema(state, before) : null,
        schema: schema ? { id: schema.id, name: schema.name, version: schema.version } : null,
        content: new JsonText(content ?? 'null'),
        changes,
        errors: isWaiting ? await this.#errorsOf(item, shown.length, budget, context) : [],
      });
      await setImmediate();
    }
    return shown;
  }

  /** Validates the item against the current configs and schemas. Missing approvals do not count as item errors. */
  async #errorsOf(
    item: RequestItemEntity,
    place: number,
    budget: ResponseBudget,
    context: RequestContext,
  ): Promise<readonly InputError[]> {
    const { item: tried } = await this.writer.dryRunOne(wantedOf(item), `/items/${place}`, budget, context);
    return tried.errors.filter(({ keyword }) => keyword !== 'approval-required');
  }

  #events(events: readonly RequestEventEntity[], projectIds: readonly string[], context: RequestContext) {
    const { state } = this.consensus;
    const byIndex = new Map(events.map((event) => [event.index, event]));
    return Array.from(byIndex.values(), ({ index, type, at, actorId, note }) => {
      return { index, type, at, actorId, actorName: actorName(state, context, actorId, projectIds), note };
    });
  }
}

async function read(transaction: EntityManager, id: string, waiting: ChangeRequestEntity | undefined): Promise<Kept> {
  const closed = waiting ? null : await transaction.findOneBy(ClosedRequestEntity, { id });
  const events = await transaction.find(RequestEventEntity, { where: { requestId: id }, order: { index: 'ASC' } });
  const held = closed ?? waiting;
  if (!held) return { items: [], events: [], closed, replaced: [] };
  const where = { index: held.contentIndex };
  const items = await transaction.find(RequestItemEntity, { where, order: { place: 'ASC' } });
  if (held.emergency !== null)
    return { events, closed, ...(await readEmergency(transaction, held.openedIndex, events)) };
  const places = items.map(({ projectId, key, expectedVersion: version }) => ({ projectId, key, version }));
  const replaced = places.length === 0 ? [] : await transaction.findBy(ConfigRevisionEntity, places);
  return { items, events, closed, replaced };
}

async function withVisibleNotes(transaction: EntityManager, kept: Kept, visible: VisibleProjects): Promise<Kept> {
  if (visible === null) return kept;
  const events: RequestEventEntity[] = [];
  for (const event of kept.events)
    if (visible.has(event.projectId)) events.push({ ...event, note: await visibleNote(transaction, event, visible) });
  return { ...kept, events, closed: kept.closed && (await withVisibleProblem(transaction, kept.closed, visible)) };
}

/** An emergency change has no stored items, so they are reconstructed from the revisions that it created. */
async function readEmergency(
  transaction: EntityManager,
  index: number,
  events: readonly RequestEventEntity[],
): Promise<Pick<Kept, 'items' | 'replaced'>> {
  const projectId = In([...new Set(events.map((event) => event.projectId))]);
  const made = await transaction.findBy(ConfigRevisionEntity, { projectId, modIndex: index });
  const items = made.map(({ version, ...row }, place) => {
    const { key, operation, content, schemaId, targetVersion, baseVersion = null } = row;
    const about = { index, place, projectId: row.projectId, key, operation, content, schemaId };
    return { ...about, expectedVersion: version - 1, targetVersion, baseVersion };
  });
  const places = items.map((item) => ({ projectId: item.projectId, key: item.key, version: item.expectedVersion }));
  return { items, replaced: places.length === 0 ? [] : await transaction.findBy(ConfigRevisionEntity, places) };
}
