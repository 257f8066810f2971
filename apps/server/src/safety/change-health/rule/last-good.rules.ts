// Keeps the last good values of each app. They are stored as their difference from the published values: the changes
// that the app uses, but that are still untested. These are the possible suspects of a failure, and what Restore undoes.
//
// A change is tested once values with it have done a minute of good work, have ended a failure, or have passed a rollout.
// window.rules.ts defines the other terms. Times are on the leader's clock.
import { minSampleSize } from '../../judging/baseline.rules';
import type { AppContext } from './app-context.rules';
import { sumCountedWork } from './counted-work.rules';
import { affectsWholeApp } from './failure-kinds.rules';
import { maxOfferedKeyBytes } from './noted-changes';
import { hasChange, valuesOf } from './running-values.rules';
import { countsRequests } from './samples.rules';
import {
  type HealthWindow,
  isOngoing,
  type LastGood,
  minProofMs,
  type NotedChange,
  type UntestedChange,
  type WatchedApp,
  watchMs,
} from './window.rules';

const minTestMs = 60_000;
// These bound the size of a window in the log.
const maxUntested = 20;
const maxUntestedKeyBytes = 2 * maxOfferedKeyBytes;

export const lastGoodOf = (window: HealthWindow, app: string): LastGood =>
  window.lastGood?.find((other) => other.app === app) ?? { app, index: 0, untested: [] };

const isSuspectIn = ({ failures }: WatchedApp, { index }: NotedChange): boolean =>
  failures.some((failure) => isOngoing(failure) && failure.suspects.includes(index));

/** Returns the log index as of which each config has its last good value, for those that may differ from it now. */
export function findLastGoodIndexes(window: HealthWindow, app: string): ReadonlyMap<string, number> {
  const { untested } = lastGoodOf(window, app);
  const watched = window.apps.find((other) => other.app === app);
  // A change that no process uses yet is not part of the failure, and stays.
  const inUse = untested.filter((change) => !change.isPending || (watched && isSuspectIn(watched, change)));
  const keys = new Set(inUse.flatMap((change) => change.keys));
  const indexes = new Map<string, number>();
  for (const change of untested)
    // The last good value is the one just before the config's oldest untested change.
    for (const key of change.keys) if (keys.has(key) && !indexes.has(key)) indexes.set(key, change.index - 1);
  return indexes;
}

/** Returns the app's untested changes at the beginning of a step. `readChanges` are the window's changes that it uses. */
export function findUntested(lastGood: LastGood, readChanges: readonly NotedChange[]): readonly UntestedChange[] {
  const newChanges = readChanges.filter(({ index }) => index > lastGood.index);
  const rolledOut = newChanges.filter(({ testedIn }) => testedIn?.includes(lastGood.app));
  // A rollout also tests the earlier changes of its configs.
  const wasRolledOut = (change: NotedChange): boolean =>
    rolledOut.some(({ index, keys }) => index >= change.index && change.keys.every((key) => keys.includes(key)));
  return addUntested(lastGood.untested, newChanges).filter((change) => !wasRolledOut(change));
}

/** A change that is already listed gets the new list of the configs that the app uses. */
function addUntested(known: readonly UntestedChange[], added: readonly NotedChange[]): readonly UntestedChange[] {
  const byIndex = new Map(known.map((change) => [change.index, change]));
  for (const change of added) byIndex.set(change.index, { ...byIndex.get(change.index), ...change });
  return limitUntested([...byIndex.values()].sort((a, b) => a.index - b.index));
}

/**
 * A long list keeps its newest half, and the oldest change of each config, which says where Restore returns to. So a
 * busy config displaces no other.
 */
function limitUntested(changes: readonly UntestedChange[]): readonly UntestedChange[] {
  const needed = changes.length <= maxUntested ? changes : selectNewestAndFirstOfConfig(changes);
  return limitKeyBytes(needed.slice(-maxUntested));
}

function selectNewestAndFirstOfConfig(changes: readonly UntestedChange[]): readonly UntestedChange[] {
  const seenKeys = new Set<string>();
  return changes.filter(({ keys }, position) => {
    const isFirstOfConfig = keys.some((key) => !seenKeys.has(key));
    for (const key of keys) seenKeys.add(key);
    const isInNewestHalf = changes.length - position <= maxUntested / 2;
    return isFirstOfConfig || isInNewestHalf;
  });
}

/** Keeps the newest changes whose keys fit in `maxUntestedKeyBytes`, and at least one. */
function limitKeyBytes(changes: readonly UntestedChange[]): readonly UntestedChange[] {
  const kept: UntestedChange[] = [];
  let keyBytes = 0;
  for (const change of changes.toReversed()) {
    keyBytes += change.keys.join('').length;
    if (kept.length > 0 && keyBytes > maxUntestedKeyBytes) break;
    kept.unshift(change);
  }
  return kept;
}

