import { Injectable, type OnModuleInit } from '@nestjs/common';
import { projects } from '../../../access/projects/projects.table';
import { groupBy } from '../../../common/group-by';
import type { Deadline } from '../../../common/deadline';
import { describeProject, findCopy } from '../../../content/configs/copies/copy.rules';
import { everLinkedOwnersOf } from '../../../content/secret-values/secret.rules';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { findConsumers, findPastConsumerIds, qualifyApp } from '../../instances/consumers.rules';
import { InstancesService } from '../../instances/instances.service';
import { healthOf, type Link } from '../rule/health.rules';
import { failingAppsOf, type Failure, type HealthWindow, isFailingNow } from '../rule/window.rules';
import { healthWindows } from '../log/health.table';
import { LoggedWindows } from '../log/logged-windows';
import { toOwnerWindow, windowOf } from '../log/stored-window.rules';
import { RecentChanges } from '../observation/recent-changes';
import { type Scope, WindowSurvey } from '../observation/window-survey';
import { WindowConductor } from '../observation/window-conductor';
import type { ChangeHealthDto } from './change-health.dto';
import { describeOngoingFailures, findAnnouncedChanges, findUncountedApps } from './current-status.rules';

export interface PublishedChange {
  readonly index: number;
  readonly createdAt: string;
  /** The changed configs in the projects where the caller has a role. */
  readonly visibleItems: readonly { readonly projectId: string; readonly key: string }[];
  /** The number of further configs that the change wrote in the project of the first item. */
  readonly omittedCount?: number;
}

/** The part of a change in one project. */
interface ChangeScope extends Scope {
  /** The time of the change. */
  readonly at: number;
  readonly index: number;
  /** Set if the change reached the project only through links. */
  readonly link?: Link | undefined;
}

interface ChangedCopy {
  readonly index: string;
  readonly projectId: string;
  readonly key: string;
  readonly sourceProjectId: string;
}

/** Selects the copies in the consumers $1 that the changes $2 have written, and that are linked from the owners $3. */
const changedCopiesSql = `SELECT mod_index AS index, project_id AS "projectId", key, source_project_id AS "sourceProjectId"
  FROM config_revisions WHERE project_id = ANY ($1) AND mod_index = ANY ($2) AND source_project_id = ANY ($3)`;

/** Selects all configs that each change has written. $1 and $2 are parallel arrays of projects and log indexes. */
const changedKeysSql = `SELECT index, project_id AS "projectId",
    ARRAY(SELECT key FROM config_revisions WHERE project_id = change.project_id AND mod_index = change.index) AS keys
  FROM unnest($1::text[], $2::bigint[]) AS change(project_id, index)`;

/**
 * Selects the first three windows that closed after each change, up to the log index $3. $1 and $2 are as above. It
 * takes three because the first window may have just missed the change, and the second may have rolled over.
 */
const closedWindowsSql = `SELECT project_id AS "projectId", summary FROM closed_windows WHERE index = ANY (ARRAY(
    SELECT later.index FROM unnest($1::text[], $2::bigint[]) AS change(project_id, index), LATERAL (
      SELECT index FROM closed_windows
      WHERE project_id = change.project_id AND index > change.index AND index <= $3 AND summary IS NOT NULL
      ORDER BY index LIMIT 3
    ) AS later
  )) ORDER BY index`;

/**
 * A change is unseen while it is younger than this: the leader may not have opened its window yet. For an older change,
 * the windows show whether an instance follows it.
 */
const maxUnseenAgeMs = 15_000;

/**
 * Describes the health of changes and apps for the API. ../rule/window.rules.ts defines window, suspect and follow.
 *
 * An owner is a project that shares a config. A consumer is a project that links the config, and so has a copy of it.
 * A change of a shared config has one scope in the owner, and one in each consumer.
 */
