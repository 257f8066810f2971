// Decides whether an app's work permits another restart. A healthy start shows only that the service starts, so new
// values then get a trial: the other instances wait while the first one handles requests with them. Change health
// judges those requests, and describes them as `AppWork`.
//
// An ask is an instance's request for a turn. Trouble is failing work that change health sees now. An outage is the
// round's record of trouble that has stopped the restarts, and it remains when change health stops watching the app.
// A staged fix is a rollout's candidate that replaces a failing published value.
//
// During trouble, an instance is failing if most of its latest work has failed. If no instance is, the affected ones
// are those with the highest share of failures. Both kinds are troubled.
//
// `round.proven` has the values with which an instance has started healthy. That is less than `provenIndex`, which
// covers the values that have also done good work.
// turn.rules.ts defines turns, rounds and candidates. Times are in milliseconds since the epoch.
import {
  type AppTurns,
  type Change,
  hasStartedWith,
  isPublished,
  isSameChange,
  type Outage,
  type Round,
  type Trial,
} from './turn.rules';

/** Failing work. It is `suspected` until the evidence is enough for `worse`, and `recovering` once it is good again. */
export interface Trouble {
  readonly state: 'suspected' | 'worse' | 'recovering';
  /** Its onset, or Infinity while that is unknown. */
  readonly since: number;
  /** The instances with the highest share of failures. Set only if `failingInstances` is empty. */
  readonly affectedInstances?: readonly string[] | undefined;
}

export interface AppWork {
  /** The published values up to this log index have worked. Undefined if change health does not watch the app. */
  readonly provenIndex?: number | undefined;
  /** The connected instances whose latest work mostly failed. That can be too little work for a suspicion. */
  readonly failingInstances?: readonly string[] | undefined;
  readonly trouble?: Trouble | undefined;
  /** When the app's last recovery was proven. */
  readonly recoveredAt?: number | undefined;
  /** The consensus term, which changes with the leader that judges the work. */
  readonly term?: number | undefined;
}

/** The parts of an instance's request for a turn that concern its app's work. */
export interface GateAsk {
  readonly instance: string;
  readonly changes: readonly Change[];
  /** Set if it also restarts for configs of another project, whose values this project cannot prove. */
  readonly hasForeignChanges: boolean;
  /** Whether one of the changes is newer than the cause of the app's trouble. */
  readonly followsTrouble: boolean;
  /** Whether every change is an undo, a restore or the return from a withdrawn candidate. */
  readonly isUndo: boolean;
  /**
   * Whether every change is a restore or the return from a withdrawn candidate. Those values are known to have worked.
   */
  readonly isKnownGood: boolean;
}

/** A trial ends after this time even without proof, so that missing reports cannot block the restarts. */
export const maxTrialMs = 30_000;
/** The limit if the first instance's latest requests failed. A balancer may have ejected it, and will try it again. */
const maxFailingTrialMs = 120_000;
/** The limit if the leader has changed since the first turn began. A new leader has to collect its own evidence. */
const maxTrialWithNewLeaderMs = 90_000;

/** Returns whether these changes must wait, because the first instance with new values has yet to show that they work. */
export const isOnTrial = (round: Round, changes: readonly Change[], work: AppWork, now: number): boolean =>
  [round.trial, findUnplannedTrial(round, changes)].some((trial) => trial && isTrialRunning(trial, work, now));

/** An instance restarts with the latest values, so it can be the first with a change that came after its turn began. */
function findUnplannedTrial(round: Round, changes: readonly Change[]): Trial | undefined {
  const { lastStart } = round;
  const unplanned = changes.filter(
    (change) => isPublished(change) && change.index <= (lastStart?.index ?? 0) && !hasStartedWith(round, [change]),
  );
  if (!lastStart || unplanned.length === 0) return undefined;
  return { ...lastStart, index: Math.max(...unplanned.map(({ index }) => index)) };
}

function isTrialRunning(
  trial: Trial,
  { provenIndex = 0, failingInstances, trouble, term }: AppWork,
  now: number,
): boolean {
  const elapsedMs = now - trial.at;
  const maxMs = trial.term !== undefined && trial.term !== term ? maxTrialWithNewLeaderMs : maxTrialMs;
  // A trial without an index is that of a candidate. Its rollout halts within this time if the instance's requests
  // fail.
  if (trial.index === undefined) return elapsedMs < maxMs;
  const failsButIsNotSuspected = !trouble && failingInstances?.includes(trial.instance);
  return provenIndex < trial.index && elapsedMs < (failsButIsNotSuspected ? maxFailingTrialMs : maxMs);
}

/**
 * Gives new values another trial if the only instance that has restarted with them is gone before they have worked, as
 * after a scale-in. Otherwise, all others would follow without any evidence.
 */
