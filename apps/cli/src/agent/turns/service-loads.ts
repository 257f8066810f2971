// Tracks which values the agent's service runs, and describes them for the agent's reports. The cluster attributes the
// service's work to these values, whether or not the agent takes turns.
//
// A load is a start, restart or reload. `RunningValues` (running-values.ts) compares the loaded configs with the latest
// ones. This class feeds it, and adds the log indexes and the times. It does no I/O, so a simulator can drive it.
import type { ServiceReport } from '../../../../../libs/client/src/connect';
import type { DeliveredConfigs, RunningValues } from './running-values';
import { type TurnValues, unknownValues } from './turn-messages';

/** The values of each project that the agent watches. Those of a missing project are unknown. */
type ValuesByProject = readonly TurnValues[];

export interface LoadDependencies {
  readonly now: () => number;
  /** Returns the values that the agent has received, which it may not have written yet. */
  readonly getReceivedValues: () => ValuesByProject;
  /** Called when the service has been loaded or ordered to end, which the cluster should learn immediately. */
  readonly onLoadOrStop: () => void;
  /** Called when the description of the running values has changed without a load. */
  readonly onValuesChange: () => void;
}

export interface LoadOptions {
  /** Whether the agent starts the service as its child process. */
  readonly hasChild: boolean;
  /** Whether it applies a change by restarting that child. */
  readonly restartsChild: boolean;
  /** Whether it has `--signal` or `--reload`. */
  readonly hasReloads?: boolean;
  /** Whether files from an earlier run exist, without which the service cannot have been serving. */
  readonly hadFiles: boolean;
}

/** The state after a write of the files. */
export interface WrittenValues {
  readonly configs: DeliveredConfigs;
  /** The configs that have changed since the write began, or that it failed to write. */
  readonly unwrittenKeys: ReadonlySet<string>;
  readonly hasChangedFiles: boolean;
  /** Whether the write has changed files that may have held a candidate. */
  readonly hasReplacedCandidate: boolean;
  /** Whether a reload is scheduled or running, for this write or an earlier one. */
  readonly needsReload: boolean;
  /** Whether a change is held back, for example because it failed validation. */
  readonly hasRejectedChange: boolean;
}

interface Load {
  readonly at: number;
  values: ValuesByProject;
  isStopped: boolean;
}

/** A run of the reload actions. */
interface ReloadRun {
  readonly values: ValuesByProject;
  readonly keys: readonly string[];
  /** Whether the service may have had a candidate before this run, and so may still have it if the run fails. */
  readonly mayReplaceCandidate: boolean;
}

export class ServiceLoads {
  #load: Load | undefined;
  #lastStopAt: number | undefined;
  #lastWrite: WrittenValues | undefined;
  #currentRun: ReloadRun | undefined;

  constructor(
    readonly running: RunningValues,
    private readonly options: LoadOptions,
    private readonly deps: LoadDependencies,
  ) {}

