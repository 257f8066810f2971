import { Inject, Injectable } from '@nestjs/common';
import type { AppliedItem } from '../changesets/changeset-payload';
import { applyChangeset } from '../changesets/commands/apply-changeset.command';
import { projectsVisibleTo } from '../changesets/visible-projects';
import type { VisibleProjects } from '../changesets/visible-projects';
import { inBatches } from '../common/batches';
import { decodeCursor, rejectCursor, toPage } from '../common/http/page';
import type { Page } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { SETTINGS } from '../common/settings/settings';
import type { Settings } from '../common/settings/settings';
import { TimeSlicer } from '../common/time-slicer';
import { ConfigHistory } from '../configs/config-history';
import { ConfigVersions } from '../configs/config-versions';
import type { VersionLookup } from '../configs/config-versions';
import { maxPreviewChanges } from '../configs/diff/diff-preview';
import { PointInTimeResolver } from '../configs/point-in-time/point-in-time';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { environmentsOf } from '../projects/environment.rules';
import { findProjectLabel, requireProject } from '../projects/project.rules';
import { projects } from '../projects/projects.table';
import { actorName } from '../roles/actor-name.rules';
import { requireMember } from '../roles/roles.permissions';
import { describeUndo } from '../undo/undo.rules';
import type { ActivityDto, ActivityItemDto, ActivityQuery } from './activity.dto';
import { loadAppliedChanges } from './applied-changes';
import type { AppliedChange } from './applied-changes';
import { findNewestChanges } from './newest-changes';
import { includesVersion, removalMarkOf, removedRangesOf } from '../configs/removed-versions.rules';
import type { StateView } from '../consensus/state/state';

/** Limits how many config contents are held in memory at a time. */
const batchLimits = { items: 25, size: 25 } as const;

/** A change, filtered to the projects that the caller can see. */
interface VisibleChange extends AppliedChange {
  readonly visibleItems: readonly AppliedItem[];
  /** The first few visible items. Only these include a diff in the response. */
  readonly previewItems: readonly AppliedItem[];
}

/** Lists config changes across all projects that the caller can see. */
@Injectable()
export class ActivityService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly pointsInTime: PointInTimeResolver,
    private readonly versions: ConfigVersions,
    private readonly configHistory: ConfigHistory,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  /** Changes made after the first page was fetched do not appear on later pages. */
  async list(query: ActivityQuery, context: RequestContext): Promise<Page<ActivityDto>> {
    this.consensus.requireSupported(applyChangeset);
    const { limit, cursor, since, actorId } = query;
    const beforeIndex = cursor === undefined ? Infinity : parseCursorIndex(cursor);
    const visibleProjects = projectsVisibleTo(this.consensus.state, context);
    const projectIds = this.#resolveProjectIds(query, visibleProjects, context);
    const after = since === undefined ? 0 : await this.pointsInTime.indexBefore(since, context);
    const { appliedIndex } = this.consensus;
    const range = { after, below: Math.min(beforeIndex, appliedIndex + 1) };
    const changes = await this.history.at(appliedIndex, context.deadline, async (transaction) =>
      loadAppliedChanges(
        transaction,
        await findNewestChanges(transaction, { projectIds, range, limit: limit + 1, actorId }),
      ),
    );
    const limits = { limit, maxBytes: this.settings.maxResponseBytes };
    const dtos = await this.#toDtos(changes.map(toVisibleChange(visibleProjects, new Set(projectIds))), context);
    return toPage(
      dtos,
      limits,
      (change) => change,
      ({ index }) => [index],
    );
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

  async #toDtos(changes: readonly VisibleChange[], context: RequestContext): Promise<readonly ActivityDto[]> {
    const dtos: ActivityDto[] = [];
    const slicer = new TimeSlicer();
    for (const batch of inBatches(changes, batchLimits, ({ previewItems }) => previewItems.length)) {
      const versions = await this.versions.readIncludingRemoved(
        batch.flatMap(({ previewItems }) =>
          previewItems.flatMap((item) => [item, { ...item, version: item.previousVersion }]),
        ),
      );
      for (const change of batch) {
        if (context.deadline.isExpired) reject('timeout');
        dtos.push(await this.#toDto(change, versions, context));
        await slicer.next();
      }
    }
    return dtos;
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
    const { id: changesetId = null, title = null, revertedBy = null } = changeset ?? {};
    const canUndo =
      visibleItems.length === items.length &&
      !isUndone &&
      !change.isSecretRotation &&
      !items.some((item) => needsRemovedContent(state, item));
    const differences = await this.#diffItems(previewItems, versions);
    return {
      index,
      at,
      actorId,
      actorName: actorName(state, context, actorId, projectIds),
      changesetId,
      title,
      note,
      places: projectIds.map((projectId) => {
        const { projectName = null, environment = null } = findProjectLabel(state, projectId) ?? {};
        return { projectId, projectName, environment };
      }),
      configs: visibleItems.length,
      items: differences.items,
      revertedBy,
      isUndone,
      isPartlyUndone: change.isPartlyUndone,
      hasMore: differences.hasMore || visibleItems.length > previewItems.length,
      undo: canUndo ? describeUndo(state, context, items, new Date(this.consensus.now).toISOString()) : null,
    };
  }

  async #diffItems(
    items: readonly AppliedItem[],
    versions: VersionLookup,
  ): Promise<Pick<ActivityDto, 'items' | 'hasMore'>> {
    const dtos: ActivityItemDto[] = [];
    let remaining = maxPreviewChanges;
    let hasMore = false;
    for (const item of items) {
      const [before, after] = [versions({ ...item, version: item.previousVersion }), versions(item)];
      const mark = removalMarkOf(after, before);
      if (mark.contentRemoved) {
        dtos.push({ ...item, changes: [], ...mark });
        continue;
      }
      const contents = { before: before?.content ?? null, after: after?.content ?? null };
      const diff = await this.configHistory.previewDiff({ ...contents, limit: remaining });
      remaining -= diff.changes.length;
      hasMore ||= diff.hasMore;
      dtos.push({ ...item, changes: diff.changes });
    }
    return { items: dtos, hasMore };
  }
}

/** For a changeset that spans projects, items from the requested projects are listed first. */
const toVisibleChange =
  (visibleProjects: VisibleProjects, requestedProjectIds: ReadonlySet<string>) =>
  (change: AppliedChange): VisibleChange => {
    const visibleItems = change.items.filter(({ projectId }) => visibleProjects?.has(projectId) ?? true);
    const previewItems = visibleItems.filter(({ projectId }) => requestedProjectIds.has(projectId));
    const otherItems = visibleItems.filter(({ projectId }) => !requestedProjectIds.has(projectId));
    return { ...change, visibleItems, previewItems: [...previewItems, ...otherItems].slice(0, maxPreviewChanges) };
  };

function parseCursorIndex(cursor: string): number {
  const index = Number(decodeCursor(cursor, 1)[0]);
  return Number.isSafeInteger(index) && index >= 0 ? index : rejectCursor();
}

function needsRemovedContent(state: StateView, item: AppliedItem): boolean {
  const removed = removedRangesOf(state, item);
  return includesVersion(removed, item.version) || includesVersion(removed, item.previousVersion ?? 0);
}
