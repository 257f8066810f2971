import { Inject, Injectable } from '@nestjs/common';
import type { AppliedItem } from '../changesets/changeset-payload';
import { applyChangeset } from '../changesets/commands/apply-changeset.command';
import type { VisibleProjects } from '../changesets/visible-projects';
import { visibleTo } from '../changesets/visible-projects';
import { inGroups } from '../common/groups';
import type { Page } from '../common/http/page';
import { decodeCursor, refuseCursor, toPage } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { Slices } from '../common/slices';
import { ConfigHistory } from '../configs/config-history';
import type { ReadVersions } from '../configs/config-versions';
import { ConfigVersions } from '../configs/config-versions';
import { firstDifferences, longestDifference, mostShown } from '../configs/diff/first-differences';
import { PastMoments } from '../configs/past/past-moments';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { environmentsOf } from '../projects/environment.rules';
import { placeOfProject, requireProject } from '../projects/project.rules';
import { projects } from '../projects/projects.table';
import { actorName } from '../roles/actor-name.rules';
import { requireMember } from '../roles/roles.permissions';
import { reject } from '../common/problems/rejected';
import type { ActivityDto, ActivityItemDto, ActivityQuery } from './activity.dto';
import type { MadeChange } from './made-changes';
import { madeChangesAt } from './made-changes';
import { newestChanges } from './newest-changes';
import { undoOf } from './undo.rules';

/** Limits how many config contents are held in memory at a time. */
const atOnce = { items: 25, size: 25 } as const;

/** A change, filtered to the projects that the caller can see. */
interface SeenChange extends MadeChange {
  readonly seen: readonly AppliedItem[];
  /** The first few visible items. Only these include a diff in the response. */
  readonly first: readonly AppliedItem[];
}

/** Lists config changes across all projects that the caller can see. */
@Injectable()
export class ActivityService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly moments: PastMoments,
    private readonly versions: ConfigVersions,
    private readonly configHistory: ConfigHistory,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxResponseBytes'>,
  ) {}

  /** Changes made after the first page was fetched do not appear on later pages. */
  async list(query: ActivityQuery, context: RequestContext): Promise<Page<ActivityDto>> {
    this.consensus.requireUnderstood(applyChangeset);
    const { limit, cursor, since, actorId } = query;
    const before = cursor === undefined ? Infinity : indexIn(cursor);
    const visible = visibleTo(this.consensus.state, context);
    const projectIds = this.#projectsOf(query, visible, context);
    const after = since === undefined ? 0 : await this.moments.indexBefore(since, context);
    const { appliedIndex } = this.consensus;
    const range = { after, below: Math.min(before, appliedIndex + 1) };
    const made = await this.history.at(appliedIndex, context.deadline, async (transaction) =>
      madeChangesAt(transaction, await newestChanges(transaction, { projectIds, range, limit: limit + 1, actorId })),
    );
    const limits = { limit, maxBytes: this.environment.maxResponseBytes };
    const shown = await this.#presentAll(made.map(seenBy(visible, new Set(projectIds))), context);
    return toPage(
      shown,
      limits,
      (change) => change,
      ({ index }) => [index],
    );
  }

  /** Returns the IDs of the projects to search. Deleted projects are excluded. */
  #projectsOf({ projectId }: ActivityQuery, visible: VisibleProjects, context: RequestContext): readonly string[] {
    const { state } = this.consensus;
    if (projectId === undefined) return visible ? [...visible] : Array.from(state.of(projects).all(), ({ id }) => id);
    requireMember(state, context, projectId);
    requireProject(state, projectId);
    const environments = Array.from(environmentsOf(state, projectId), (environment) => environment.projectId);
    return [projectId, ...environments.filter((id) => visible?.has(id) ?? true)];
  }

  async #presentAll(changes: readonly SeenChange[], context: RequestContext): Promise<readonly ActivityDto[]> {
    const shown: ActivityDto[] = [];
    const slices = new Slices();
    for (const group of inGroups(changes, atOnce, ({ first }) => first.length)) {
      const versions = await this.versions.readAll(
        group.flatMap(({ first }) => first.flatMap((item) => [item, { ...item, version: item.previousVersion }])),
      );
      for (const change of group) {
        if (context.deadline.isOver) reject('timeout');
        shown.push(await this.#present(change, versions, context));
        await slices.next();
      }
    }
    return shown;
  }

  async #present(change: SeenChange, versions: ReadVersions, context: RequestContext): Promise<ActivityDto> {
    const { index, createdAt: at, createdBy: actorId, note, changeset, items, seen, first, isUndone } = change;
    const { state } = this.consensus;
    const projectIds = [...new Set(seen.map(({ projectId }) => projectId))];
    const { id: changesetId = null, title = null, revertedBy = null } = changeset ?? {};
    const mayUndo = seen.length === items.length && !isUndone && !change.isOfSecret;
    const differences = await this.#differences(first, versions);
    return {
      ...{ index, at, actorId, actorName: actorName(state, context, actorId, projectIds), changesetId, title, note },
      places: projectIds.map((projectId) => {
        const { projectName = null, environment = null } = placeOfProject(state, projectId) ?? {};
        return { projectId, projectName, environment };
      }),
      ...{ configs: seen.length, items: differences.items, revertedBy, isUndone },
      hasMore: differences.hasMore || seen.length > first.length,
      undo: mayUndo ? undoOf(state, context, items, new Date(this.consensus.now).toISOString()) : null,
    };
  }

  async #differences(
    items: readonly AppliedItem[],
    versions: ReadVersions,
  ): Promise<Pick<ActivityDto, 'items' | 'hasMore'>> {
    const shown: ActivityItemDto[] = [];
    let room = mostShown;
    let hasMore = false;
    for (const item of items) {
      const [before, after] = [versions({ ...item, version: item.previousVersion }), versions(item)];
      const contents = [before?.content ?? null, after?.content ?? null] as const;
      const found = firstDifferences(await this.configHistory.changes(...contents, longestDifference), contents, room);
      room -= found.changes.length;
      hasMore ||= found.hasMore;
      shown.push({ ...item, changes: found.changes });
    }
    return { items: shown, hasMore };
  }
}

/** For a changeset that spans projects, items from the requested projects are listed first. */
const seenBy =
  (visible: VisibleProjects, wanted: ReadonlySet<string>) =>
  (change: MadeChange): SeenChange => {
    const seen = change.items.filter(({ projectId }) => visible?.has(projectId) ?? true);
    const first = seen.filter(({ projectId }) => wanted.has(projectId));
    const others = seen.filter(({ projectId }) => !wanted.has(projectId));
    return { ...change, seen, first: [...first, ...others].slice(0, mostShown) };
  };

function indexIn(cursor: string): number {
  const index = Number(decodeCursor(cursor, 1)[0]);
  return Number.isSafeInteger(index) && index >= 0 ? index : refuseCursor();
}
