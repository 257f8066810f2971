import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { setImmediate } from 'node:timers/promises';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../../storage/consensus/leader-tasks';
import { PeerNetwork } from '../../../storage/consensus/peers/peer-network';
import { projects } from '../../../access/projects/projects.table';
import { offeredKeysOf } from '../rule/noted-changes';
import { findAppsWithHaltedCandidate } from '../rule/rollout-holders.rules';
import { stepWindow, type WindowLedger } from '../rule/window-step.rules';
import { isActive } from '../../../content/write-gate/rollout.rules';
import { qualifyApp } from '../../instances/consumers.rules';
import { isFailingLately } from '../../judging/failures.rules';
import { RolloutLedgers } from '../../rollouts/conductor/rollout-ledgers';
import { listParts } from '../../rollouts/conductor/rollout-parts';
import { type HealthWindow, reportMs, type Transition, workingAppsOf } from '../rule/window.rules';
import type { HealthWindowEntity } from '../log/health.entity';
import { healthWindows } from '../log/health.table';
import { recordWindow } from '../log/record-window.command';
import { toPayload, windowOf, openRowsOf } from '../log/stored-window.rules';
import { LoggedWindows } from '../log/logged-windows';
import { RecentChanges } from './recent-changes';
import { RestartSurvey } from './restart-survey';
import { WindowSurvey } from './window-survey';

/** The leader's in-memory state of a project with an open window. */
interface ProjectState {
  /** The leader's working copy of the window, which is ahead of the log. See ../rule/window-step.rules.ts. */
  readonly ledger: WindowLedger | undefined;
  /** When the last survey began, on the clock of `consensus.now`. */
  readonly surveyedAt: number;
  /** The log index of the last write to the window's row. The ledger continues from that version. */
  readonly modIndex: number | undefined;
  /** Whether reports may have been missing in the last survey. */
  readonly hasGap: boolean;
  /** The apps with a process that may still use the value of a halted rollout. */
  readonly appsWithHaltedCandidate: ReadonlySet<string>;
}

type ByProject<Value> = Readonly<Partial<Record<string, Value>>>;
/** The windows of the leader's ledgers. */
type LiveWindows = ByProject<HealthWindow>;

const liveMethod = 'change-health/live';
const workingMethod = 'change-health/working';
const leaderTimeoutMs = 1_000;

/**
 * Drives the windows, each of which observes a project's apps after its changes. ../rule/window.rules.ts defines the
 * terms. A project's row is its newest window, as stored in the log.
 *
 * The leader calls `perform` twice a second, which starts a pass over the projects. A project's step takes a survey (it
 * collects the reports from all nodes), lets `stepWindow` judge it, and writes any result to the log. A project with an
 * open window takes a step every five seconds. For the others, see `#isDue`. Any node can call the `fetch` methods.
 */
