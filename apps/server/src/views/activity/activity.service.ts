import { isProductionName } from '@config-guardian/values';
import { Inject, Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { previewChanges } from '../../content/configs/diff/text-diff';
import { configsOwnedBy } from '../../content/write-gate/temporary-values.rules';
import type { AppliedItem } from '../../changes/changesets/changeset-payload';
import { lastVersionOf } from '../../changes/changesets/changeset.rules';
import { projectsVisibleTo, type VisibleProjects } from '../../changes/changesets/visible-projects';
import { inBatches } from '../../common/batches';
import { type Page, parseCursorIndex, toTimedPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConfigVersions, type VersionLookup } from '../../content/configs/history/config-versions';
import { maxPreviewChanges } from '../../content/configs/diff/diff-preview';
import { plainDataMarkOf } from '../../content/configs/plain-data-mark';
import { PointInTimeResolver } from '../../content/configs/point-in-time/point-in-time';
import { keptValueOf, everLinkedOwnersOf } from '../../content/secret-values/secret.rules';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { environmentsOf } from '../../access/projects/environment.rules';
import { findProjectLabel, requireProject } from '../../access/projects/project.rules';
import { projects } from '../../access/projects/projects.table';
import { actorName } from '../../access/roles/actor-name.rules';
import { requireMember } from '../../access/roles/roles.permissions';
import { describeUndo } from '../../changes/undo/undo.rules';
import { isCopy, sourceFieldOf } from '../../content/configs/copies/copy.rules';
import { ChangeHealthReader } from '../../safety/change-health/api/change-health-reader';
import type { ActivityDto, ActivityItemDto, ActivityQuery, PageOfActivityDto } from './activity.dto';
import { type AppliedChange, type ChangedConfig, loadAppliedChanges } from './applied-changes';
import { type ChangeOrigin, loadChangeOrigins } from './change-origins';
import { findDeletedProjectIds } from './deleted-projects';
import { type ChangeFilter, findChangesAt, findNewestChanges } from './newest-changes';
import { RolloutActivity } from './rollout-activity';
import { includesVersion, removalMarkOf, removedRangesOf } from '../../content/configs/removed-versions.rules';
import type { StateView } from '../../storage/consensus/state/state';
import { withCopies } from './changed-copies';

/** Limits how many config contents are held in memory at a time. */
const batchLimits = { items: 25, size: 25 } as const;

/** A change, filtered to the projects that the caller can see. */
interface VisibleChange extends AppliedChange {
  readonly origin: ChangeOrigin | undefined;
  readonly visibleItems: readonly ChangedConfig[];
  /** The first few visible items. Only these include a diff in the response. */
  readonly previewItems: readonly ChangedConfig[];
}

/** The changes to load for one page. */
interface ChangeSearch {
  readonly filter: ChangeFilter;
  /** With `worse`, the only changes to consider: those that may have caused an ongoing failure. */
  readonly suspects: readonly { readonly projectId: string; readonly index: number }[] | undefined;
  /** The searched projects that have ever linked a shared config. */
  readonly consumerIds: readonly string[];
  readonly visibleProjects: VisibleProjects;
}

/**
 * Lists config changes across all projects that the caller can see. A change is one log entry, and its items are the
 * configs that it changed. If a project (the owner) shares a config, each project that links it (a consumer) has a copy.
 */
@Injectable()
export class ActivityService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly pointsInTime: PointInTimeResolver,
    private readonly versions: ConfigVersions,
    private readonly rollouts: RolloutActivity,
    private readonly health: ChangeHealthReader,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  /** Changes made after the first page was fetched do not appear on later pages. */
  async list(query: ActivityQuery, context: RequestContext): Promise<Page<ActivityDto>> {
    const { limit, cursor, since, until, actorId, key } = query;
    const beforeIndex = cursor === undefined ? Infinity : parseCursorIndex(cursor);
    const visibleProjects = projectsVisibleTo(this.consensus.state, context);
    const projectIds = this.#resolveProjectIds(query, visibleProjects, context).filter((id) =>
      matchesFilters(this.consensus.state, id, query),
    );
    const afterIndex = since === undefined ? 0 : await this.pointsInTime.indexBefore(since, context);
    const lastIndex = until === undefined ? Infinity : await this.pointsInTime.indexAt(until, context);
    const { appliedIndex } = this.consensus;
    // Both bounds are exclusive. `query.index` narrows the range to that one change.
    const range = {
      after: Math.max(afterIndex, (query.index ?? 1) - 1),
      below: Math.min(beforeIndex, lastIndex + 1, appliedIndex + 1, (query.index ?? Infinity) + 1),
    };
    const suspects = query.worse
      ? [...this.health.suspectsIn(projectIds), ...this.health.suspectsInConsumersOf(projectIds)]
      : undefined;
    const consumerIds = projectIds.filter((id) => everLinkedOwnersOf(this.consensus.state, id).length > 0);
    if (suspects?.length === 0 && !query.rollouts) return { items: [], nextCursor: null };
    // The extra change shows whether there is a next page.
    const filter = { projectIds, range, limit: limit + 1, actorId, key };
    const changes = await this.history.at(appliedIndex, context.deadline, (transaction) =>
      loadVisibleChanges(transaction, { filter, suspects, consumerIds, visibleProjects }),
    );
    const limits = {
      limit,
      maxBytes: this.settings.maxResponseBytes,
      count: changes.length,
      deadline: context.deadline,
    };
    const healthKey = query.index === undefined ? undefined : key;
    const page = {
      ...(await toTimedPage(this.#toDtos(changes, healthKey, context), limits, ({ index }) => [index])),
      ...(await this.#describeOmissions(query, afterIndex, context)),
    };
    if (!query.rollouts) return page;
    return this.rollouts.addTo(page, { projectIds, range, limit, cursor, actorId, key }, context);
  }

  /**
   * Tells the caller on the first page if the feed lacks the changes of a deleted project. Only deletions after
   * `afterIndex` count, because a project that was deleted earlier has no changes in the requested range.
   */
  async #describeOmissions(
    query: ActivityQuery,
    afterIndex: number,
    context: RequestContext,
  ): Promise<Pick<PageOfActivityDto, 'omitsDeletedProjects'>> {
    if (query.cursor !== undefined || query.index !== undefined || query.worse) return {};
    const { state, appliedIndex } = this.consensus;
    const visibleProjects = projectsVisibleTo(state, context);
    const searchesAll = visibleProjects === null && query.projectId === undefined;
    const baseIds = searchesAll ? null : this.#resolveProjectIds(query, visibleProjects, context);
    const deletedIds = await this.history.at(appliedIndex, context.deadline, (transaction) =>
      findDeletedProjectIds(transaction, afterIndex, baseIds),
    );
    return deletedIds.some((id) => !state.of(projects).get(id)) ? { omitsDeletedProjects: true } : {};
  }

  /** Returns the IDs of the projects to search. Deleted projects are excluded. */
  #resolveProjectIds(
    { projectId }: ActivityQuery,
    visibleProjects: VisibleProjects,
    context: RequestContext,
  ): readonly string[] {
    const { state } = this.consensus;
    if (projectId === undefined)
      return visibleProjects ? [...visibleProjects] : Array.from(state.of(projects).all(), ({ id }) => id);
    requireMember(state, context, projectId);
    requireProject(state, projectId);
    const environments = Array.from(environmentsOf(state, projectId), (environment) => environment.projectId);
    return [projectId, ...environments.filter((id) => visibleProjects?.has(id) ?? true)];
  }

  async *#toDtos(
    changes: readonly VisibleChange[],
    healthKey: string | undefined,
    context: RequestContext,
  ): AsyncGenerator<ActivityDto> {
    const healthByIndex = await this.health.read(changes, context.deadline, healthKey);
    for (const batch of inBatches(changes, batchLimits, ({ previewItems }) => previewItems.length)) {
      const versions = await this.versions.readIncludingRemoved(
        batch.flatMap(({ previewItems }) =>
          previewItems.flatMap((item) => [item, { ...item, version: item.previousVersion }]),
        ),
      );
      for (const change of batch)
        yield { ...(await this.#toDto(change, versions, context)), health: healthByIndex.get(change.index) };
    }
  }

  async #toDto(change: VisibleChange, versions: VersionLookup, context: RequestContext): Promise<ActivityDto> {
    const {
      index,
      createdAt: at,
      createdBy: actorId,
      note,
      changeset,
      items,
      visibleItems,
      previewItems,
      isUndone,
    } = change;
    const { state } = this.consensus;
    const projectIds = [...new Set(visibleItems.map(({ projectId }) => projectId))];
    const configCount = visibleItems.length + change.omittedCount;
    const hasCopies = items.some(isCopy);
    // A changeset belongs to the projects of its own items, so a consumer can neither open it nor see its title.
    const ownChangeset = visibleItems.every(isCopy) ? null : changeset;
    const { id: changesetId = null, revertedBy = null } = ownChangeset ?? {};
    const canUndo = isUndoable(state, change);
    const differences = await this.#diffItems(previewItems, versions);
    return {
      index,
      at,
      actorId,
      actorName: actorName(state, context, actorId, projectIds),
      changesetId,
      title: ownChangeset?.title ?? null,
      note,
      ...describeOrigin(change.origin, (id) => actorName(state, context, id, projectIds)),
      ...describeExpiry(state, change.origin, projectIds),
      places: projectIds.map((projectId) => {
        const { projectName = null, environment = null } = findProjectLabel(state, projectId) ?? {};
        return { projectId, projectName, environment };
      }),
      configs: configCount,
      items: differences.items,
      revertedBy,
      isUndone,
      isPartlyUndone: change.isPartlyUndone,
      hasMore: differences.hasMore || configCount > previewItems.length,
      undo: canUndo ? describeUndo(state, context, items, new Date(this.consensus.now).toISOString()) : null,
      ...(change.isKeptCopy && { isKeptCopy: true }),
      ...(change.rotatedSecret && {
        rotation: { name: change.rotatedSecret.name, isUndo: change.isSecretUndo === true },
      }),
      undoableSecret: hasCopies ? undefined : findUndoableSecret(state, change, this.consensus.now),
    };
  }

  async #diffItems(
    items: readonly ChangedConfig[],
    versions: VersionLookup,
  ): Promise<Pick<ActivityDto, 'items' | 'hasMore'>> {
    const dtos: ActivityItemDto[] = [];
    let remaining = maxPreviewChanges;
    let hasMore = false;
    for (const { sourceProjectId, sourceVersion, ...config } of items) {
      const item = { ...config, ...sourceFieldOf(this.consensus.state, { sourceProjectId, sourceVersion }) };
      const [before, after] = [versions({ ...item, version: item.previousVersion }), versions(item)];
      const mark = removalMarkOf(after, before);
      if (mark.contentRemoved) {
        dtos.push({ ...item, changes: [], ...mark });
        continue;
      }
      const contents = { before: before?.content ?? null, after: after?.content ?? null };
      const diff = await previewChanges({ ...contents, limit: remaining });
      remaining -= diff.changes.length;
      hasMore ||= diff.hasMore;
      dtos.push({ ...item, changes: diff.changes, ...plainDataMarkOf(after, before) });
    }
    return { items: dtos, hasMore };
  }
}

