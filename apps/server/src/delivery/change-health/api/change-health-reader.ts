import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { groupBy } from '../../../common/group-by';
import type { Deadline } from '../../../common/deadline';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { InstancesService } from '../../instances/instances.service';
import { healthOf } from '../rule/health.rules';
import { failingAppsOf, openSuspectsOf } from '../rule/window.rules';
import type { HealthWindow } from '../rule/window.rules';
import { healthWindows } from '../log/health.table';
import { LoggedWindows } from '../log/logged-windows';
import { windowOf } from '../log/stored-window.rules';
import { WindowSurvey } from '../observation/window-survey';
import type { Scope } from '../observation/window-survey';
import { WindowConductor } from '../observation/window-conductor';
import type { ChangeHealthDto } from './change-health.dto';

export interface PublishedChange {
  readonly index: number;
  readonly createdAt: string;
  /** The changed configs in the projects where the caller has a role. */
  readonly visibleItems: readonly { readonly projectId: string; readonly key: string }[];
}

/** The part of a change in one project. */
interface ChangeScope extends Scope {
  readonly index: number;
}

/** Of the windows that closed after a change, the first may have just missed it, and the next may have rolled over. */
const closedWindowsSql = `SELECT project_id AS "projectId", summary FROM closed_windows WHERE index = ANY (ARRAY(
    SELECT later.index FROM unnest($1::text[], $2::bigint[]) AS change(project_id, index), LATERAL (
      SELECT index FROM closed_windows
      WHERE project_id = change.project_id AND index > change.index AND index <= $3 AND summary IS NOT NULL
      ORDER BY index LIMIT 3
    ) AS later
  )) ORDER BY index`;

/** The leader has seen an older change, so its windows tell whether it is followed. */
const maxUnseenAgeMs = 15_000;

/** Describes the health of changes and apps for the API. */
@Injectable()
export class ChangeHealthReader implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly instances: InstancesService,
    private readonly windows: LoggedWindows,
    private readonly survey: WindowSurvey,
    private readonly conductor: WindowConductor,
  ) {}

  onModuleInit(): void {
    this.instances.provideFailingApps((projectId) => {
      const window = this.windows.openIn(projectId);
      return window ? failingAppsOf(window) : [];
    });
    this.instances.provideWorkingApps((projectIds) => this.conductor.fetchWorkingApps(projectIds));
  }

  /** Returns the suspects of ongoing failures, each with the project whose app fails. */
  suspectsIn(projectIds: readonly string[]): readonly Pick<ChangeScope, 'projectId' | 'index'>[] {
    return projectIds.flatMap((projectId) => {
      const window = this.windows.openIn(projectId);
      return window ? openSuspectsOf(window).map((index) => ({ projectId, index })) : [];
    });
  }

  /** Returns the health by log index, for the changes that were watched. `key` limits it to that config. */
  async read(
    changes: readonly PublishedChange[],
    deadline: Deadline,
    key?: string,
  ): Promise<ReadonlyMap<number, ChangeHealthDto>> {
    const scopes = changes.flatMap((change) => toScopes(change, key));
    const projectIds = [...new Set(scopes.map(({ projectId }) => projectId))];
    const [logged, live, followed] = await Promise.all([
      this.#loadWindows(scopes, deadline),
      this.conductor.fetchLiveWindows(projectIds),
      this.#findFollowed(scopes),
    ]);
    const healthByIndex = new Map<number, ChangeHealthDto>();
    for (const own of groupBy(scopes, ({ index }) => String(index)).values()) {
      const [change] = own;
      const evidence = own.map((scope) => ({
        ...scope,
        windows: logged.get(scope.projectId) ?? [],
        live: live[scope.projectId],
        isFollowed: followed.has(scope),
      }));
      const health = healthOf(change, evidence, this.consensus.now);
      if (health) healthByIndex.set(change.index, { ...health, until: new Date(health.until).toISOString() });
    }
    return healthByIndex;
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

  /** Returns where the windows begin that watched the change after a restart. */
  #findRestartWindows({ projectId, index }: ChangeScope): readonly Pick<ChangeScope, 'projectId' | 'index'>[] {
    const row = this.consensus.state.of(healthWindows).get(projectId);
    const marks = (row && windowOf(row).restartMarks) ?? [];
    return marks.flatMap((mark) => (mark.index === index ? { projectId, index: mark.windowId } : []));
  }

  async #findFollowed(scopes: readonly ChangeScope[]): Promise<ReadonlySet<ChangeScope>> {
    if (!this.windows.isEnabled) return new Set();
    const unseen = scopes.filter(({ at }) => this.consensus.now - at < maxUnseenAgeMs);
    const following = await this.survey.findFollowing(unseen);
    return new Set(unseen.filter((_scope, position) => following[position] === 'followed'));
  }
}

const toScopes = ({ index, createdAt, visibleItems }: PublishedChange, onlyKey?: string): readonly ChangeScope[] =>
  Array.from(
    groupBy(
      visibleItems.filter(({ key }) => onlyKey === undefined || key === onlyKey),
      ({ projectId }) => projectId,
    ),
    ([projectId, items]) => ({
      projectId,
      index,
      at: Date.parse(createdAt),
      keys: items.map(({ key }) => key),
    }),
  );
