// Describes the observations on which the leader judges a rollout. Times are epoch milliseconds on the leader's clock
// (`ConsensusService.now`).
// Holders are the processes that have the change, and controls are those that are compared with them.
import type { ObservedProcess } from '../../judging/process.rules';
import type { AppView } from '../../judging/trial.rules';
import type { CheckResult } from './check-results.rules';
import type { AppProgress, Progress } from './progress.rules';

/**
 * The progress of an app whose agents restart its instances one after another to apply the change. See turns.rules.ts.
 */
export interface StageTurns {
  /** The instances that are restarting with the change. */
  readonly restarting: readonly string[];
  /**
   * Set if one instance blocks further restarts. `cause` says why, as a phrase that follows its name in a message.
   * `isFailure` means that it reported a failure with the change.
   */
  readonly stop?: { readonly instance: string; readonly cause: string; readonly isFailure: boolean } | undefined;
  /** Set if unavailable instances fill the limit, so that no instance gets a turn. */
  readonly isBlocked?: boolean | undefined;
  /** When an instance last finished its restart with the change. */
  readonly lastFinishedAt?: number | undefined;
}

export interface Evidence {
  readonly now: number;
  /** The holders, the controls, and the processes that started during the rollout. */
  readonly processes: readonly ObservedProcess[];
  /** A sentence that says why reports may be missing, such as an unreachable node. Null if they are complete. */
  readonly gap: string | null;
  /** When the current leader took over, unless it has led since the start of the rollout. */
  readonly leaderChangedAt?: number | undefined;
  /** The restarts of each app that restarts in turns, by the app's name. */
  readonly turns?: ReadonlyMap<string, StageTurns>;
  /** The apps that change health has recently seen recover from failed work. See ended-failures.rules.ts. */
  readonly recoveredApps?: ReadonlySet<string>;
  /** The results of each Prometheus check in this stage, oldest first. */
  readonly checkResults: ReadonlyMap<string, readonly CheckResult[]>;
}

/** One app of a rollout at one point in time. */
export interface RolloutAppView extends AppView {
  /**
   * The rollout's state in the log (see progress.rules.ts). The inherited field `trial` is the same object, under the
   * narrower type that the rules in ../../judging need (see trial.rules.ts there).
   */
  readonly rollout: Progress;
  /** This app's entry in `rollout.apps`. */
  readonly app: AppProgress;
  readonly turns?: StageTurns | undefined;
  /** Whether it is one of the `recoveredApps`. */
  readonly hasRecovered?: boolean | undefined;
}