async function loadVisibleChanges(
  transaction: EntityManager,
  { filter, suspects, consumerIds, visibleProjects }: ChangeSearch,
): Promise<readonly VisibleChange[]> {
  const { projectIds, key } = filter;
  const requestedIds = new Set(projectIds);
  const isRequested = (item: AppliedItem): boolean =>
    requestedIds.has(item.projectId) && (key === undefined || item.key === key);
  const locations = await (suspects
    ? findChangesAt(transaction, suspects, filter)
    : findNewestChanges(transaction, filter));
  const indexes = locations.map(({ index }) => index);
  const origins = await loadChangeOrigins(transaction, indexes, visibleProjects);
  const applied = await loadAppliedChanges(transaction, locations, filter);
  return (await withCopies(transaction, applied, { projectIds, consumerIds })).map((change) => ({
    ...change,
    ...selectItems(change, visibleProjects, isRequested),
    origin: origins.get(change.index),
  }));
}

function matchesFilters(state: StateView, projectId: string, { environment, production, key }: ActivityQuery): boolean {
  if (key !== undefined && lastVersionOf(state, { projectId, key }) === 0) return false;
  if (environment === undefined && !production) return true;
  const name = findProjectLabel(state, projectId)?.environment ?? null;
  return (environment === undefined || name === environment) && (!production || isProductionName(name));
}

