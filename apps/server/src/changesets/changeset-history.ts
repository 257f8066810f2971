import { Inject, Injectable } from '@nestjs/common';
import { setImmediate } from 'node:timers/promises';
import type { EntityManager } from 'typeorm';
import { In } from 'typeorm';
import type { Deadline } from '../common/deadline';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import type { Page } from '../common/http/page';
import { decodeCursor, refuseCursor, toPage } from '../common/http/page';
import type { Caller } from '../common/caller';
import type { RequestContext } from '../common/http/request-context';
import type { JsonText } from '@config-guardian/values';
import { reject } from '../common/problems/rejected';
import { ConfigHistory } from '../configs/config-history';
import { ConfigRevisionEntity } from '../configs/config-revision.entity';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import type { StateView } from '../consensus/state/state';
import { actorName } from '../roles/actor-name.rules';
import { requireMember } from '../roles/roles.permissions';
import type { NamedSchemaDto } from '../schemas/named-schema';
import { namedSchema } from '../schemas/named-schema';
import { ResponseBudget } from '../common/http/response-budget';
import { ChangesetItemEntity } from './changeset-item.entity';
import { ChangesetEntity } from './changeset.entity';
import { projectsOf } from './changeset.rules';
import type { ListChangesetsQuery } from './changesets.dto';
import type { AppliedChangeset, AppliedItem } from './changeset-payload';
import type { VisibleProjects } from './visible-projects';
import { visibleTo } from './visible-projects';

type KeptChangeset<Item = AppliedItem> = Omit<ChangesetEntity, 'reverts'> & {
  readonly items: readonly Item[];
  readonly revertedBy: string | null;
};

/** A changeset as the API shows it. */
export type ChangesetAnswer<Item = AppliedItem> = KeptChangeset<Item> & { readonly createdByName: string | null };

interface Made {
  readonly createdBy: string | null;
  readonly items: readonly { readonly projectId: string }[];
}

/** Says who made it, as far as the reader may know it from the projects that it changed. */
export function withAuthor<Changeset extends Made>(
  state: StateView,
  reader: Caller,
  changeset: Changeset,
): Changeset & { readonly createdByName: string | null } {
  const createdByName = actorName(state, reader, changeset.createdBy, projectsOf(changeset.items));
  return { ...changeset, createdByName };
}

/** The answer for a changeset that was just written; undefined if only its id is known. */
export function answerOf(
  state: StateView,
  { title, note }: Pick<ChangesetEntity, 'title' | 'note'>,
  { id, index, at: createdAt, items }: AppliedChangeset,
  context: RequestContext,
): ChangesetAnswer | undefined {
  if (!items || createdAt === undefined) return undefined;
  const { actorId: createdBy } = context;
  return withAuthor(state, context, { id, index, title, note, revertedBy: null, createdBy, createdAt, items });
}

/** An item with what it changed. */
interface ShownItem extends AppliedItem {
  readonly previousSchema: NamedSchemaDto | null;
  readonly schema: NamedSchemaDto | null;
  readonly changes: JsonText;
}

/** An item with the revision that it made and the one that it replaced. */
export interface ItemWithRevisions extends AppliedItem {
  readonly before: ConfigRevisionEntity | null;
  readonly after: ConfigRevisionEntity | null;
  /** In an environment: which version of the parent's config the key came from before, deleted or not. */
  readonly baseBefore: number | null;
}

export interface FoundChangeset extends KeptChangeset<ItemWithRevisions> {
  /** Some of its items are in projects that the caller may not see. */
  readonly isPartial: boolean;
}

/** The newest changesets with an item in one of these projects, each project walked along its index. */
const newestOfProjects = `SELECT DISTINCT newest.index FROM unnest($1::text[]) AS project(id), LATERAL (
    SELECT index FROM changeset_items WHERE project_id = project.id AND index < $2 GROUP BY index ORDER BY index DESC LIMIT $3
  ) AS newest ORDER BY newest.index DESC LIMIT $3`;