export function withoutAbandonedTrial(
  app: AppTurns,
  connected: readonly string[],
  work: AppWork,
  now: number,
): AppTurns {
  const { trial, lastStart, proven } = app.round;
  const { provenIndex = Infinity, trouble } = work;
  const isLatestStart = trial !== undefined && trial.at === lastStart?.at;
  if (!isLatestStart || trouble || connected.includes(trial.instance)) return app;
  // An instance that has just started can still be missing from the survey.
  if (isTrialRunning(trial, work, now)) return app;
  const stillProven = proven.filter((change) => !isPublished(change) || change.index <= provenIndex);
  return stillProven.length === proven.length ? app : { ...app, round: { ...app.round, proven: stillProven } };
}

/** Returns the instances that are the first to restart with new values, and whose work a trial therefore needs. */
export function findFirstInstances({ turns, round }: AppTurns): readonly string[] {
  const firstTurns = turns.filter(({ changes }) => !hasStartedWith(round, changes));
  // The latest start may have picked up values that its turn was not for.
  const starts = [...firstTurns, round.trial, round.lastStart];
  return [...new Set(starts.flatMap((start) => start?.instance ?? []))];
}

/**
 * Returns whether the change with this log index cannot have caused the trouble, because no instance ran it at the
 * onset. The change can be older than the onset, as this fix is:
 *
 *   0:00  The first instance starts with a wrong value, and its trial begins.
 *   0:05  A fix is published. The trial holds it back.
 *   0:10  The first instance's requests begin to fail.
 */
export function isAfterCause({ turns, round }: AppTurns, trouble: Trouble, index: number, madeAt: number): boolean {
  const onsetAt = trouble.since;
  if (madeAt > onsetAt) return true;
  // The holder of a turn from before the onset may have started with the change, because it takes the latest values.
  if (turns.some(({ grantedAt }) => grantedAt <= onsetAt)) return false;
  const { trial, lastStart } = round;
  const wasTrialRunningAtOnset = lastStart !== undefined && lastStart.at + maxTrialMs > onsetAt;
  const wasHeldBack = wasTrialRunningAtOnset && index > (lastStart.index ?? 0);
  const wasFirstTriedAfterOnset = trial?.index === index && (trial.grantedAt ?? 0) > onsetAt;
  return wasHeldBack || wasFirstTriedAfterOnset;
}

export const isFailing = ({ trouble, failingInstances = [] }: AppWork, instance: string): boolean =>
  trouble !== undefined && failingInstances.includes(instance);

/** Returns the instances that are the first to try a possible fix. */
export const findTroubledInstances = ({ trouble, failingInstances = [] }: AppWork): readonly string[] =>
  trouble ? [...failingInstances, ...(trouble.affectedInstances ?? [])] : [];

/** Returns the outage that stops the restarts for these configs, unless an instance has restarted since, as with a fix. */
export function findStoppingOutage({ turns, round }: AppTurns, keys: readonly string[]): Outage | undefined {
  const { outage, lastFinishedAt = 0 } = round;
  if (!outage || turns.length > 0 || outage.at < lastFinishedAt) return undefined;
  return outage.changes.some(({ key }) => keys.includes(key)) ? outage : undefined;
}

/**
 * Returns whether the ask's only untested values are candidates. Their rollout judges them, so the app's trouble does
 * not hold them back: they may be its fix.
 */
function isJudgedByRollout({ changes }: GateAsk, { provenIndex = 0 }: AppWork): boolean {
  const published = changes.filter(isPublished);
  return published.length < changes.length && published.every(({ index }) => index <= provenIndex);
}

/** Returns whether a running rollout has replaced this published value in some instance. */
const isHiddenByCandidate = ({ proven }: Round, change: Change): boolean =>
  isPublished(change) && proven.some((other) => other.key === change.key && !isPublished(other));

/** With `waiting`, the ask is decided again later. With `stopped`, an outage blocks the restart. */
type Permission = 'allowed' | 'waiting' | 'stopped';

/** Even an undo is only a possible fix, because the undo of a harmless edit returns to the failing value. */
const mayBeFix = (ask: GateAsk): boolean => ask.followsTrouble || ask.isUndo || ask.hasForeignChanges;

/** Decides whether the app's work permits a turn for this ask. The first rule that applies decides. */
export function checkGate(app: AppTurns, ask: GateAsk, work: AppWork, now: number): Permission {
  const { round } = app;
  // A mere suspicion can rest on cold starts, whose instances would all get an untested change.
  const isUrgent = isFailing(work, ask.instance) && work.trouble?.state !== 'suspected';
  if (mayBeFix(ask) && isUrgent) return 'allowed';
  const asksForFailedValue = ask.changes.some((change) => round.outage?.changes.some((it) => isSameChange(it, change)));
  // The value that a withdrawn candidate had replaced can be the one that fails.
  if (ask.isKnownGood) return asksForFailedValue ? 'stopped' : 'allowed';
  if (isJudgedByRollout(ask, work)) return checkTrial(round, ask, work, now);
  // A recorded outage counts even without trouble, because change health stops watching an app that does not recover.
  if (!work.trouble) return asksForFailedValue ? 'stopped' : checkTrial(round, ask, work, now);

  // The recovery that a staged fix brings must not let the value that it replaces continue.
  if (ask.changes.some((change) => isHiddenByCandidate(round, change))) return refuseForTrouble(work);
  return mayBeFix(ask) ? checkPossibleFix(app, ask, work, now) : checkPossibleCause(app, ask, work, now);
}

