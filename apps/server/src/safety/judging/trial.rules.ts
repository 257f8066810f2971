// The inputs and the result that all rules of this folder share. Durations are in milliseconds, and points in time are
// on the cluster's clock (`consensus.now`, milliseconds since the epoch).
//
// A trial is the time in which the effects of a change on running processes are judged: a rollout, or the ten minutes
// after a publication. It compares the holders, which are the processes that have the change, with the controls, which
// do not. A signal is one measure of their work, such as failed responses or latency. It counts events, such as
// responses. The leader evaluates the rules repeatedly, as the processes report their work.
import type { ObservedProcess } from './process.rules';

export interface Trial {
  readonly startedAt: number;
  /** How long the holders must work with the change in each stage. The trial of a published change has one stage. */
  readonly stageMs: number;
  /** The kinds of signals whose failures do not count, such as `latency`. See `SignalKind` in signals.rules.ts. */
  readonly ignore: readonly string[];
  /**
   * Set if the change is already published. There are then no controls to rule out another cause of a failure, and
   * failures.rules.ts blames the change as quickly as if they had.
   */
  readonly isPublished?: true;
}

export type BySignal<Value> = Readonly<Partial<Record<string, Value>>>;

/** How an app worked before the trial. */
export interface AppBaseline {
  /** The share of events that failed or, for latency, the mean time in milliseconds. */
  readonly earlierShares?: BySignal<number>;
  /** The good events per second of one process. */
  readonly earlierRates?: BySignal<number>;
}

/** The facts about an app that the caller stores from one evaluation to the next. */
export interface AppFacts extends AppBaseline {
  readonly app: string;
  /** The number of instances that could take part at the start of the stage. */
  readonly size?: number;
  /** The crashes per hour of process time in the ten minutes before the trial, of processes under ten minutes old. */
  readonly earlierLossRate?: number;
  /** Whether its processes kept ending before the trial, as those of a cron job or a crash loop do. */
  readonly isShortLived?: boolean;
  /** Whether a holder has reported that it read the change. */
  readonly isRead?: boolean;
  /** The one instance whose failures are not blamed on the change. See outlier.rules.ts. */
  readonly outlier?: string | undefined;
}

/** One app of a trial at one point in time. */
export interface AppView {
  readonly trial: Trial;
  readonly app: AppFacts;
  readonly processes: readonly ObservedProcess[];
  readonly now: number;
}

/** Evidence against the change. Unless it is conclusive, it is only a reason to wait. */
export interface Finding {
  readonly isConclusive: boolean;
  readonly text: string;
  readonly advice?: string | undefined;
  /** When it becomes conclusive, unless the holders recover. Undefined if that is not known. */
  readonly conclusiveAt?: number | undefined;
}

/** The waits and other periods in this folder's rules are chosen for a stage of this length. */
const fullStageMs = 600_000;
/** At this scale, a period of a minute still covers one report interval of 5 s. */
const minScale = 1 / 12;

/**
 * Shortens a period in proportion to a stage of under ten minutes. For example, 60 s become 30 s in a stage of five.
 */
export function scaleToStage(ms: number, { stageMs }: Pick<Trial, 'stageMs'>): number {
  const scale = Math.min(1, Math.max(minScale, stageMs / fullStageMs));
  return Math.round(ms * scale);
}