const newestOfAll = 'SELECT index FROM changesets WHERE index < $1 ORDER BY index DESC LIMIT $2';

/**
 * Reads plain rows: a page may have ten thousand items and more, and creating entities for them would block the event
 * loop.
 */
const itemsOfAll = `SELECT index, place, project_id AS "projectId", key, operation, version, previous_version AS "previousVersion"
  FROM changeset_items WHERE index = ANY ($1) AND ($2::text[] IS NULL OR project_id = ANY ($2))`;
type ItemRow = Omit<ChangesetItemEntity, 'index'> & { readonly index: string };

/** The history of changesets, which is stored only in PostgreSQL. */
@Injectable()
export class ChangesetHistory {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly configHistory: ConfigHistory,
    @Inject(ENVIRONMENT) private readonly environment: Environment,
  ) {}

  /** Newest first. Changesets that are written while somebody reads the pages are on none of them. */
  async list(query: ListChangesetsQuery, context: RequestContext): Promise<Page<ChangesetAnswer>> {
    const { limit, cursor, projectId } = query;
    const visible = visibleTo(this.consensus.state, context);
    if (projectId !== undefined) requireMember(this.consensus.state, context, projectId);
    const wanted = projectId === undefined ? visible : new Set([projectId]);
    const { appliedIndex } = this.consensus;
    const before = Math.min(cursor === undefined ? Infinity : indexIn(cursor), appliedIndex + 1);
    const found = await this.history.at(before - 1, context.deadline, async (transaction) => {
      const rows = await (wanted === null
        ? transaction.query<{ index: string }[]>(newestOfAll, [before, limit + 1])
        : transaction.query<{ index: string }[]>(newestOfProjects, [[...wanted], before, limit + 1]));
      return presentAt(
        transaction,
        rows.map(({ index }) => Number(index)),
        visible,
      );
    });
    const limits = { limit, maxBytes: this.environment.maxResponseBytes };
    return toPage(
      found,
      limits,
      (changeset) => withAuthor(this.consensus.state, context, changeset),
      ({ index }) => [index],
    );
  }

  /** With what each item changed. */
  async get(id: string, context: RequestContext): Promise<ChangesetAnswer<ShownItem>> {
    const { isPartial: _isPartial, ...changeset } = await this.find(id, context);
    const items: ShownItem[] = [];
    const budget = new ResponseBudget(this.environment.maxResponseBytes);
    for (const { before, after, baseBefore: _baseBefore, ...item } of changeset.items) {
      const changes = await this.configHistory.changes(
        before?.content ?? null,
        after?.content ?? null,
        budget.remaining,
      );
      budget.spend(changes);
      const { state } = this.consensus;
      const previousSchema = before && namedSchema(state, before);
      const schema = after && after.operation !== 'delete' ? namedSchema(state, after) : null;
      items.push({ ...item, previousSchema, schema, changes });
      // Short contents are compared on this thread, so other requests run between two of them.
      await setImmediate();
    }
    return withAuthor(this.consensus.state, context, { ...changeset, items });
  }

  /** A caller who sees none of its projects gets the same answer as for a missing changeset. */
  find(id: string, context: RequestContext): Promise<FoundChangeset> {
    return this.#find(id, visibleTo(this.consensus.state, context), context);
  }

  /**
   * The answer to a repeated request, whose kept outcome has only the id of the changeset. Projects are not checked,
   * because the caller may have lost access to them since.
   */
  async findOutcome(id: string, context: RequestContext): Promise<ChangesetAnswer> {
    const { isPartial: _isPartial, items, ...changeset } = await this.#find(id, null, context);
    return withAuthor(this.consensus.state, context, {
      ...changeset,
      items: items.map(({ before: _before, after: _after, baseBefore: _baseBefore, ...item }) => item),
    });
  }

  /** For the node itself. */
  findWhole(id: string, deadline: Deadline): Promise<FoundChangeset> {
    return this.#find(id, null, { deadline });
  }

  async #find(
    id: string,
    visible: VisibleProjects,
    { deadline }: Pick<RequestContext, 'deadline'>,
  ): Promise<FoundChangeset> {
    const found = await this.history.at(this.consensus.appliedIndex, deadline, async (transaction) => {
      const row = await transaction.findOneBy(ChangesetEntity, { id });
      if (!row) return undefined;
      const [changeset] = await presentAt(transaction, [row.index], null);
      const revisions = await revisionsOf(transaction, row.index);
      return changeset && { ...changeset, items: changeset.items.map(withRevisions(revisions)) };
    });
    const items = found?.items.filter(({ projectId }) => visible?.has(projectId) ?? true) ?? [];
    if (!found || items.length === 0) return reject('changeset-not-found');
    return { ...found, items, isPartial: items.length < found.items.length };
  }
}