  /** Returns the field `service` for the reports to the project at this position, or undefined before the first load. */
  describe(project = 0): ServiceReport | undefined {
    if (!this.#load) return undefined;
    // The received index also advances without a write, for example when a rollout finishes.
    this.#load.values = this.#findRunningValues(this.#load);
    const now = this.deps.now();
    return {
      ...(this.#load.values[project] ?? unknownValues),
      serviceUptimeMs: Math.floor(now - this.#load.at),
      ...(this.#lastStopAt !== undefined && { stopAgeMs: Math.floor(now - this.#lastStopAt) }),
    };
  }

  onWritten(write: WrittenValues): void {
    const isFirstWrite = this.#lastWrite === undefined;
    const hasNewValues = this.running.recordWrite(write.configs, write.unwrittenKeys);
    this.#lastWrite = write;
    if (!write.needsReload) this.onUpToDate();
    // Files changed although no value did, so the write repaired an edited file. The service may have read the edit.
    else if (write.hasChangedFiles && !hasNewValues) this.running.markUncertain();
    if (isFirstWrite && !this.options.hasChild) this.#adoptService(write);
    this.#refresh();
  }

  /** Records that a new process of the service starts, with the values that were written last. */
  onStarted(): void {
    this.running.recordLoad();
    // `--signal` and `--reload` may be for another process, which still has the old files.
    const followsFailedStart = this.#load !== undefined && !this.#currentRun;
    const mayNeedReload = !this.#load || (followsFailedStart && this.options.hasReloads);
    if (mayNeedReload && this.#lastWrite?.needsReload) this.running.markUncertain();
    this.#recordLoad(this.#writtenValues);
  }

  /** Records that the agent has ordered the service to end, or has itself been told to. */
  onStopOrdered(): void {
    if (!this.#load || this.#load.isStopped) return;
    this.#load.isStopped = true;
    this.#lastStopAt = this.deps.now();
    this.deps.onLoadOrStop();
  }

  /** Called just before the reload actions run. */
  beforeActions(): void {
    const { outdatedKeys, mayRunCandidate } = this.running;
    this.#currentRun = { values: this.#writtenValues, keys: outdatedKeys, mayReplaceCandidate: mayRunCandidate };
    this.running.recordLoad();
  }

  afterActions(hasSucceeded: boolean): void {
    if (!this.#currentRun) return;
    const { values, keys, mayReplaceCandidate } = this.#currentRun;
    this.#currentRun = undefined;
    if (!hasSucceeded) {
      this.running.markUncertain(keys);
      if (mayReplaceCandidate) this.running.markCandidateUncertain();
    }
    // The child has either just started, or already had the latest values.
    else if (this.options.restartsChild) this.running.recordLoad();
    // A reload gives the service the values that were current when the reload began.
    else if (this.#load && !this.#load.isStopped) this.#recordLoad(values);
    this.#refresh();
  }

  /** Call this when no reload is left to do. */
  onUpToDate(): void {
    // If a value still differs from the loaded one, the difference needs no reload, so the value counts as loaded. The
    // exception is a value that arrived together with a rejected change.
    if (!this.#lastWrite?.hasRejectedChange) this.running.recordLoad();
    this.#refresh();
  }

  /** A closed port may mean that an external supervisor is restarting the service, which then reads the new files. */
  onPortClosed(): void {
    if (this.options.hasChild) return;
    this.running.markUncertain(this.running.untriedKeys);
    this.#refresh();
  }

  /** No log index describes the files while a write is unfinished or a change is held back. */
  get #hasWrittenAll(): boolean {
    return this.running.isFullyWritten && this.#lastWrite?.hasRejectedChange === false;
  }

  get #writtenValues(): ValuesByProject {
    return this.#hasWrittenAll ? this.deps.getReceivedValues() : [];
  }

  #findRunningValues({ values, isStopped }: Load): ValuesByProject {
    // During a run of the actions, `running` already has the values that the service is about to get.
    if (isStopped || this.#currentRun) return values;
    if (this.running.isUncertain) return [];
    const isCurrent = this.#hasWrittenAll && this.running.outdatedKeys.length === 0;
    return isCurrent ? this.deps.getReceivedValues() : values;
  }

  #refresh(): void {
    if (!this.#load) return;
    const previous = this.#load.values;
    this.#load.values = this.#findRunningValues(this.#load);
    if (JSON.stringify(previous) !== JSON.stringify(this.#load.values)) this.deps.onValuesChange();
  }

  #recordLoad(values: ValuesByProject): void {
    this.#load = { at: this.deps.now(), values, isStopped: false };
    this.deps.onLoadOrStop();
  }

  /** Infers from the first write which values a service has, if the agent does not start that service itself. */
  #adoptService({ needsReload, hasReplacedCandidate }: WrittenValues): void {
    // Without earlier files, the service can only start with the ones that were just written.
    if (!this.options.hadFiles) return this.onStarted();
    // The service may still run with a candidate from the old files.
    if (needsReload && hasReplacedCandidate) this.running.markCandidateUncertain();
    this.#recordLoad(needsReload ? [] : this.#writtenValues);
  }
}