@Injectable()
export class ChangeHealthReader implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly instances: InstancesService,
    private readonly windows: LoggedWindows,
    private readonly changes: RecentChanges,
    private readonly survey: WindowSurvey,
    private readonly conductor: WindowConductor,
  ) {}

  onModuleInit(): void {
    this.instances.provideFailingApps((projectId) => {
      const window = this.windows.openIn(projectId);
      return [...(window ? failingAppsOf(window) : []), ...this.#findHarmedConsumerApps(projectId)];
    });
    this.instances.provideWorkingApps((projectIds) => this.conductor.fetchWorkingApps(projectIds));
    this.instances.provideUncountedApps(async (projectIds) => {
      const windows = Object.entries(await this.conductor.fetchLiveWindows(projectIds));
      return Object.fromEntries(windows.map(([id, window]) => [id, window && findUncountedApps(window)]));
    });
  }

  /** Returns the changes that ongoing failures were announced with, each with the project whose app fails. */
  suspectsIn(projectIds: readonly string[]): readonly Pick<ChangeScope, 'projectId' | 'index'>[] {
    return projectIds.flatMap((projectId) => {
      const window = this.windows.openIn(projectId);
      return window ? findAnnouncedChanges(window).map((index) => ({ projectId, index })) : [];
    });
  }

  /**
   * Returns the suspects of ongoing failures in the consumers of these owners. A suspect is listed with each of these
   * owners from which the consumer has ever linked a config, because any of them may have made the change.
   */
  suspectsInConsumersOf(ownerIds: readonly string[]): readonly Pick<ChangeScope, 'projectId' | 'index'>[] {
    const { state } = this.consensus;
    const owners = new Set(ownerIds);
    return this.suspectsIn(findPastConsumerIds(state, owners)).flatMap(({ projectId: consumerId, index }) =>
      everLinkedOwnersOf(state, consumerId).flatMap((projectId) => (owners.has(projectId) ? { projectId, index } : [])),
    );
  }

  /**
   * Returns the health by log index, for the changes that were watched. It covers the consumers of shared configs,
   * whatever the caller's roles there. `key` limits it to that config.
   */
  async read(
    changes: readonly PublishedChange[],
    deadline: Deadline,
    key?: string,
  ): Promise<ReadonlyMap<number, ChangeHealthDto>> {
    const copies = groupBy(await this.#loadChangedCopies(changes, deadline), ({ index }) => Number(index));
    const wholeChanges = await this.#withOmittedConfigs(changes, deadline);
    const scopes = wholeChanges.flatMap((change) => this.#toScopes(change, copies.get(change.index) ?? [], key));
    const projectIds = [...new Set(scopes.map(({ projectId }) => projectId))];
    const [logged, live, followed] = await Promise.all([
      this.#loadWindows(scopes, deadline),
      this.conductor.fetchLiveWindows(projectIds),
      this.#findFollowed(scopes),
    ]);
    const healthByIndex = new Map<number, ChangeHealthDto>();
    for (const scopesOfChange of groupBy(scopes, ({ index }) => String(index)).values()) {
      // All scopes of a change have the same index and time.
      const [change] = scopesOfChange;
      const evidence = scopesOfChange.map((scope) => {
        const toVisible = (window: HealthWindow): HealthWindow =>
          scope.link ? toOwnerWindow(window, scope.keys) : window;
        const liveWindow = live[scope.projectId];
        return {
          ...scope,
          windows: (logged.get(scope.projectId) ?? []).map(toVisible),
          live: liveWindow && toVisible(liveWindow),
          isFollowed: followed.has(scope),
        };
      });
      const health = healthOf(change, evidence, this.consensus.now);
      if (!health) continue;
      const apps = health.apps.map((app) => {
        const scope = evidence.find(({ projectId }) => projectId === app.projectId);
        const window = scope?.windows.find(({ closedAt }) => closedAt === null);
        return { ...app, ...(window && describeOngoingFailures(window, app.app, change.index)) };
      });
      healthByIndex.set(change.index, { ...health, apps, until: new Date(health.until).toISOString() });
    }
    return healthByIndex;
  }

  /** Returns the consumers' apps whose ongoing failure has a change of one of the owner's configs as a suspect. */
  #findHarmedConsumerApps(ownerId: string): readonly string[] {
    const { state } = this.consensus;
    return findConsumers(state, ownerId).flatMap(({ projectId, name, keys }) => {
      const window = this.windows.openIn(projectId);
      if (!window) return [];
      const recent = this.changes.of(projectId).filter((change) => change.keys.some((key) => keys.includes(key)));
      // A restart can first use a change that is no longer recent.
      const latest = keys.map((key) => findCopy(state, { projectId, key })?.modIndex);
      const indexes = new Set([...recent.map(({ index }) => index), ...latest]);
      const isHarm = (failure: Failure): boolean =>
        isFailingNow(failure) && failure.suspects.some((index) => indexes.has(index));
      return window.apps.filter(({ failures }) => failures.some(isHarm)).map(({ app }) => qualifyApp(name, app));
    });
  }

  /** Completes the changes that have an `omittedCount`, except in projects that cannot have a window for them. */
  async #withOmittedConfigs(
    changes: readonly PublishedChange[],
    deadline: Deadline,
  ): Promise<readonly PublishedChange[]> {
    const { state, appliedIndex, now } = this.consensus;
    const incomplete = changes.flatMap(({ index, createdAt, omittedCount, visibleItems: [item] }) => {
      if (!omittedCount || !item) return [];
      const mayBeWatched = state.of(healthWindows).get(item.projectId) || now - Date.parse(createdAt) < maxUnseenAgeMs;
      return mayBeWatched ? { projectId: item.projectId, index } : [];
    });
    if (incomplete.length === 0) return changes;
    const parameters = [incomplete.map(({ projectId }) => projectId), incomplete.map(({ index }) => index)];
    const rows = await this.history.at(appliedIndex, deadline, (transaction) =>
      transaction.query<{ index: string; projectId: string; keys: string[] }[]>(changedKeysSql, parameters),
    );
    return changes.map((change) => {
      const row = rows.find(({ index }) => Number(index) === change.index);
      if (!row) return change;
      return { ...change, visibleItems: row.keys.map((key) => ({ projectId: row.projectId, key })) };
    });
  }

  /** Former consumers count too, or unsharing would turn a harmful change green. */
  async #loadChangedCopies(changes: readonly PublishedChange[], deadline: Deadline): Promise<readonly ChangedCopy[]> {
    const { state, appliedIndex } = this.consensus;
    const ownerIds = new Set(changes.flatMap(({ visibleItems }) => visibleItems.map(({ projectId }) => projectId)));
    const consumerIds = findPastConsumerIds(state, ownerIds).filter((id) => state.of(projects).get(id));
    if (consumerIds.length === 0) return [];
    const parameters = [consumerIds, changes.map(({ index }) => index), [...ownerIds]];
    return this.history.at(appliedIndex, deadline, (transaction) =>
      transaction.query<ChangedCopy[]>(changedCopiesSql, parameters),
    );
  }

  #toScopes(change: PublishedChange, copies: readonly ChangedCopy[], onlyKey?: string): readonly ChangeScope[] {
    const { index, createdAt, visibleItems } = change;
    const visibleIds = new Set(visibleItems.map(({ projectId }) => projectId));
    const copiesOfVisible = copies.filter(({ sourceProjectId }) => visibleIds.has(sourceProjectId));
    const items = [...visibleItems, ...copiesOfVisible].filter(({ key }) => onlyKey === undefined || key === onlyKey);
    return Array.from(
      groupBy(items, ({ projectId }) => projectId),
      ([projectId, projectItems]) => ({
        projectId,
        link: visibleIds.has(projectId) ? undefined : this.#toLink(copiesOfVisible, projectId),
        index,
        at: Date.parse(createdAt),
        keys: [...new Set(projectItems.map(({ key }) => key))],
      }),
    );
  }

  #toLink(copies: readonly ChangedCopy[], consumerId: string): Link | undefined {
    const copy = copies.find(({ projectId }) => projectId === consumerId);
    return (
      copy && { consumer: describeProject(this.consensus.state, consumerId), sourceProjectId: copy.sourceProjectId }
    );
  }

  /** Returns the windows of each project, oldest first. */
  async #loadWindows(
    scopes: readonly ChangeScope[],
    deadline: Deadline,
  ): Promise<ReadonlyMap<string, readonly HealthWindow[]>> {
    const { state, appliedIndex } = this.consensus;
    const watched = scopes.filter(({ projectId }) => state.of(healthWindows).get(projectId));
    const byProject = new Map<string, HealthWindow[]>();
    for (const { projectId } of watched) {
      const current = this.windows.currentIn(projectId);
      byProject.set(projectId, current ? [current] : []);
    }
    if (watched.length === 0) return byProject;
    const origins = watched.flatMap((scope) => [scope, ...this.#findRestartWindows(scope)]);
    const parameters = [origins.map(({ projectId }) => projectId), origins.map(({ index }) => index), appliedIndex];
    const rows = await this.history.at(appliedIndex, deadline, (transaction) =>
      transaction.query<{ projectId: string; summary: string }[]>(closedWindowsSql, parameters),
    );
    for (const { projectId, summary } of rows.toReversed())
      byProject.get(projectId)?.unshift(JSON.parse(summary) as HealthWindow);
    return byProject;
  }

  /**
   * Returns the windows that watched the change after a restart. Each `index` is a window's ID, which is a log index.
   */
  #findRestartWindows({ projectId, index }: ChangeScope): readonly Pick<ChangeScope, 'projectId' | 'index'>[] {
    const row = this.consensus.state.of(healthWindows).get(projectId);
    const marks = (row && windowOf(row).restartMarks) ?? [];
    return marks.flatMap((mark) => (mark.index === index ? { projectId, index: mark.windowId } : []));
  }

  /** Returns the scopes of unseen changes that an instance follows, and for which reports are therefore expected. */
  async #findFollowed(scopes: readonly ChangeScope[]): Promise<ReadonlySet<ChangeScope>> {
    if (!this.windows.isEnabled) return new Set();
    const unseen = scopes.filter(({ at }) => this.consensus.now - at < maxUnseenAgeMs);
    const following = await this.survey.findFollowing(unseen);
    return new Set(unseen.filter((_scope, position) => following[position] === 'followed'));
  }
}