/** Those with these indexes, newest first, with their items in these projects. */
export async function presentAt(
  transaction: EntityManager,
  indexes: readonly number[],
  visible: VisibleProjects,
): Promise<readonly KeptChangeset[]> {
  if (indexes.length === 0) return [];
  const rows = await transaction.findBy(ChangesetEntity, { index: In(indexes) });
  if (rows.length === 0) return [];
  const items = await transaction.query<ItemRow[]>(itemsOfAll, [indexes, visible && [...visible]]);
  const later = await transaction.findBy(ChangesetEntity, { reverts: In(rows.map(({ id }) => id)) });
  const itemsOf = new Map<number, AppliedItem[]>(indexes.map((index) => [index, []]));
  for (const { index, place: _place, ...item } of items.sort((a, b) => a.place - b.place))
    itemsOf.get(Number(index))?.push(item);
  const revertedBy = new Map(later.map(({ reverts, id }) => [reverts, id]));
  return rows
    .sort((a, b) => b.index - a.index)
    .map(({ reverts: _reverts, ...changeset }) => ({
      ...changeset,
      items: itemsOf.get(changeset.index) ?? [],
      revertedBy: revertedBy.get(changeset.id) ?? null,
    }));
}

const nameOf = (projectId: string, key: string, version: number | null): string => `${projectId} ${key} ${version}`;

type Revisions = ReadonlyMap<string, ConfigRevisionEntity>;

/** The revisions that the changeset made, and the ones before them, deletions included. */
async function revisionsOf(transaction: EntityManager, index: number): Promise<Revisions> {
  const rows = await transaction
    .createQueryBuilder(ConfigRevisionEntity, 'revision')
    .innerJoin(
      ChangesetItemEntity,
      'item',
      'item.projectId = revision.projectId AND item.key = revision.key AND revision.version IN (item.version, item.version - 1)',
    )
    .where('item.index = :index', { index })
    .getMany();
  return new Map(rows.map((row) => [nameOf(row.projectId, row.key, row.version), row]));
}

const withRevisions =
  (revisions: Revisions) =>
  (item: AppliedItem): ItemWithRevisions => ({
    ...item,
    before: revisions.get(nameOf(item.projectId, item.key, item.previousVersion)) ?? null,
    after: revisions.get(nameOf(item.projectId, item.key, item.version)) ?? null,
    baseBefore: revisions.get(nameOf(item.projectId, item.key, versionBefore(item)))?.baseVersion ?? null,
  });

/** A deletion counts, unlike for `previousVersion`. An item that changed nothing made no version. */
const versionBefore = ({ version, previousVersion }: AppliedItem): number =>
  previousVersion === version ? version : version - 1;

function indexIn(cursor: string): number {
  const index = Number(decodeCursor(cursor, 1)[0]);
  return Number.isSafeInteger(index) && index >= 0 ? index : refuseCursor();
}
