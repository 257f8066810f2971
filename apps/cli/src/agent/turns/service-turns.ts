// Holds back the agent's reloads until the service has a turn, which is the cluster's permission to restart.
//
// The agent passes configs to its service in files and environment variables. It calls this class after each write of
// the files, after each health probe, and around each run of the reload actions (`--signal`, `--reload` and
// `--restart`). The class connects two others:
//
// - `RunningValues` (running-values.ts) knows which values the service has loaded. A config is untried if the service
//   has not been given its latest value, uncertain if its loaded value is unknown, and outdated in both cases.
//   `ServiceLoads` (service-loads.ts) keeps it up to date, so the agent passes each event to that class first.
// - `TurnTaker` (turn-taker.ts) asks for the turn, decides when to restart, and reports the result to the cluster.
//
// A candidate is a value that a rollout is trying, and withdraws if it halts. Everything runs on the agent's event
// loop.
import { systemRuntime } from '../../../../../libs/client/src/connect';
import type { AppliedReports } from '../applied-reports';
import type { AgentLog } from '../agent-log';
import { type HealthCheck, showsEffectOf } from '../health-check';
import type { Service } from '../service';
import { isPortClosed, type Probe } from '../service-probe';
import type { AgentSettings, TurnSettings } from '../settings/agent-settings';
import type { WatchedProjects } from '../watched-projects';
import { ConnectedCluster } from './connected-cluster';
import type { RunningValues } from './running-values';
import type { TurnValues } from './turn-messages';
import { type RestartDecision, TurnTaker } from './turn-taker';

/** How long the agent delays its exit to tell the cluster the result of the last restart. */
const lastResultTimeoutMs = 5_000;

/** Without a health check, a turn ends when the service has run for this long. */
const healthyUptimeMs = 10_000;

export interface AgentParts {
  readonly projects: WatchedProjects;
  /** Without a health check, the service counts as healthy once it has run for a while. */
  readonly health: HealthCheck | undefined;
  /** Undefined unless the agent runs the service as its child process. */
  readonly service: Service | undefined;
  readonly log: AgentLog;
  readonly reports: Pick<AppliedReports, 'appliedIndex'>;
  /** Whether files from an earlier run exist, without which the service cannot have been serving. */
  readonly hadFiles: boolean;
  /** Whether the service has finished starting. Until then, a failed reload says nothing about the values. */
  readonly isServiceUp: () => boolean;
}

interface Write {
  /** The log index of the agent's first project when the write began. Only that project gives turns. */
  readonly index: number;
  /** Whether a reload is scheduled or running, for this write or an earlier one. */
  readonly needsReload: boolean;
}

/** A run of the reload actions. */
interface ReloadRun {
  readonly values: TurnValues;
  readonly wasServiceUp: boolean;
}

export class ServiceTurns {
  readonly #cluster: ConnectedCluster;
  readonly #taker: TurnTaker;
  /** Set while a reload waits in `waitForDecision`. */
  #resolveDecision: ((decision: RestartDecision) => void) | undefined;
  #lastWrite: Write | undefined;
  #currentRun: ReloadRun | undefined;
  /** When the service last started or reloaded, from `performance.now()`. */
  #lastStartAt = -Infinity;
  #cancelUptimeCheck: (() => void) | undefined;
  /** Ends the current reread without a result. */
  #cancelReread: (() => void) | undefined;
  /** The value of `isUnready` after the previous event. */
  #wasUnready = true;