/** The items of a changeset that match the filters are listed first. */
function selectItems(
  { items }: AppliedChange,
  visibleProjects: VisibleProjects,
  isRequested: (item: AppliedItem) => boolean,
) {
  const visibleItems = items.filter(({ projectId }) => visibleProjects?.has(projectId) ?? true);
  const ordered = [...visibleItems.filter(isRequested), ...visibleItems.filter((item) => !isRequested(item))];
  return { visibleItems, previewItems: ordered.slice(0, maxPreviewChanges) };
}

function describeOrigin(origin: ChangeOrigin | undefined, nameOf: (userId: string) => string | null) {
  const { changeRequestId = null, isRollout = false, requesterId, approverIds = [], emergencyReason } = origin ?? {};
  const toPerson = (id: string) => ({ id, name: nameOf(id) });
  return {
    changeRequestId,
    isRollout,
    requestedBy: requesterId ? toPerson(requesterId) : null,
    approvers: approverIds.map(toPerson),
    emergency: emergencyReason ? { reason: emergencyReason } : null,
  };
}

function describeExpiry(
  state: StateView,
  origin: ChangeOrigin | undefined,
  projectIds: readonly string[],
): Pick<ActivityDto, 'temporary'> {
  if (!origin?.until) return {};
  const isLive = configsOwnedBy(state, origin.changeRequestId).some(({ projectId }) => projectIds.includes(projectId));
  return { temporary: { until: origin.until, isLive } };
}

/** Whether the change can be undone as a whole. `describeUndo` then checks the caller's roles. */
function isUndoable(state: StateView, change: VisibleChange): boolean {
  const { items, visibleItems } = change;
  const seesAllItems = visibleItems.length === items.length && change.omittedCount === 0;
  const involvesCopies = items.some(isCopy) || change.isKeptCopy;
  if (involvesCopies || !seesAllItems || change.isUndone || change.rotatedSecret) return false;
  return !items.some((item) => needsRemovedContent(state, item));
}

/** Returns the secret that the change rotated, if the value from just before that rotation is still kept. */
function findUndoableSecret(state: StateView, { rotatedSecret: secret }: AppliedChange, nowMs: number) {
  return secret && keptValueOf(state, secret, nowMs)?.version === secret.version - 1 ? secret : undefined;
}

/** Whether the content before or after the change was pruned or erased. */
function needsRemovedContent(state: StateView, item: AppliedItem): boolean {
  const removed = removedRangesOf(state, item);
  return includesVersion(removed, item.version) || includesVersion(removed, item.previousVersion ?? 0);
}
