// Decides what the agent reports to the cluster: that the values are applied, or why they are not. It reports only
// values that the service really has: written, reloaded and healthy, where that applies. agent.ts defines the terms.
import type { AgentLog } from './agent-log';
import type { HealthCheck } from './health-check';
import type { Service } from './service';
import { hasErrorStatus, type Probe } from './service-probe';
import type { LogPositions, WatchedProjects } from './watched-projects';

/** Values that are written to the files but not yet reported as applied. */
interface UnreportedWrite {
  readonly positions: LogPositions;
  /** When the write read the values. */
  readonly startedAt: number;
  /** The sequence number of the reload that it waits for. */
  readonly reload: number;
  /** When that reload was done. With `--health` or `--ready`, the write then waits for a good probe. */
  reloadedAt?: number;
}

interface Parts {
  readonly projects: WatchedProjects;
  readonly service: Service | undefined;
  readonly health: HealthCheck | undefined;
  readonly log: AgentLog;
  isReloadDone(sequence: number): boolean;
  hasTriedCandidates(): boolean;
}

export class AppliedReports {
  #unreportedWrites: readonly UnreportedWrite[] = [];
  /** The positions that were last reported as applied. */
  #appliedPositions: LogPositions | undefined;
  #hasReportedFailure = false;
  /** Why the last write held back a change, if it did. */
  #rejection: string | undefined;

  constructor(private readonly parts: Parts) {}

  get hasRejection(): boolean {
    return this.#rejection !== undefined;
  }

  /** The applied log index of the first project, which gives the turns. */
  get appliedIndex(): number | undefined {
    return this.#appliedPositions?.[0];
  }

  setRejection(rejection: string | undefined): void {
    this.#rejection = rejection;
    this.#reportRejection();
  }

  addWrite(write: UnreportedWrite): void {
    this.#unreportedWrites = [...this.#unreportedWrites, write];
    this.update();
  }

  /** Reports the newest write that the service has. Call it after each start and reload. */
  update(): void {
    const { projects, service, health } = this.parts;
    // The report would also mark the candidates as healthy, although the service has not started with them.
    if (service && !service.isStarted && projects.candidatesInUse.length > 0) return;
    const writes = this.#unreportedWrites;
    for (const write of writes) if (this.parts.isReloadDone(write.reload)) write.reloadedAt ??= performance.now();
    const position = writes.findLastIndex(
      ({ reloadedAt }) => reloadedAt !== undefined && (health?.wasGoodAfter(reloadedAt) ?? true),
    );
    const applied = writes[position];
    if (!applied) return;
    this.#unreportedWrites = writes.slice(position + 1);
    projects.failures.markApplied(applied.startedAt);
    this.#confirm(applied.positions);
  }

  onProbe(probe: Probe): void {
    this.update();
    const failure = this.parts.health?.describeFailure(probe);
    if (failure === undefined) {
      // Confirming the same positions again withdraws the failure.
      if (this.#hasReportedFailure && this.#appliedPositions) this.#confirm(this.#appliedPositions);
      return;
    }
    // The report also keeps a service that was never healthy out of rollouts.
    const isWaiting =
      !this.#appliedPositions || this.#unreportedWrites.some(({ reloadedAt }) => reloadedAt !== undefined);
    if (this.hasRejection || (!isWaiting && !this.parts.hasTriedCandidates())) return;
    this.#reportFailure(failure);
    // No service responds while it starts or stops. `--health-timeout` warns if that lasts.
    const isBetweenRuns = this.parts.health?.isStarting === true || this.parts.service?.isRunning === false;
    if (hasErrorStatus(probe) || !isBetweenRuns) this.#warn(failure);
  }

  onFailedStart(exitCode: number): void {
    if (this.hasRejection) return;
    const failure = `the service exits with code ${exitCode} while it starts`;
    this.#reportFailure(failure);
    this.#warn(failure);
  }

  /** The next good probe withdraws the failure. */
  #reportFailure(failure: string): void {
    this.#hasReportedFailure = true;
    this.parts.projects.reportFailure(failure);
  }

  #confirm(positions: LogPositions): void {
    this.#appliedPositions = positions;
    this.#hasReportedFailure = false;
    this.parts.projects.reportApplied(positions);
    if (!this.hasRejection) this.parts.log.warnIfNew('applied', []);
    this.#reportRejection();
  }

  #reportRejection(): void {
    if (this.#rejection === undefined) return;
    this.parts.projects.reportFailure(this.#rejection);
    this.#warn(this.#rejection);
  }

  #warn(failure: string): void {
    this.parts.log.warnIfNew('applied', [`The latest changes are not applied: ${failure}`]);
  }
}