  constructor(
    private readonly settings: AgentSettings,
    turns: TurnSettings,
    private readonly running: RunningValues,
    private readonly agent: AgentParts,
  ) {
    const { projects, log } = agent;
    this.#cluster = new ConnectedCluster(settings, () => projects.firstClient);
    this.#taker = new TurnTaker(
      { ...turns, spreadMs: settings.spreadMs },
      {
        clock: systemRuntime.clock,
        random: systemRuntime.random,
        cluster: this.#cluster,
        log,
        describeRestart: () => ({
          ...this.#latestValues,
          keys: this.running.outdatedKeys,
          runningIndex: agent.reports.appliedIndex,
          dropsCandidate: this.running.runsWithdrawnCandidate,
        }),
        reread: (onDone) => this.#reread(onDone),
        onDecision: (decision) => this.#resolveDecision?.(decision),
      },
    );
  }

  /** Whether a load balancer should send requests to the service. */
  get isReady(): boolean {
    return this.#taker.isReady && this.#hasProcessAndConfigs;
  }

  /** Whether the cluster should count this instance as unavailable. It knows of a drain from the turn. */
  get isUnready(): boolean {
    return !this.#hasProcessAndConfigs || (this.agent.health !== undefined && !this.#taker.canServe);
  }

  /** Whether a supervisor should leave the agent running. Killing it would not help a service that is starting. */
  get isLive(): boolean {
    const { service, health } = this.agent;
    if (service && !service.isRunning) return true;
    return !health?.hasDiedSince(service?.startedAt ?? -Infinity);
  }

  /** The configs for which the service waits to restart, or has restarted without a result so far. */
  get unreadKeys(): readonly string[] {
    return this.#taker.unreadKeys;
  }

  /** Called when new values arrive. No restart follows until they are written, and then it is decided again. */
  onChange(): void {
    this.#cancelReread?.();
  }

  onWritten(write: Write): void {
    const isFirstWrite = this.#lastWrite === undefined;
    this.#lastWrite = write;
    if (isFirstWrite && !this.agent.service) this.#adoptService(write);
    // A waiting reload is decided again, because the new values may need another turn, or none.
    if (this.#resolveDecision) this.#requestRestart();
    this.#reportReadiness();
  }

  /** Records a first start, or one after a failed start, with the values that were written last. */
  onStartWithoutTurn(): void {
    this.#recordStart(this.#latestValues);
  }

  /** Resolves once the reload actions may run, or are to be skipped. */
  waitForDecision(signal: AbortSignal): Promise<RestartDecision> {
    return new Promise((resolve) => {
      const onAbort = (): void => resolve('skip');
      signal.addEventListener('abort', onAbort);
      this.#resolveDecision = (decision) => {
        signal.removeEventListener('abort', onAbort);
        this.#resolveDecision = undefined;
        resolve(decision);
      };
      // A reload left over from the previous agent can get here before the first write. `onWritten` then requests it.
      if (this.#lastWrite) this.#requestRestart();
    });
  }

  /** Called just before the reload actions run. */
  beforeActions(): void {
    // The retry of a failed reload cannot give any values to a service that is held down.
    if (this.agent.service?.isHeldDown) return;
    this.#taker.onRestarting();
    this.#currentRun = { values: this.#latestValues, wasServiceUp: this.agent.isServiceUp() };
    this.#reportReadiness();
  }

  afterActions(hasSucceeded: boolean): void {
    if (!this.#currentRun) return;
    const { values, wasServiceUp } = this.#currentRun;
    this.#currentRun = undefined;
    if (!hasSucceeded) {
      if (!wasServiceUp) this.#taker.giveBackTurn();
      this.#taker.onRestartFailed(values);
      return this.#reportReadiness();
    }
    // A reload gives the service the values that were current when the reload began. A new process has the values of
    // its start, which may have changed while the old one was stopping.
    this.#recordStart(this.settings.restart ? this.#latestValues : values);
  }

  onProbe({ startedAt, error, readyError }: Probe): void {
    const isUnready = readyError !== undefined;
    if (error !== undefined) this.#taker.onProbe(isPortClosed(error) ? 'closed' : 'failed', isUnready);
    // A probe that began before the last start may have reached the old process.
    else if (showsEffectOf(this.#lastStartAt, startedAt)) this.#taker.onProbe(isUnready ? 'unready' : 'good');
    this.#reportReadiness();
  }

  onUnhealthy(): void {
    this.#taker.onFailure({ kind: 'unhealthy' });
  }

  onFailedStart(exitCode: number): void {
    this.#endRunEarly();
    this.#taker.onFailedStart(exitCode);
  }

  /** Called when the service has exited, and the agent exits too. */
  onExit(exitCode: number): void {
    this.#endRunEarly();
    this.#taker.onFailure({ kind: 'exit', exitCode });
    this.stop();
  }

  stop(): void {
    this.#taker.stop();
    this.#reportReadiness();
  }

  /** Resolves once the last result is delivered, or has timed out. Await it before the client sends its goodbye. */
  close(): Promise<void> {
    this.#taker.stop();
    return new Promise((resolve) => {
      setTimeout(resolve, lastResultTimeoutMs);
      this.#taker.whenDelivered(resolve);
    });
  }

  get #hasProcessAndConfigs(): boolean {
    const { service, projects } = this.agent;
    return (service?.isRunning ?? true) && projects.status.missing === undefined;
  }

  #reread(onDone: (error: string | undefined) => void): () => void {
    let isCanceled = false;
    const finish = (error?: string): void => {
      if (!isCanceled) onDone(error);
    };
    this.#cancelReread = () => (isCanceled = true);
    this.agent.projects.reread().then(
      () => finish(),
      (error: Error) => finish(error.message),
    );
    return this.#cancelReread;
  }

  #reportReadiness(): void {
    const { isUnready } = this;
    if (isUnready !== this.#wasUnready) this.agent.projects.firstClient?.reports.sendReport();
    this.#wasUnready = isUnready;
  }

  /** The service can exit before the reload command returns. The exit then counts against that reload's values. */
  #endRunEarly(): void {
    if (this.#currentRun) this.#recordStart(this.#currentRun.values);
    this.#currentRun = undefined;
  }

  get #latestValues(): TurnValues {
    // If everything is written, the files are current up to the received index, which also advances without a write
    // (for example when a rollout finishes). Otherwise the last write's index applies. Index 0 means unknown.
    const [receivedIndex] = this.agent.projects.positions;
    const index = this.running.isFullyWritten ? receivedIndex : this.#lastWrite?.index;
    return { index: index ?? 0, candidates: this.running.latestCandidates };
  }

  #requestRestart(): void {
    const { running } = this;
    // `running` can be wrong: if the latest environment variables became invalid while the old process was stopping,
    // the new process was started with the previous ones.
    const looksCurrent = running.isFullyWritten && running.outdatedKeys.length === 0;
    if (looksCurrent && this.agent.service?.hasOutdatedVariables()) running.markUncertain();
    this.#taker.requestRestart();
  }

  /** Infers from the first write which values a service has, if the agent does not start that service itself. */
  #adoptService({ needsReload }: Write): void {
    // Without earlier files, the service can only start with the ones that were just written.
    if (!this.agent.hadFiles) this.onStartWithoutTurn();
    // The existing files were current, so the service may be serving with the latest values.
    else if (!needsReload) this.#taker.onFound(this.#latestValues);
  }

  #recordStart(values: TurnValues): void {
    this.#lastStartAt = performance.now();
    this.#taker.onStarted(values);
    this.#reportReadiness();
    if (this.agent.health) return;
    // Nothing shows that a new process is not serving yet, so a change in its first seconds needs a turn too.
    if (this.#taker.unreadKeys.length === 0) this.#taker.assumeServing();
    this.#cancelUptimeCheck?.();
    this.#cancelUptimeCheck = systemRuntime.clock.after(healthyUptimeMs, () => this.#taker.onProbe('good'));
  }
}
