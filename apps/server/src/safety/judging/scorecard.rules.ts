// A scorecard tracks one signal, such as failed responses, in one app or in a group of its instances, such as a zone.
// The leader keeps it in memory, and updates it in steps, one for each report interval. Holders are the processes that
// have the change, and controls are those that are compared with them. A holder is pending if it read a changed config
// only at startup, and so needs a restart to use the whole change. Points in time are in milliseconds since the epoch.
//
// The holders and the controls each have a balance: their total counts, and a debt in seconds of lost work (see
// debt.rules.ts). Each step gives them a rating, which compares their good work with what the signal requires, given
// the baseline from before the change (see signals.rules.ts). A shortfall adds to the debt, and a surplus or idle time
// repays it. For example, a total outage adds 5 in each step of 5 s:
// - after one step, the debt is 5 (`suspiciousDebt`), and the change cannot be called harmless;
// - after four, it is 20 (`failingDebt`), and failures.rules.ts starts the wait after which it blames the change.
import { addCounts, type Count, noCount } from '../instances/counters.rules';
import { outageShare } from './baseline.rules';
import {
  type Balance,
  debtPerSecondOf,
  emptyBalance,
  failingDebt,
  maxDebt,
  type Rating,
  type Sample,
  scoreSamples,
  stepBalance,
  suspiciousDebt,
} from './debt.rules';
import { nothingRequired } from './signals.rules';
import type { AppBaseline } from './trial.rules';

export interface Scorecard {
  readonly app: string;
  /** The label of the group, or `wholeApp`. See groups.rules.ts. */
  readonly group: string;
  readonly signal: string;
  readonly holders: Balance;
  readonly controls: Balance;
  /** The part of the holders' debt that is due to processes that were warming up. */
  readonly warmUpDebt: number;
  /** The holders' counts from before they took the change. */
  readonly before: Count;
  /** How long the holders have worked without debt since the last step that had `isWidened`. */
  readonly cleanSeconds: number;
  /** The part of `cleanSeconds` with work by a holder that is not pending, and so uses the whole change. */
  readonly wholeChangeSeconds: number;
  /** How long the holders have had no work. */
  readonly idleSeconds: number;
  /** How long this leader has had complete reports for the scorecard. */
  readonly watchedSeconds: number;
  readonly episode: Episode | undefined;
}

/** A scorecard whose holders have enough debt to be a reason to wait. */
export type SuspiciousScorecard = Scorecard & { readonly episode: Episode };

/** A period in which the holders have a debt. */
export interface Episode {
  /**
   * An `early` onset, soon after the holders got the change, points to the change as the cause, and so shortens the
   * wait. `inherited` means that the episode began under an earlier leader.
   */
  readonly onset: 'early' | 'later' | 'inherited';
  /** The counts during the episode, with the change (holders) and without it (controls). */
  readonly with: Count;
  readonly without: Count;
  /** For how long nearly all work has now failed without a break. Earlier good work does not dilute this. */
  readonly outageSeconds: number;
  readonly peakControlDebt: number;
  readonly peakDebt: number;
  /** Whether the last step missed its requirement and left the debt at its peak. Only such a step is conclusive. */
  readonly isWorsening: boolean;
  /** When the debt reached `failingDebt`. Undefined before that, and after a recovery. */
  readonly failingSince: number | undefined;
  /** The worst holder. The field keeps this name because scorecards are sent between nodes. */
  readonly suspect: WorstHolder | undefined;
}

/** The other holders (`peers`) get a separate debt, which shows whether the worst one fails alone. */
export interface WorstHolder {
  readonly instance: string;
  readonly since: number;
  readonly peers: Balance;
}

export interface ScorecardStep {
  readonly now: number;
  /** The length of the step. */
  readonly seconds: number;
  /** Whether a new stage has just added holders or, outside a rollout, another change has just been published. */
  readonly isWidened: boolean;
  /** Whether an earlier leader watched the beginning of this stage. */
  readonly hasMissedStart: boolean;
  /** False if the change cannot have had an effect: no holder has read it, and none is pending. */
  readonly mayUseChange: boolean;
  readonly baseline: AppBaseline;
  readonly holders: readonly Sample[];
  readonly controls: readonly Sample[];
}

type ScorecardName = Pick<Scorecard, 'app' | 'group' | 'signal'>;

const newEpisode = (onset: Episode['onset']): Episode => ({
  onset,
  with: noCount,
  without: noCount,
  outageSeconds: 0,
  peakControlDebt: 0,
  peakDebt: 0,
  isWorsening: false,
  failingSince: undefined,
  suspect: undefined,
});

