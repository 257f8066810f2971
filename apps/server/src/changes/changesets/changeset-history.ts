import { Inject, Injectable } from '@nestjs/common';
import { setImmediate } from 'node:timers/promises';
import { type EntityManager, In } from 'typeorm';
import { JsonText } from '@config-guardian/values';
import type { Caller } from '../../common/caller';
import type { Deadline } from '../../common/deadline';
import { type Page, parseCursorIndex, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { diffContents } from '../../content/configs/diff/text-diff';
import { ConfigRevisionEntity } from '../../content/configs/tables/config-revision.entity';
import { type PlainDataMark, plainDataMarkOf } from '../../content/configs/plain-data-mark';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import type { StateView } from '../../storage/consensus/state/state';
import { actorName } from '../../access/roles/actor-name.rules';
import { requireMember } from '../../access/roles/roles.permissions';
import { namedSchema, type NamedSchemaDto } from '../../content/schemas/named-schema';
import { ChangesetItemEntity } from './tables/changeset-item.entity';
import type { AppliedChangeset, AppliedItem } from './changeset-payload';
import { ChangesetEntity } from './tables/changeset.entity';
import { projectsOf } from './changeset.rules';
import type { ListChangesetsQuery } from './changesets.dto';
import { loadUndoStatus } from './undo-status';
import { isVisible, projectsVisibleTo, type VisibleProjects } from './visible-projects';
import { type Removable, removalMarkOf } from '../../content/configs/removed-versions.rules';

type StoredChangeset<Item = AppliedItem> = Omit<ChangesetEntity, 'reverts' | 'undoesIndex' | 'completesUndo'> & {
  readonly items: readonly Item[];
  /** The ID of the changeset that reverted this one. */
  readonly revertedBy: string | null;
};

/** A changeset as returned by the API. */
export type ChangesetResponse<Item = AppliedItem> = StoredChangeset<Item> & { readonly createdByName: string | null };

interface AuthoredChangeset {
  readonly createdBy: string | null;
  readonly items: readonly { readonly projectId: string }[];
}

/** Adds the author's name, if the caller may see it through one of the affected projects. */
export function withAuthor<Changeset extends AuthoredChangeset>(
  state: StateView,
  caller: Caller,
  changeset: Changeset,
): Changeset & { readonly createdByName: string | null } {
  const createdByName = actorName(state, caller, changeset.createdBy, projectsOf(changeset.items));
  return { ...changeset, createdByName };
}

/** Builds the response for a newly applied changeset. Returns undefined for a retry, whose result has no items. */
export function toChangesetResponse(
  state: StateView,
  { title, note }: Pick<ChangesetEntity, 'title' | 'note'>,
  { id, index, at: createdAt, items }: AppliedChangeset,
  context: RequestContext,
): ChangesetResponse | undefined {
  if (!items || createdAt === undefined) return undefined;
  const { actorId: createdBy } = context;
  return withAuthor(state, context, { id, index, title, note, revertedBy: null, createdBy, createdAt, items });
}

interface ItemWithDiff extends AppliedItem, Removable, PlainDataMark {
  readonly previousSchema: NamedSchemaDto | null;
  readonly schema: NamedSchemaDto | null;
  readonly changes: JsonText;
}

/** A revision is one stored version of a config. `before` is null if the item created the config. */
export interface ItemWithRevisions extends AppliedItem {
  readonly before: ConfigRevisionEntity | null;
  readonly after: ConfigRevisionEntity | null;
  /** In an environment, the version in the base project that the key (even if deleted) was based on before. */
  readonly baseBefore: number | null;
}

export interface ChangesetWithRevisions extends StoredChangeset<ItemWithRevisions> {
  /** True if some items were omitted because the caller cannot see their projects. */
  readonly isPartial: boolean;
}

const allProjects = null satisfies VisibleProjects;

/** Finds the newest $3 changesets below log index $2 in the projects $1, with one scan per project. */
const newestByProjectSql = `SELECT DISTINCT newest.index FROM unnest($1::text[]) AS project(id), LATERAL (
    SELECT index FROM changeset_items WHERE project_id = project.id AND index < $2 GROUP BY index ORDER BY index DESC LIMIT $3
  ) AS newest ORDER BY newest.index DESC LIMIT $3`;
const newestOverallSql = 'SELECT index FROM changesets WHERE index < $1 ORDER BY index DESC LIMIT $2';

/**
 * Selects the items as raw rows. A page can have over ten thousand items, and building entities for them would block
 * the event loop. `place` is an item's position in its changeset. $2 lists the visible projects, or is NULL for all.
 */
const itemsSql = `SELECT index, place, project_id AS "projectId", key, operation, version, previous_version AS "previousVersion"
  FROM changeset_items WHERE index = ANY ($1) AND ($2::text[] IS NULL OR project_id = ANY ($2))`;
type ItemRow = Omit<ChangesetItemEntity, 'index'> & { readonly index: string };

/** Reads the changeset history, which is stored only in PostgreSQL. */
@Injectable()
export class ChangesetHistory {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  /** Lists changesets, newest first. Those applied after the first page was fetched do not appear on later pages. */
  async list(query: ListChangesetsQuery, context: RequestContext): Promise<Page<ChangesetResponse>> {
    const { limit, cursor, projectId } = query;
    const visibleProjects = projectsVisibleTo(this.consensus.state, context);
    if (projectId !== undefined) requireMember(this.consensus.state, context, projectId);
    const projectIds = projectId === undefined ? visibleProjects : new Set([projectId]);
    const { appliedIndex } = this.consensus;
    const beforeIndex = Math.min(cursor === undefined ? Infinity : parseCursorIndex(cursor), appliedIndex + 1);
    const changesets = await this.history.at(beforeIndex - 1, context.deadline, async (transaction) => {
      const rows = await (projectIds === allProjects
        ? transaction.query<{ index: string }[]>(newestOverallSql, [beforeIndex, limit + 1])
        : transaction.query<{ index: string }[]>(newestByProjectSql, [[...projectIds], beforeIndex, limit + 1]));
      const indexes = rows.map(({ index }) => Number(index));
      return withUndoStatus(transaction, await loadChangesets(transaction, indexes, visibleProjects));
    });
    const limits = { limit, maxBytes: this.settings.maxResponseBytes };
    const toResponse = (changeset: StoredChangeset) => withAuthor(this.consensus.state, context, changeset);
    return toPage(changesets, limits, toResponse, ({ index }) => [index]);
  }

  /** Returns a changeset with the diff of each item. */
  async get(id: string, context: RequestContext): Promise<ChangesetResponse<ItemWithDiff>> {
    const { isPartial: _isPartial, ...changeset } = await this.find(id, context);
    const items: ItemWithDiff[] = [];
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    for (const { before, after, baseBefore: _baseBefore, ...item } of changeset.items) {
      // A content that was pruned or erased from the history cannot be diffed.
      const removal = removalMarkOf(after, before);
      const changes = removal.contentRemoved
        ? new JsonText('[]')
        : await diffContents(before?.content ?? null, after?.content ?? null, budget.remaining);
      budget.spend(changes);
      const { state } = this.consensus;
      const previousSchema = before && namedSchema(state, before);
      const schema = after && after.operation !== 'delete' ? namedSchema(state, after) : null;
      items.push({ ...item, previousSchema, schema, changes, ...removal, ...plainDataMarkOf(after, before) });
      // Small contents are diffed on the main thread, so yield to other requests between items.
      await setImmediate();
    }
    const [withStatus] = await this.history.at(this.consensus.appliedIndex, context.deadline, (transaction) =>
      withUndoStatus(transaction, [changeset]),
    );
    return withAuthor(this.consensus.state, context, { ...(withStatus ?? changeset), items });
  }

  /** Reports the changeset as not found if the caller cannot see any of its projects. */
  async find(id: string, context: RequestContext): Promise<ChangesetWithRevisions> {
    const visibleProjects = projectsVisibleTo(this.consensus.state, context);
    const changeset = await this.findUnfiltered(id, context.deadline);
    const items = changeset.items.filter(({ projectId }) => isVisible(visibleProjects, projectId));
    if (items.length === 0) reject('changeset-not-found');
    return { ...changeset, items, isPartial: items.length < changeset.items.length };
  }

  /**
   * Rebuilds the response for a retried request, whose stored outcome has only the changeset ID. Skips the access
   * check, because the caller may have lost access since the first attempt.
   */
  async findOutcome(id: string, context: RequestContext): Promise<ChangesetResponse> {
    const { isPartial: _isPartial, items, ...changeset } = await this.findUnfiltered(id, context.deadline);
    return withAuthor(this.consensus.state, context, {
      ...changeset,
      items: items.map(({ before: _before, after: _after, baseBefore: _baseBefore, ...item }) => item),
    });
  }

  /** Returns the items of all projects, without any access check. */
  async findUnfiltered(id: string, deadline: Deadline): Promise<ChangesetWithRevisions> {
    const stored = await this.history.at(this.consensus.appliedIndex, deadline, async (transaction) => {
      const row = await transaction.findOneBy(ChangesetEntity, { id });
      if (!row) return undefined;
      const [changeset] = await loadChangesets(transaction, [row.index], allProjects);
      const revisions = await loadRevisions(transaction, row.index);
      return changeset && { ...changeset, items: changeset.items.map((item) => withRevisions(item, revisions)) };
    });
    if (!stored || stored.items.length === 0) return reject('changeset-not-found');
    return { ...stored, isPartial: false };
  }
}

/** Loads the changesets at these indexes, newest first, with only the items in visible projects. */
export async function loadChangesets(
  transaction: EntityManager,
  indexes: readonly number[],
  visibleProjects: VisibleProjects,
): Promise<readonly StoredChangeset[]> {
  if (indexes.length === 0) return [];
  const rows = await transaction.findBy(ChangesetEntity, { index: In(indexes) });
  if (rows.length === 0) return [];
  const items = await transaction.query<ItemRow[]>(itemsSql, [indexes, visibleProjects && [...visibleProjects]]);
  const revertingChangesets = await transaction.findBy(ChangesetEntity, { reverts: In(rows.map(({ id }) => id)) });
  const itemsByIndex = new Map<number, AppliedItem[]>(indexes.map((index) => [index, []]));
  for (const { index, place: _place, ...item } of items.sort((a, b) => a.place - b.place))
    itemsByIndex.get(Number(index))?.push(item);
  const revertedBy = new Map(revertingChangesets.map(({ reverts, id }) => [reverts, id]));
  return rows
    .sort((a, b) => b.index - a.index)
    .map(({ reverts: _reverts, undoesIndex: _index, completesUndo: _isComplete, ...changeset }) => ({
      ...changeset,
      items: itemsByIndex.get(changeset.index) ?? [],
      revertedBy: revertedBy.get(changeset.id) ?? null,
    }));
}

async function withUndoStatus<Changeset extends StoredChangeset>(
  transaction: EntityManager,
  changesets: readonly Changeset[],
) {
  const statusOf = await loadUndoStatus(transaction, changesets);
  return changesets.map((changeset) => {
    const { isUndone, isPartlyUndone } = statusOf(changeset);
    return { ...changeset, ...(isUndone && { isUndone }), ...(isPartlyUndone && { isPartlyUndone }) };
  });
}

const revisionKey = (projectId: string, key: string, version: number | null): string =>
  `${projectId} ${key} ${version}`;

type Revisions = ReadonlyMap<string, ConfigRevisionEntity>;

/** Loads the revisions that the changeset created and their predecessors, including deletions. */
async function loadRevisions(transaction: EntityManager, index: number): Promise<Revisions> {
  const rows = await transaction
    .createQueryBuilder(ConfigRevisionEntity, 'revision')
    .innerJoin(
      ChangesetItemEntity,
      'item',
      'item.projectId = revision.projectId AND item.key = revision.key AND revision.version IN (item.version, item.version - 1)',
    )
    .where('item.index = :index', { index })
    .getMany();
  return new Map(rows.map((row) => [revisionKey(row.projectId, row.key, row.version), row]));
}

function withRevisions(item: AppliedItem, revisions: Revisions): ItemWithRevisions {
  const revisionAt = (version: number | null) => revisions.get(revisionKey(item.projectId, item.key, version)) ?? null;
  const isNoOp = item.previousVersion === item.version;
  // `previousVersion` is null for a recreated config, but the revision of its deletion still has a base version.
  const baseBefore = revisionAt(isNoOp ? item.version : item.version - 1)?.baseVersion ?? null;
  return { ...item, before: revisionAt(item.previousVersion), after: revisionAt(item.version), baseBefore };
}