/**
 * Returns the last good values after a step. `context.app` already has the work and the failures of that step.
 * `signsSince` is when the app began to show the signs of a failure that it still shows. No later work is good.
 */
export function advanceLastGood(context: AppContext, signsSince: number | undefined): LastGood {
  const { window, app, changes, untested, now } = context;
  // A suspect can be missing from the list, if the app crashed before it reported that it uses the change.
  const unlisted = changes.filter(
    (change) => isSuspectIn(app, change) && !untested.some(({ index }) => index === change.index),
  );
  // The values that have ended a failure are good, so the next Restore does not undo that fix.
  const fixIndex = Math.max(0, ...app.failures.filter(affectsWholeApp).map(({ recoveredAfter = 0 }) => recoveredAfter));
  // A younger change is examined again in the next step, because the app may not have reported its use yet.
  const examined = changes.findLast(({ at }) => now - at >= minTestMs);
  return {
    app: app.app,
    index: Math.max(lastGoodOf(window, app.app).index, examined?.index ?? 0, fixIndex),
    untested: selectStillUntested(addUntested(untested, unlisted), { fixIndex, signsSince }, context),
  };
}

interface TestFacts {
  /** The log index of the newest change after which the app has recovered, or 0. */
  readonly fixIndex: number;
  readonly signsSince: number | undefined;
}

/** Returns the changes that stay untested, oldest first. The others become part of the last good values. */
function selectStillUntested(
  changes: readonly UntestedChange[],
  facts: TestFacts,
  context: AppContext,
): readonly UntestedChange[] {
  const kept: UntestedChange[] = [];
  // The newest change is decided first, because an older one can stay untested with its successor.
  for (const change of changes.toReversed()) {
    const successor = findSuccessor(change, context);
    const untestedSuccessor = kept.find(({ index }) => index === successor?.index);
    const decision =
      decideOnEvidence(change, untestedSuccessor, facts, context) ?? decideOnTime(change, facts, context);
    if (decision.kind === 'untested') kept.unshift(decision.change);
  }
  return kept;
}

/** A change's successor is the next untested change of one of its configs. */
const findSuccessor = (change: UntestedChange, { untested }: AppContext): UntestedChange | undefined =>
  untested.find(({ index, keys }) => index > change.index && keys.some((key) => change.keys.includes(key)));

/** A change either becomes one of the last good values, or stays untested, possibly with updated fields. */
type Decision = { readonly kind: 'last-good' } | { readonly kind: 'untested'; readonly change: UntestedChange };

const becomesLastGood: Decision = { kind: 'last-good' };
const staysUntested = (change: UntestedChange): Decision => ({ kind: 'untested', change });

/**
 * Decides from the app's failures and work. The first rule that applies decides, and the result is undefined if none
 * does. `untestedSuccessor` is the change's successor, if that stays untested.
 */
function decideOnEvidence(
  change: UntestedChange,
  untestedSuccessor: UntestedChange | undefined,
  { fixIndex, signsSince }: TestFacts,
  context: AppContext,
): Decision | undefined {
  const { window, app, now } = context;
  if (isSuspectIn(app, change)) return staysUntested(change);
  // Suppose that B replaces A, so that B's work counts for both. If A became a last good value while B is untested, a
  // Restore of B would return to A. That must not happen if A was never tried, broke the app, or failed to fix it.
  if (untestedSuccessor && wasReplacedUntried(change, untestedSuccessor, context)) return staysUntested(change);
  // While B is pending, the app still runs A, whose work can then test it.
  const usedSuccessor = untestedSuccessor?.isPending ? undefined : untestedSuccessor;
  if (usedSuccessor && wasReplacedDuringFailure(change, usedSuccessor, app)) return staysUntested(change);

  const isHidden = isHiddenByFix(change, context);
  const wasPartOfRecovery = change.index <= fixIndex && !change.isPending && hasWorked(change, context);
  if (wasPartOfRecovery && !isHidden) return becomesLastGood;

  const updated = isHidden ? { ...change, hiddenUntil: now } : change;
  // Here, B replaced A before the signs of a failure had become a verdict.
  if (usedSuccessor && wasReplacedDuringSigns(change, usedSuccessor, window)) return staysUntested(updated);
  // Work with a candidate does not count for the value that it hides, so this can only come from other instances.
  if (hasDoneGoodWork(change, app, signsSince ?? now)) return becomesLastGood;
  return isHidden ? staysUntested(updated) : undefined;
}