@Injectable()
export class WindowConductor implements LeaderTask, OnModuleInit {
  readonly name = 'watch health after changes';
  readonly #stateByProject = new Map<string, ProjectState>();
  /** The Raft term in which those states were built. */
  #term: number | undefined;
  #pass: Promise<void> | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly tasks: LeaderTasks,
    private readonly windows: LoggedWindows,
    private readonly changes: RecentChanges,
    private readonly survey: WindowSurvey,
    private readonly restarts: RestartSurvey,
    private readonly rolloutLedgers: RolloutLedgers,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
    this.network.on(liveMethod, (body) => this.#localWindows(body as readonly string[]));
    this.network.on(workingMethod, (body) => this.#localWorkingApps(body as readonly string[]));
  }

  /** Starts the work without awaiting it, because an unreachable node would delay the leader's other tasks. */
  async perform(): Promise<void> {
    void this.runPass();
  }

  /** Takes the steps that are due, or joins the pass that is under way. */
  runPass(): Promise<void> {
    this.#pass ??= this.#stepAll()
      .catch((error: unknown) => this.logger.warn({ err: error }, 'failed to watch health after a change; will retry'))
      .finally(() => (this.#pass = undefined));
    return this.#pass;
  }

  /** Returns the leader's windows by project, which are ahead of the log. Those that may lack reports are omitted. */
  fetchLiveWindows(projectIds: readonly string[]): Promise<LiveWindows> {
    return this.#askLeader(liveMethod, projectIds, () => this.#localWindows(projectIds));
  }

  /** Returns the apps that have just done good work, and show no sign of a failure, by project. */
  fetchWorkingApps(projectIds: readonly string[]): Promise<ByProject<readonly string[]>> {
    return this.#askLeader(workingMethod, projectIds, () => this.#localWorkingApps(projectIds));
  }

  async #askLeader<Value>(
    method: string,
    projectIds: readonly string[],
    local: () => ByProject<Value>,
  ): Promise<ByProject<Value>> {
    const { role, leaderId } = this.consensus.status();
    if (role === 'leader') return local();
    const watched = projectIds.filter((projectId) => this.windows.openIn(projectId));
    if (leaderId === null || watched.length === 0) return {};
    return this.network.request<ByProject<Value>>(leaderId, method, watched, leaderTimeoutMs).catch(() => ({}));
  }

  #localWorkingApps(projectIds: readonly string[]): ByProject<readonly string[]> {
    const windows = Object.entries(this.#localWindows(projectIds));
    return Object.fromEntries(windows.map(([id, window]) => [id, window && this.#workingAppsIn(id, window)]));
  }

  /**
   * Omits the apps whose instances fail with a rollout's candidate, or may still use a halted one. A window does not
   * judge those instances, so the good work of the others could hide their failures.
   */
  #workingAppsIn(projectId: string, window: HealthWindow): readonly string[] {
    const { state, now } = this.consensus;
    // The rollouts in which the project takes part: its own, and those of the shared configs that it links.
    const running = listParts(state, projectId).filter(({ rollout }) => isActive(rollout));
    const hasFailingHolders = (app: string): boolean =>
      running.some(({ rollout, consumerName }) =>
        this.rolloutLedgers
          .scorecardsOf(rollout)
          .some((scorecard) => scorecard.app === qualifyApp(consumerName, app) && isFailingLately(scorecard)),
      );
    const known = this.#stateByProject.get(projectId);
    return workingAppsOf(window, now).filter(
      (app) => !hasFailingHolders(app) && !known?.appsWithHaltedCandidate.has(app),
    );
  }

  #localWindows(projectIds: readonly string[]): LiveWindows {
    // States from an earlier term are outdated, because another node may have led since.
    if (this.consensus.status().term !== this.#term) return {};
    return Object.fromEntries(
      projectIds.map((projectId) => {
        const known = this.#stateByProject.get(projectId);
        return [projectId, known?.hasGap ? undefined : known?.ledger?.window];
      }),
    );
  }

  async #stepAll(): Promise<void> {
    // A node that has restarted or installed a snapshot lacks the recent changes.
    await this.changes.loadMissed();
    this.#dropStaleStates();
    const open = new Set(openRowsOf(this.consensus.state).map(({ projectId }) => projectId));
    const opening = await this.#findFollowed(this.changes.projectIds.filter((projectId) => !open.has(projectId)));
    const restarting = await this.restarts.findProjects();
    const steps: Promise<void>[] = [];
    const dueProjectIds = [...new Set([...open, ...opening, ...restarting])].filter((id) => this.#isDue(id));
    for (const projectId of dueProjectIds) {
      steps.push(
        this.#step(projectId).catch((error: unknown) =>
          this.logger.warn({ err: error, project: projectId }, 'failed to judge health after a change; will retry'),
        ),
      );
      // One changeset can open many windows, whose steps must not block the event loop together.
      await setImmediate();
    }
    await Promise.all(steps);
  }

  /** Drops the states that the log has overtaken: another node has led since, or a write that timed out was applied. */
  #dropStaleStates(): void {
    const { term } = this.consensus.status();
    for (const [projectId, { modIndex }] of this.#stateByProject)
      if (term !== this.#term || this.#rowOf(projectId)?.modIndex !== modIndex) this.#stateByProject.delete(projectId);
    this.#term = term;
  }

  /**
   * A project without an open window has no state, so it is due in every pass that lists it. `findProjects` lists it at
   * most every five seconds. `#findFollowed` lists it until a window opens or its changes are forgotten, which normally
   * takes one step. While surveys have a gap, the steps repeat until `RecentChanges` drops the changes as too old.
   */
  #isDue(projectId: string): boolean {
    const known = this.#stateByProject.get(projectId);
    return !known || this.consensus.now - known.surveyedAt >= reportMs;
  }

  /**
   * Returns the projects in which an instance follows (subscribes to) a changed config, and which so may need a window.
   * It forgets the changes that certainly have no follower. If a node cannot tell yet, a later pass asks again.
   */
  async #findFollowed(projectIds: readonly string[]): Promise<readonly string[]> {
    const { appliedIndex } = this.consensus;
    const scopes = projectIds.map((projectId) => ({ projectId, keys: this.changes.keysOf(projectId) }));
    const following = await this.survey.findFollowing(scopes);
    for (const [position, projectId] of projectIds.entries()) {
      const isDeleted = !this.consensus.state.of(projects).get(projectId);
      if (isDeleted || following[position] === 'unfollowed') this.#forgetChanges(projectId, appliedIndex);
    }
    return projectIds.filter((_projectId, position) => following[position] === 'followed');
  }

  async #step(projectId: string): Promise<void> {
    const row = this.#rowOf(projectId);
    // `currentIn` returns a window whenever the row is open. If the window was interrupted, it returns a closed copy,
    // whereas `openIn` returns undefined. For example, a restored backup has an open row, but later verdicts may be
    // lost. The same applies after a recovery or a database failover, and when change health is turned off.
    const current = this.windows.currentIn(projectId);
    if (current && current.closedAt !== null) {
      // Writing the closed copy closes the row too.
      await this.#record(projectId, row, [current], []);
      return;
    }

    // The survey covers only the configs that have changed before it starts.
    const { appliedIndex } = this.consensus;
    const changes = this.changes.of(projectId);
    const window = row && windowOf(row);
    const untested = window?.lastGood?.flatMap((entry) => entry.untested) ?? [];
    const evidence = await this.survey.collect(projectId, offeredKeysOf(untested));
    const { ledger, writes, transitions } = stepWindow({
      window,
      ledger: this.#stateByProject.get(projectId)?.ledger,
      changes,
      appliedIndex,
      evidence,
    });
    const isRecorded = await this.#record(projectId, row, writes, transitions);
    // The step has judged an outdated row, so its result is discarded. A later pass starts from the new row.
    if (!isRecorded) return;

    const { hasGap, now: surveyedAt } = evidence;
    const modIndex = this.#rowOf(projectId)?.modIndex;
    const appsWithHaltedCandidate = findAppsWithHaltedCandidate(evidence);
    if (this.windows.openIn(projectId)) {
      this.#stateByProject.set(projectId, { ledger, surveyedAt, modIndex, hasGap, appsWithHaltedCandidate });
    } else if (!current && !hasGap) {
      // No window was open before the step, and a complete survey has opened none, so these changes need none.
      this.#forgetChanges(projectId, appliedIndex);
    }
  }

  #forgetChanges(projectId: string, upToIndex: number): void {
    this.changes.forget(projectId, ({ index }) => index <= upToIndex);
  }

  /**
   * Writes the windows, if there are any. Returns false if the project's row is no longer `judged`, the step's input.
   */
  async #record(
    projectId: string,
    judged: HealthWindowEntity | undefined,
    writes: readonly HealthWindow[],
    transitions: readonly Transition[],
  ): Promise<boolean> {
    const payload = toPayload(writes, transitions);
    if (!payload) return this.#rowOf(projectId) === judged;
    const { result } = await this.consensus.executeAsSystem(recordWindow, {
      projectId,
      modIndex: judged?.modIndex ?? null,
      ...payload,
    });
    return result.isRecorded;
  }

  #rowOf(projectId: string): HealthWindowEntity | undefined {
    return this.consensus.state.of(healthWindows).get(projectId);
  }
}