/** A trial holds back every ask except an undo. */
const checkTrial = (round: Round, ask: GateAsk, work: AppWork, now: number): Permission =>
  !ask.isUndo && isOnTrial(round, ask.changes, work, now) ? 'waiting' : 'allowed';

/** A suspicion or a recovery only pauses the restarts. */
const refuseForTrouble = ({ trouble }: AppWork): Permission => (trouble?.state === 'worse' ? 'stopped' : 'waiting');

/** Returns whether the instance that had the latest trial is among the troubled ones. */
const hasTrialFailed = ({ trial }: Round, work: AppWork): boolean =>
  trial !== undefined && findTroubledInstances(work).includes(trial.instance);

/** Decides during trouble, for changes that may end it. */
function checkPossibleFix({ turns, round }: AppTurns, ask: GateAsk, work: AppWork, now: number): Permission {
  // The troubled instances try a fix first. If there are none, another instance must, or the fix would never be tried.
  const troubled = findTroubledInstances(work);
  if (troubled.length === 0 || troubled.includes(ask.instance)) return checkTrial(round, ask, work, now);

  const isStillBeingTried = turns.length > 0 || isOnTrial(round, ask.changes, work, now);
  if (isStillBeingTried || !hasStartedWith(round, ask.changes)) return 'waiting';
  // If the fix works where it was tried, other failures, such as the cold starts of new instances, only pause it.
  return hasTrialFailed(round, work) ? refuseForTrouble(work) : 'waiting';
}

/**
 * Decides during trouble, for changes that are old enough to have caused it. Only a failing instance can get them. It
 * fails without them, so they may still fix it, and that is likely if they have worked in another instance.
 */
function checkPossibleCause({ turns, round }: AppTurns, ask: GateAsk, work: AppWork, now: number): Permission {
  if (!isFailing(work, ask.instance)) return refuseForTrouble(work);
  if (isOnTrial(round, ask.changes, work, now)) return 'waiting';
  if (hasStartedWith(round, ask.changes)) return hasTrialFailed(round, work) ? refuseForTrouble(work) : 'allowed';
  // No instance has tried the changes, but the holder of a current turn may be about to.
  return turns.length > 0 ? 'waiting' : refuseForTrouble(work);
}

/** Records that an outage has stopped the restarts for these changes. Returns the same object if that is known. */
export function recordOutage(app: AppTurns, ask: GateAsk, work: AppWork, now: number): AppTurns {
  const known = app.round.outage;
  // Without trouble, only an earlier outage stops the ask, and its other changes have no part in that.
  const added = (work.trouble ? ask.changes : []).filter(
    (change) => isPublished(change) && !known?.changes.some((other) => isSameChange(other, change)),
  );
  const changes = [...(known?.changes ?? []), ...added];
  // An outage is outdated once another restart has finished. It is then recorded and announced again.
  const isCurrent = known !== undefined && known.at >= (app.round.lastFinishedAt ?? 0);
  if (changes.length === 0 || (isCurrent && added.length === 0)) return app;
  const instance = findTroubledInstances(work)[0] ?? known?.instance ?? app.round.lastStart?.instance ?? ask.instance;
  const onsetAt = work.trouble?.since ?? known?.onsetAt ?? now;
  const isAnnounced = isCurrent ? known.isAnnounced : undefined;
  return { ...app, round: { ...app.round, outage: { changes, instance, onsetAt, at: now, isAnnounced } } };
}

/**
 * Ends the stop once the app has recovered. The failing instance may only have been removed, so the values need a new
 * trial on one instance. A value that a candidate has replaced stays stopped, because the recovery says nothing about it.
 */
export function withoutEndedOutage(app: AppTurns, { trouble, recoveredAt = 0 }: AppWork): AppTurns {
  const { outage, proven } = app.round;
  if (!outage || trouble || recoveredAt < outage.onsetAt) return app;
  const hidden = outage.changes.filter((change) => isHiddenByCandidate(app.round, change));
  const released = outage.changes.filter((change) => !hidden.includes(change));
  if (released.length === 0) return app;
  const remaining = hidden.length > 0 ? { ...outage, changes: hidden } : undefined;
  const stillProven = proven.filter((change) => !released.some((other) => isSameChange(other, change)));
  return { ...app, round: { ...app.round, outage: remaining, proven: stillProven } };
}
