// The state of a rollout in the log. Times are in milliseconds since the epoch.
import { checksOf, ignoreOf, stagesOf } from '../../../content/write-gate/stages.rules';
import type { Check, IgnorableSignal, Stage } from '../../../content/write-gate/stages.rules';
import type { Rollout } from '../../../content/write-gate/tables/rollout.entity';
import type { VersionChain } from '../../../storage/consensus/command';
import type { AppFacts, BySignal, Trial } from '../../judging/trial.rules';

/** Older nodes know nothing of controls, groups and signals. */
export const comparingRollouts = { since: 5 } as const satisfies VersionChain;

/** An instance that holds the candidates, whatever its rank. */
export interface PickedInstance {
  readonly instance: string;
  readonly pickedAt: number;
  /** When it first crashed or went silent. */
  readonly lostAt?: number | undefined;
  readonly isReplaced?: true | undefined;
  /** Set if the loss may have been an ordinary stop by SIGTERM. */
  readonly mayBeSigterm?: true | undefined;
  /** When it shut down cleanly. It stays picked for a while, because it may return under the same name. */
  readonly leftAt?: number | undefined;
  readonly hasRejected?: true | undefined;
}

export type ExpectedSignal = 'responses' | 'stalls';

/** Release 0.4.0 wrote none of the optional fields except `raisedInStage`. */
export interface AppProgress extends AppFacts {
  /**
   * Instances whose rank (a hash of their name) is at most this are holders. Null while the app waits for the last
   * stage.
   */
  readonly cut: number | null;
  /** Holders above this rank report only rejections, unless they are picked. Null if all holders report. */
  readonly reportCut: number | null;
  /** Instances from this rank up are controls, unless they hold the candidates. */
  readonly controlCut?: number;
  readonly picked: readonly PickedInstance[];
  /** The number of instances that could not take part at the start of the stage. */
  readonly bystanders?: number;
  /** The last stage in which an older instance was picked because no holder was left. */
  readonly raisedInStage?: number | undefined;
  /** The holders that need a restart to use the change. Undefined if there are none. */
  readonly pendingHolders?: readonly string[] | undefined;
  /** The holders that were pending, and have not come back from their restart. Undefined if there are none. */
  readonly restartingHolders?: readonly string[] | undefined;
  /** Whether holders that use the change have done enough successful work. Releases before 0.8.0 did not record it. */
  readonly hasWorked?: boolean;
  /** The holders that were not healthy when the last stage passed. */
  readonly unhealthy?: readonly string[];
  /** The signals for which the holders have reported enough data. */
  readonly measured?: readonly ExpectedSignal[];
  /** Whether the latest report of any holder has counts. Undefined until one has reported. */
  readonly sendsCounts?: boolean | undefined;
  /** Set if a holder's agent has a `--metrics` page without a usable request metric. */
  readonly hasUnusableMetrics?: true | undefined;
  /** The signals of a consumer's outcomes, in the order in which users see them numbered. */
  readonly hiddenOutcomes?: readonly string[] | undefined;
  readonly failingSince?: BySignal<number>;
  /** The group to which each time in `failingSince` belongs. Empty for the whole app. */
  readonly failingGroups?: BySignal<string>;
  readonly hasStoppedWorking?: true | undefined;
  readonly lacksBaseline?: true | undefined;
  readonly wasFailingBefore?: true | undefined;
}

/** An active rollout, parsed for the rules. */
export interface Progress extends Trial {
  readonly rolloutId: string;
  readonly stage: number;
  readonly percent: number;
  readonly stageEndsAt: number;
  readonly isPaused: boolean;
  readonly stateChangedAt: number;
  readonly checks: readonly Check[];
  readonly ignore: readonly IgnorableSignal[];
  /** Whether each stage needs successful work with the change. */
  readonly requireWork?: boolean;
  readonly apps: readonly AppProgress[];
}

export const appsOf = ({ apps }: Pick<Rollout, 'apps'>): readonly AppProgress[] => JSON.parse(apps) as AppProgress[];

export const stageOf = (rollout: Pick<Rollout, 'stages' | 'stage'>): Stage =>
  stagesOf(rollout)?.[rollout.stage - 1] ?? { percent: 100, seconds: 0 };

export const isLastStage = (rollout: Pick<Rollout, 'stages' | 'stage'>): boolean => stageOf(rollout).percent === 100;

export const stageEndOf = (rollout: Rollout): number =>
  Date.parse(rollout.stageStartedAt) + stageOf(rollout).seconds * 1_000;

export const progressOf = (rollout: Rollout): Progress => ({
  rolloutId: rollout.requestId,
  startedAt: Date.parse(rollout.startedAt),
  stage: rollout.stage,
  percent: stageOf(rollout).percent,
  stageMs: stageOf(rollout).seconds * 1_000,
  stageEndsAt: stageEndOf(rollout),
  isPaused: rollout.state === 'paused',
  stateChangedAt: Date.parse(rollout.stateChangedAt),
  checks: checksOf(rollout),
  ignore: ignoreOf(rollout),
  requireWork: rollout.requireWork ?? false,
  apps: appsOf(rollout),
});