export const openScorecard = ({ app, group, signal }: ScorecardName): Scorecard => ({
  app,
  group,
  signal,
  holders: emptyBalance,
  controls: emptyBalance,
  warmUpDebt: 0,
  before: noCount,
  cleanSeconds: 0,
  wholeChangeSeconds: 0,
  idleSeconds: 0,
  watchedSeconds: 0,
  episode: undefined,
});

/**
 * Opens the scorecard of holders that were failing under an earlier leader. Their debt is unknown, so it assumes the
 * worst.
 */
export const inheritScorecard = (name: ScorecardName, failingSince: number | undefined): Scorecard => ({
  ...openScorecard(name),
  holders: { ...emptyBalance, debt: maxDebt },
  episode: { ...newEpisode('inherited'), failingSince },
});

/** Returns the scorecard after one more report interval. */
export function stepScorecard(scorecard: Scorecard, step: ScorecardStep): Scorecard {
  const { app, group, signal } = scorecard;
  const holderRating = rateHolders(signal, step);
  const controlRating = scoreSamples(signal, step.controls.filter(isWarm), step.baseline);
  const { holders, warmUpDebt } = stepHolders(scorecard, holderRating, step);
  const controls = stepBalance(scorecard.controls, controlRating, step.seconds);
  // Time is clean only if the holders had events, and the signal required something of them (`scale` is not zero).
  const hasWorkedWithoutDebt = holders.debt === 0 && holderRating.scale > 0 && holderRating.work.all > 0;
  const newCleanSeconds = hasWorkedWithoutDebt ? step.seconds : 0;
  // Clean time restarts after a widening, so that a failure of the new holders has an early onset.
  const earlier = step.isWidened ? { cleanSeconds: 0, wholeChangeSeconds: 0 } : scorecard;
  const next: Scorecard = {
    app,
    group,
    signal,
    holders,
    controls,
    warmUpDebt,
    // A step without reports from the holders has no earlier counts, so the known ones are kept.
    before: holderRating.before.all > 0 ? holderRating.before : scorecard.before,
    cleanSeconds: earlier.cleanSeconds + newCleanSeconds,
    wholeChangeSeconds: earlier.wholeChangeSeconds + (hasWorkWithWholeChange(signal, step) ? newCleanSeconds : 0),
    idleSeconds: holderRating.work.all > 0 ? 0 : scorecard.idleSeconds + step.seconds,
    watchedSeconds: scorecard.watchedSeconds + step.seconds,
    episode: undefined,
  };
  // An episode ends when its debt is repaid.
  if (holders.debt === 0) return next;

  const episode = continueEpisode(scorecard, onsetOf(next, step));
  return { ...next, episode: stepEpisode(episode, next, { holderRating, controlRating }, step) };
}

/** The debt of everyday errors and of cold starts must not make a failure right after a restart or a new stage look late. */
function continueEpisode({ episode }: Scorecard, onset: Episode['onset']): Episode {
  const isOlderNoise = episode?.onset === 'later' && onset === 'early' && episode.failingSince === undefined;
  return episode && !isOlderNoise ? episode : newEpisode(onset);
}

const isWarm = ({ isWarmingUp }: Sample): boolean => !isWarmingUp;

/** `scale` is zero if the signal required nothing, as when the holders were idle. */
const hasMetRequirement = ({ scale, shortfall }: Rating): boolean => scale > 0 && shortfall <= 0;

/** Cold starts alone never reach `failingDebt`, but an outage that outlasts the warm-up does so in one more step. */
const maxWarmUpDebt = failingDebt - suspiciousDebt;

/**
 * Failures during a warm-up add a limited debt, which the first good step cancels. The balance is therefore stepped
 * twice: for `all` holders, and for only the `warm` ones, whose warm-up is over. The resulting debt exceeds that of the
 * warm holders by at most `maxWarmUpDebt`.
 */
function stepHolders(
  { signal, holders, warmUpDebt }: Scorecard,
  rating: Rating,
  step: ScorecardStep,
): Pick<Scorecard, 'holders' | 'warmUpDebt'> {
  const all = stepBalance(holders, rating, step.seconds);
  const warmHolders = step.holders.filter(isWarm);
  const warmRating =
    warmHolders.length < step.holders.length ? rateHolders(signal, { ...step, holders: warmHolders }) : rating;
  const warm = stepBalance({ ...holders, debt: Math.max(0, holders.debt - warmUpDebt) }, warmRating, step.seconds);
  const debt = Math.min(all.debt, warm.debt + (hasMetRequirement(rating) ? 0 : maxWarmUpDebt));
  return { holders: { ...all, debt }, warmUpDebt: Math.max(0, debt - warm.debt) };
}

