// The state of a rollout, as it is stored in the cluster's log. Times are in milliseconds since the epoch.
//
// A rollout gives a change to a growing share of each app's instances, stage by stage. Holders are the instances that
// have the change, and controls are those that are compared with them. An instance is a holder if it is picked, which
// means listed by name, or if its rank (a hash of its name) is at most a threshold called the cut. See cuts.rules.ts.
// A signal is one measure of the instances' work, such as failed responses. A group is the instances that share a
// label, such as a zone. ../../judging/trial.rules.ts has the inherited fields, which change health uses too.
import {
  type Check,
  checksOf,
  type IgnorableSignal,
  ignoredSignalsOf,
  type Stage,
  stagesOf,
} from '../../../content/write-gate/stages.rules';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import type { AppFacts, BySignal, Trial } from '../../judging/trial.rules';

/** An instance that is a holder, whatever its rank. */
export interface PickedInstance {
  readonly instance: string;
  readonly pickedAt: number;
  /** When it was first lost, which means that it crashed or stopped reporting. */
  readonly lostAt?: number | undefined;
  /** Set if a new process has replaced the lost one. */
  readonly isReplaced?: true | undefined;
  /** Set if the loss may have been an ordinary stop by SIGTERM. */
  readonly mayBeSigterm?: true | undefined;
  /** When it shut down cleanly. It stays picked for a while, because it may return under the same name. */
  readonly leftAt?: number | undefined;
  /** Set if it could not apply the change. */
  readonly hasRejected?: true | undefined;
}

/** The signals that every app should report. A finished rollout has a caveat if it has too little data for one. */
export type ExpectedSignal = 'responses' | 'stalls';

/** The state of one app. Release 0.4.0 wrote none of the optional fields except `raisedInStage`. */
export interface AppProgress extends AppFacts {
  /**
   * Instances up to this rank are holders. Null until the app joins the rollout by getting holders. An app with one
   * instance normally joins only in the last stage.
   */
  readonly cut: number | null;
  /**
   * Holders above this rank report only that they could not apply the change, unless they are picked. Null if all
   * holders report their health.
   */
  readonly reportCut: number | null;
  /** Instances from this rank up are controls, unless they are holders. */
  readonly controlCut?: number;
  readonly picked: readonly PickedInstance[];
  /** The number of instances that could not take part at the start of the stage, such as those with an old SDK. */
  readonly bystanders?: number;
  /**
   * The last stage in which a long-running instance was picked because no holder was left. That is allowed once in a
   * stage. See successors.rules.ts.
   */
  readonly raisedInStage?: number | undefined;
  /** The holders that need a restart to use the change. Undefined if there are none. */
  readonly pendingHolders?: readonly string[] | undefined;
  /** The holders that stopped while they were pending, and are not healthy again. Undefined if there are none. */
  readonly restartingHolders?: readonly string[] | undefined;
  /** Set once a holder that restarts in turns has been seen. */
  readonly takesTurns?: true | undefined;
  /** Set once a process with the Java SDK has been seen. Spring can keep a field that a halted change had added. */
  readonly isJvm?: true | undefined;
  /** Whether holders that use the change have done enough successful work. Releases before 0.8.0 did not record it. */
  readonly hasWorked?: boolean;
  /**
   * The start of a rollout sets 'if-counted', unless its change request waives work or is a recovery. That becomes
   * 'required' with the first report that counts requests or jobs, even if the count is zero.
   */
  readonly work?: 'if-counted' | 'required' | undefined;
  /** The holders that were not healthy when the last stage passed. */
  readonly unhealthy?: readonly string[];
  /** The signals for which the holders have reported enough data. */
  readonly measured?: readonly ExpectedSignal[];
  /** Whether the latest report of any holder has counts. Undefined until one has reported. */
  readonly sendsCounts?: boolean | undefined;
  /** Set if a holder's agent has a `--metrics` page without a usable request metric. */
  readonly hasUnusableMetrics?: true | undefined;
  /**
   * The signals of a consumer's jobs, whose names the owner of a shared config must not see. Users see their positions
   * in this list instead. See hidden-outcomes.rules.ts.
   */
  readonly hiddenOutcomes?: readonly string[] | undefined;
  /** When the holders began to fail in each signal that is failing now. A new leader continues from these times. */
  readonly failingSince?: BySignal<number>;
  /** The group to which each time in `failingSince` belongs, or `wholeApp` (the empty string). */
  readonly failingGroups?: BySignal<string>;
  /** Set at the finish if the holders had stopped getting requests or jobs. */
  readonly hasStoppedWorking?: true | undefined;
  /** Set at the finish if too few requests preceded the change to judge refusals and latency. */
  readonly lacksBaseline?: true | undefined;
  /** Set at the finish if at least half of some work already failed before the change. */
  readonly wasFailingBefore?: true | undefined;
}

/** An active rollout, parsed for the rules. */
export interface Progress extends Trial {
  readonly rolloutId: string;
  /** The first stage is 1. */
  readonly stage: number;
  /** The share of instances that have the change in this stage. */
  readonly percent: number;
  readonly stageEndsAt: number;
  readonly isPaused: boolean;
  /** When the rollout last changed its state, as by a pause or a halt. */
  readonly stateChangedAt: number;
  /** The Prometheus checks that must pass. */
  readonly checks: readonly Check[];
  /** The signals whose failures do not halt the rollout. */
  readonly ignore: readonly IgnorableSignal[];
  /** Whether the change request or the safeguards require work. An app can too: see `isWorkRequired`. */
  readonly requireWork?: boolean;
  readonly apps: readonly AppProgress[];
}

/** A row never changes, and each pass of the conductor reads its apps several times. */
const parsedApps = new WeakMap<Pick<Rollout, 'apps'>, readonly AppProgress[]>();

export function appsOf(rollout: Pick<Rollout, 'apps'>): readonly AppProgress[] {
  const apps = parsedApps.get(rollout) ?? (JSON.parse(rollout.apps) as AppProgress[]);
  parsedApps.set(rollout, apps);
  return apps;
}

/** A change that is published without stages counts as one stage of no length. */
export const stageOf = (rollout: Pick<Rollout, 'stages' | 'stage'>): Stage =>
  stagesOf(rollout)?.[rollout.stage - 1] ?? { percent: 100, seconds: 0 };

/** Returns whether each stage needs successful work: by request, or because an app counts its work. */
export const isWorkRequired = ({ requireWork }: Pick<Rollout, 'requireWork'>, apps: readonly AppProgress[]): boolean =>
  requireWork === true || apps.some(({ work }) => work === 'required');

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
  ignore: ignoredSignalsOf(rollout),
  requireWork: rollout.requireWork ?? false,
  apps: appsOf(rollout),
});
