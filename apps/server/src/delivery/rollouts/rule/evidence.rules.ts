// The inputs of a rollout's verdict, besides its stored progress. Times are in milliseconds.
import type { ObservedProcess } from '../../judging/process.rules';
import type { AppView } from '../../judging/trial.rules';
import type { CheckResult } from './check-results.rules';
import type { AppProgress, Progress } from './progress.rules';

/** The restart turns of one app, as far as they concern the rollout. */
export interface StageTurns {
  /** The instances that are restarting with the candidates. */
  readonly restarting: readonly string[];
  /** `isFailure` is true if the instance has reported that it failed with the candidates. */
  readonly stop?: { readonly instance: string; readonly cause: string; readonly isFailure: boolean } | undefined;
  readonly lastFinishedAt?: number | undefined;
}

export interface Evidence {
  readonly now: number;
  /** The holders, the controls, and the processes that started during the rollout. */
  readonly processes: readonly ObservedProcess[];
  /** Why reports may be missing, or null if they are complete. */
  readonly gap: string | null;
  /** When the current leader took over, unless it has led since the start of the rollout. */
  readonly leaderChangedAt?: number | undefined;
  /** By app. */
  readonly turns?: ReadonlyMap<string, StageTurns>;
  /** The results of each check in this stage, oldest first. */
  readonly checkResults: ReadonlyMap<string, readonly CheckResult[]>;
}

/** One app of a rollout at one point in time. */
export interface RolloutAppView extends AppView {
  /** The same object as `trial`, with the fields that only a rollout has. */
  readonly rollout: Progress;
  readonly app: AppProgress;
  readonly turns?: StageTurns | undefined;
}