/** Returns whether a holder that is not pending had any event of the signal in this step. */
const hasWorkWithWholeChange = (signal: string, { holders }: ScorecardStep): boolean =>
  holders.some(({ isPending, work }) => !isPending && work.counts[signal]?.all);

/** A change cannot harm an app that does not use it. The work of such an app is counted, but adds no debt. */
function rateHolders(signal: string, { holders, baseline, mayUseChange }: ScorecardStep): Rating {
  const rating = scoreSamples(signal, holders, baseline);
  if (!mayUseChange) return { ...rating, ...nothingRequired };
  if (!holders.some(({ isPending }) => isPending)) return rating;
  // The good work of pending holders must not dilute the failures of one that has restarted.
  const restarted = holders.filter(({ isPending }) => !isPending);
  const restartedRating = scoreSamples(signal, restarted, baseline);
  // The rating of the restarted holders applies only if it adds debt, and adds more than that of all holders.
  const isWorse = debtPerSecondOf(restartedRating) > Math.max(0, debtPerSecondOf(rating));
  return isWorse ? restartedRating : rating;
}

/** An episode has an early onset if the scorecard has at most this many `cleanSeconds` when it begins. */
const earlySeconds = 30;

function onsetOf({ signal, cleanSeconds, wholeChangeSeconds }: Scorecard, step: ScorecardStep): Episode['onset'] {
  // A leader that missed the start of the stage does not know how long the holders have worked well, so it
  // assumes the onset with the longer wait.
  if (step.hasMissedStart) return 'later';
  // The good work of pending holders must not make a failure right after a restart look late.
  const goodSeconds = hasWorkWithWholeChange(signal, step) ? wholeChangeSeconds : cleanSeconds;
  return goodSeconds <= earlySeconds ? 'early' : 'later';
}

/** The scorecard's balances must already include this step. */
function stepEpisode(
  episode: Episode,
  { signal, holders, controls }: Scorecard,
  { holderRating, controlRating }: { readonly holderRating: Rating; readonly controlRating: Rating },
  step: ScorecardStep,
): Episode {
  return {
    onset: episode.onset,
    with: addCounts(episode.with, holderRating.work),
    without: addCounts(episode.without, controlRating.work),
    outageSeconds: nextOutageSeconds(episode, signal, holderRating, step),
    peakControlDebt: Math.max(episode.peakControlDebt, controls.debt),
    peakDebt: Math.max(episode.peakDebt, holders.debt),
    isWorsening: holderRating.shortfall > 0 && holders.debt >= episode.peakDebt,
    failingSince: nextFailingSince(episode, holders.debt, holderRating, step.now),
    // A smaller debt is noise, for which no holder is singled out.
    suspect: holders.debt >= suspiciousDebt ? followWorst(episode.suspect, signal, step) : undefined,
  };
}

function nextOutageSeconds(
  { outageSeconds }: Episode,
  signal: string,
  { shortfall, work }: Rating,
  step: ScorecardStep,
): number {
  if (shortfall > 0 && work.bad >= outageShare * work.all) return outageSeconds + step.seconds;
  // While the failing holders restart, the good work of the pending ones does not show that the outage is over.
  return hasWorkWithWholeChange(signal, step) ? 0 : outageSeconds;
}

function nextFailingSince({ failingSince }: Episode, debt: number, rating: Rating, now: number): number | undefined {
  if (debt >= failingDebt) return failingSince ?? now;
  // The debt also falls while the holders are idle, as between two bursts of failures. So a drop below `failingDebt` is
  // not enough for a recovery: the holders must do good work, or have repaid most of the debt.
  const hasRecovered = hasMetRequirement(rating) || debt < suspiciousDebt;
  return hasRecovered ? undefined : failingSince;
}

/** Updates the debt of the worst holder's peers. Once chosen, it is kept, even if another holder is now worse. */
function followWorst(known: WorstHolder | undefined, signal: string, step: ScorecardStep): WorstHolder | undefined {
  const instance = known?.instance ?? findWorstHolder(signal, step);
  if (instance === undefined) return undefined;
  // A pending holder still runs with the old value, so its good work cannot show that the worst one fails alone.
  const peers = step.holders.filter((holder) => holder.instance !== instance && !holder.isPending);
  return {
    instance,
    since: known?.since ?? step.now,
    peers: stepBalance(known?.peers ?? emptyBalance, scoreSamples(signal, peers, step.baseline), step.seconds),
  };
}

function findWorstHolder(signal: string, { holders, baseline }: ScorecardStep): string | undefined {
  const rated = holders.map((holder) => {
    const { shortfall } = scoreSamples(signal, [holder], baseline);
    return { instance: holder.instance, shortfall };
  });
  return rated.sort((a, b) => b.shortfall - a.shortfall)[0]?.instance;
}