/** Decides for a change with too little evidence either way, from how long the app has run with it. */
function decideOnTime(change: UntestedChange, { signsSince }: TestFacts, context: AppContext): Decision {
  // Time proves nothing during signs of a failure, or before a restart.
  if (signsSince !== undefined || change.isPending) return staysUntested(change);
  const ageMs = context.now - (change.hiddenUntil ?? change.restartedAt ?? change.at);
  if (ageMs >= minTestMs && isUpWithoutCounts(context)) return becomesLastGood;
  return ageMs < watchMs ? staysUntested(change) : endWatch(change, context);
}

/** A failure of a suspect counts even if it began only after its successor was made. */
function wasReplacedDuringFailure({ index }: UntestedChange, successor: UntestedChange, app: WatchedApp): boolean {
  const unended = app.failures.filter(({ recoveredAt = Infinity }) => recoveredAt >= successor.at);
  return unended.some(({ suspects, onsetAt }) => onsetAt < successor.at || suspects.includes(index));
}

/** Returns whether the change needed a restart, and has done hardly any work without its successor. */
function wasReplacedUntried(change: UntestedChange, successor: UntestedChange, context: AppContext): boolean {
  const needsRestart = context.window.keys.some(
    ({ key, isReadAtStartup }) => isReadAtStartup && change.keys.includes(key),
  );
  if (!needsRestart || !countsRequests(context)) return false;
  const healthyMsOf = (other: UntestedChange): number =>
    sumCountedWork(context.app.work, other, { from: other.at, to: Infinity }).healthyMs;
  return healthyMsOf(change) - healthyMsOf(successor) < minProofMs;
}

/**
 * Returns whether the change is a suspect whose config has a candidate in a running rollout. That candidate can end the
 * failure, but the suspect is still the published value, and a halt would restore it.
 */
const isHiddenByFix = ({ index, keys }: UntestedChange, { app, candidateKeys = [] }: AppContext): boolean =>
  keys.some((key) => candidateKeys.includes(key)) && app.failures.some(({ suspects }) => suspects.includes(index));

/** Returns whether the successor replaced the change while the app showed signs of a failure. */
const wasReplacedDuringSigns = ({ keys }: UntestedChange, successor: UntestedChange, window: HealthWindow): boolean =>
  window.keys.some(({ key, replacedDuringSigns }) => keys.includes(key) && replacedDuringSigns?.to === successor.at);

/** A former suspect gets no credit for the work from before the app's recovery. */
function hasDoneGoodWork(change: UntestedChange, { work, failures }: WatchedApp, until: number): boolean {
  const blaming = failures.filter(({ suspects }) => suspects.includes(change.index));
  const from = Math.max(change.at, ...blaming.flatMap(({ recoveredAt }) => recoveredAt ?? []));
  const { count, healthyMs } = sumCountedWork(work, change, { from, to: until });
  return count >= minSampleSize && healthyMs >= minTestMs;
}

/**
 * Returns whether the change has done any good work. A recovery alone does not show that: the change can arrive just
 * before a recovery that is due to an earlier one, and fail afterwards.
 */
const hasWorked = (change: UntestedChange, context: AppContext): boolean =>
  isUpWithoutCounts(context) ||
  sumCountedWork(context.app.work, change, { from: change.hiddenUntil ?? change.at, to: Infinity }).count > 0;

/** An app that counts no requests only has to stay up, because more evidence will never come. */
const isUpWithoutCounts = (context: AppContext): boolean =>
  !countsRequests(context) && !context.processes.some(({ isConnected, hasProblem }) => isConnected && hasProblem);

/** A change that got too little work stops being a possible suspect, unless further processes have yet to try it. */
function endWatch(change: UntestedChange, { processes, now }: AppContext): Decision {
  const isLacking = processes.some((process) => process.isConnected && !hasChange(valuesOf(process, now), change));
  const awaitsMoreRestarts = isLacking && change.restartedAt !== undefined;
  return awaitsMoreRestarts ? staysUntested({ ...change, isPending: true, restartedAt: undefined }) : becomesLastGood;
}

/** When a window closes, only the changes that wait for a restart remain untested. */
export function carryOverLastGood({ lastGood = [] }: HealthWindow): readonly LastGood[] | undefined {
  const waiting = lastGood
    .map((entry) => ({ ...entry, untested: entry.untested.filter(({ isPending }) => isPending) }))
    .filter(({ untested }) => untested.length > 0);
  return waiting.length > 0 ? waiting : undefined;
}

/** Returns the configs that the suspects of the app's ongoing failures have changed. */
export function findSuspectKeys(window: HealthWindow, app: string): readonly string[] {
  const watched = window.apps.find((other) => other.app === app);
  const suspects = lastGoodOf(window, app).untested.filter((change) => watched && isSuspectIn(watched, change));
  return suspects.flatMap(({ keys }) => keys);
}
