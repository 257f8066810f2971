// Finds the restarts by which apps first use a change. A config is pending in a process that read it only at startup,
// if its value has changed since. A restart shows as a new process or, if an agent restarts its service, as a turn.
// ../rule/window.rules.ts defines window, step and suspect, and ../rule/restarts.rules.ts has the rules.
import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { groupBy } from '../../../common/group-by';
import { Deadline } from '../../../common/deadline';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { PeerNetwork } from '../../../storage/consensus/peers/peer-network';
import { projects } from '../../../access/projects/projects.table';
import { ProcessRegistry } from '../../instances/process-registry';
import { loadProjectTurns } from '../../turns/log/stored-turns.rules';
import { RolloutSurvey } from '../../rollouts/conductor/rollout-survey';
import type { WindowEvidence } from '../rule/evidence.rules';
import { maxOfferedKeys } from '../rule/noted-changes';
import { findPendingApps, toRestarts } from '../rule/restarts.rules';
import type { PastChange } from '../rule/undos.rules';
import { findRecentTurns, toTurnRestarts } from '../rule/turns.rules';
import type { RecentTurns } from '../rule/turns.rules';
import { maxOpeningDelayMs, maxSuspects, reportMs } from '../rule/window.rules';
import type { Restart } from '../rule/window.rules';
import { LoggedWindows } from '../log/logged-windows';
import { toNotedChange } from './recent-changes';
import type { StoredChange } from './recent-changes';

/** One node's view of a project. Sent between nodes. */
interface ProjectStarts {
  readonly projectId: string;
  readonly hasRecentStart: boolean;
  /** The pending configs. */
  readonly unreadKeys: readonly string[];
}

const startsMethod = 'change-health/starts';
const historyTimeoutMs = 2_000;

/**
 * Selects the latest changes of the configs $2 in project $1, up to log index $3. Equal contents get equal IDs, and
 * removed contents none. The IDs show undos: after A, B, A, a restart uses nothing new, so neither change is a suspect.
 * One extra version shows what the oldest suspect replaced.
 */
const lastChangesSql = `SELECT mod_index AS index, min(created_at) AS "createdAt", array_agg(pending.key) AS keys,
    json_object_agg(pending.key, content_id) AS "contentIds"
  FROM unnest($2::text[]) AS pending(key), LATERAL (
    SELECT mod_index, created_at,
      CASE WHEN content_removed IS NULL THEN dense_rank() OVER (ORDER BY content COLLATE "C") END AS content_id
    FROM (
      SELECT mod_index, created_at, content, content_removed FROM config_revisions
      WHERE project_id = $1 AND key = pending.key COLLATE "C" AND mod_index <= $3
      ORDER BY version DESC LIMIT ${maxSuspects + 1}
    ) AS versions
  ) AS latest
  GROUP BY mod_index ORDER BY mod_index`;

/**
 * An old process and its successor may use different nodes, so every node answers `startsMethod`. The leader's
 * `WindowConductor` calls the public methods, in their order here, in each pass over the windows.
 */
@Injectable()
export class RestartSurvey implements OnModuleInit {
  #pendingKeysByProject: ReadonlyMap<string, readonly string[]> = new Map();
  /** On this node's monotonic clock, `registry.now`, as the start times in the registry are. */
  #surveyedAt: number | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly network: PeerNetwork,
    private readonly rolloutSurvey: RolloutSurvey,
    private readonly registry: ProcessRegistry,
    private readonly windows: LoggedWindows,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.network.on(startsMethod, () => this.#localStarts());
  }

  /**
   * Returns the projects that have both a pending config and a recent start or turn. It surveys at most once per report
   * interval, and returns no project in between.
   */
  async findProjects(): Promise<readonly string[]> {
    const { state } = this.consensus;
    const isDue = this.#surveyedAt === undefined || this.registry.now - this.#surveyedAt >= reportMs;
    if (!this.windows.isEnabled || !isDue) return [];
    this.#surveyedAt = this.registry.now;
    const { responses } = await this.rolloutSurvey.askPeers<readonly ProjectStarts[]>(startsMethod, {});
    const views = [...this.#localStarts(), ...responses.flatMap(([, response]) => response)];
    const found = new Map<string, readonly string[]>();
    for (const [projectId, ofProject] of groupBy(views, (view) => view.projectId)) {
      const keys = distinctKeysOf(ofProject);
      const hasRecentStart = ofProject.some((view) => view.hasRecentStart) || this.#findTurns(projectId).length > 0;
      // Nodes can still list the processes of a deleted project.
      if (keys.length > 0 && hasRecentStart && state.of(projects).get(projectId)) found.set(projectId, keys);
    }
    this.#pendingKeysByProject = found;
    return [...found.keys()];
  }

  /** Returns the pending configs of a project that `findProjects` has returned. */
  pendingKeysOf(projectId: string): readonly string[] {
    return this.#pendingKeysByProject.get(projectId) ?? [];
  }

  /**
   * Returns the project's recent restarts, each with the change that it first used. If the history is unavailable, it
   * returns none, so that the window is still judged. A later step finds the same starts.
   */
  async findRestarts(projectId: string, evidence: WindowEvidence): Promise<readonly Restart[]> {
    const apps = findPendingApps(evidence);
    const turns = this.#findTurns(projectId);
    const keys = new Set([
      ...apps.flatMap(({ readTimesByPendingKey }) => [...readTimesByPendingKey.keys()]),
      ...turns.flatMap(({ changes }) => changes.map(({ key }) => key)),
    ]);
    if (keys.size === 0) return [];
    try {
      const changes = await this.#loadLastChanges(projectId, [...keys].slice(0, maxOfferedKeys));
      return [
        ...turns.flatMap((appTurns) => toTurnRestarts(appTurns, changes, evidence.processes)),
        ...apps.flatMap((app) => toRestarts(app, changes)),
      ];
    } catch (error) {
      this.logger.warn({ err: error, project: projectId }, 'failed to load the pending changes; will retry');
      return [];
    }
  }

  /** Returns one entry for each app. Turns are in the log, so their times are on the clock of `consensus.now`. */
  #findTurns(projectId: string): readonly RecentTurns[] {
    return findRecentTurns(loadProjectTurns(this.consensus.state, projectId), this.consensus.now);
  }

  async #loadLastChanges(projectId: string, keys: readonly string[]): Promise<readonly PastChange[]> {
    const { appliedIndex } = this.consensus;
    const stored = await this.history.at(appliedIndex, Deadline.after(historyTimeoutMs), (transaction) =>
      transaction.query<(StoredChange & Required<Pick<PastChange, 'contentIds'>>)[]>(lastChangesSql, [
        projectId,
        keys,
        appliedIndex,
      ]),
    );
    return stored.map((row) => ({ ...toNotedChange(row), contentIds: row.contentIds }));
  }

  #localStarts(): readonly ProjectStarts[] {
    const { now, projectIds } = this.registry;
    return projectIds.flatMap((projectId) => {
      const processes = this.registry.list(projectId);
      const hasRecentStart = processes.some(({ startedAt }) => now - startedAt <= maxOpeningDelayMs);
      const unreadKeys = distinctKeysOf(processes);
      // Either fact is worth sending, because another node may have the other.
      return hasRecentStart || unreadKeys.length > 0 ? { projectId, hasRecentStart, unreadKeys } : [];
    });
  }
}

/** Keeps at most `maxOfferedKeys`, the number of configs that a process can be asked to report on. */
const distinctKeysOf = (sources: readonly { readonly unreadKeys?: readonly string[] | undefined }[]): string[] =>
  [...new Set(sources.flatMap(({ unreadKeys = [] }) => unreadKeys))].slice(0, maxOfferedKeys);
