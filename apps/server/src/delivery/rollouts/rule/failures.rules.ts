// Decides whether the debts of an app's holders delay the stage or halt the rollout. A debt is the lost work in one
// signal, in seconds, and an episode is a period with a debt. DESIGN.md has the reason for every constant.
//
// A small debt only delays the stage. A large one sets `failingSince`, and halts the rollout after a wait.
// One exception covers an instance that fails for its own reasons, such as a broken machine:
// 1. The worst holder of an episode is its suspect.
// 2. If the suspect worked at first and the other holders still do, it is an isolated failure, and cannot halt.
// 3. Once another holder has run the change for longer, it becomes the app's outlier, whose work no longer counts.
import type { Account, Episode } from './account.rules';
import { describeScope, scaleToStage, wholeApp } from './comparison.rules';
import type { Finding } from './comparison.rules';
import { suspiciousDebt } from './debt.rules';
import { isLive } from './evidence.rules';
import type { ObservedProcess } from './evidence.rules';
import type { AppView } from './losses.rules';
import type { AppProgress, Progress } from './progress.rules';
import { describeCounts, kindOf, signalRules } from './signals.rules';

const minute = 60_000;

/**
 * How long the holders must be failing before a halt. The wait is longer if the failure began later than the change,
 * if the controls do not confirm that the change is the cause, or if the signal often fails by chance (a slow signal).
 */
const waitsMs = {
  early: {
    attributable: { fast: 0, slow: 3 * minute },
    ambiguous: { fast: 5 * minute, slow: 5 * minute },
  },
  later: {
    attributable: { fast: 2 * minute, slow: 10 * minute },
    ambiguous: { fast: 10 * minute, slow: 10 * minute },
  },
} as const;

/** An outage is an episode with at least this share and number of failures. */
const outageShare = 0.8;
const minOutageCount = 10;
const minPartialWaitMs = 30_000;
export const newLeaderWatchMs = minute;
const maxControlDebtShare = 0.25;
/** How long a holder must work with the change before a failure can be its own fault. */
const goodStartMs = 3 * minute;
const minPeerCount = 30;

export type SuspiciousAccount = Account & { readonly episode: Episode };

const isOutage = (episode: Episode): boolean =>
  episode.with.bad >= Math.max(minOutageCount, outageShare * episode.with.all);

/** Returns whether an account holds the stage back. */
export function isSuspicious(account: Account, rollout: Progress): account is SuspiciousAccount {
  const { episode, holders, signal } = account;
  if (!episode || rollout.ignore.some((ignored) => ignored === kindOf(signal))) return false;
  // Short-lived processes are always warming up, and have almost no baseline, so only an outage counts.
  const isShortLived = rollout.apps.some((app) => app.app === account.app && app.isShortLived);
  if (isShortLived && !isOutage(episode)) return false;
  const debtMs = holders.debt * 1_000;
  return debtMs >= scaleToStage(suspiciousDebt * 1_000, rollout);
}

/** Returns a finding for each account. The most useful one for the reader is first. */
export const judgeDebts = (view: AppView, accounts: readonly SuspiciousAccount[]): readonly Finding[] =>
  withNarrowestScopeFirst(accounts).map((account) => {
    const { app, group, signal, before, episode } = account;
    const haltsAt = findHaltTime(view, account);
    const kind = kindOf(signal);
    return {
      isConclusive: haltsAt !== undefined && haltsAt <= view.now && episode.isWorsening,
      text: `${describeScope(app, group)}: ${describeCounts(signal, { ...episode, before })}.`,
      advice: kind === 'responses' ? undefined : `If that is intended, repeat the change with --ignore ${kind}.`,
      haltsAt,
    };
  });

/** If only one group is affected, it tells the reader more than its app does. */
function withNarrowestScopeFirst(accounts: readonly SuspiciousAccount[]): readonly SuspiciousAccount[] {
  const ofApp = accounts.filter(({ group }) => group === wholeApp);
  const ofGroups = accounts.filter(({ group }) => group !== wholeApp);
  const isOneGroup = new Set(ofGroups.map(({ group }) => group)).size === 1;
  return isOneGroup ? [...ofGroups, ...ofApp] : [...ofApp, ...ofGroups];
}

function findHaltTime(view: AppView, account: SuspiciousAccount): number | undefined {
  const { failingSince, onset } = account.episode;
  if (failingSince === undefined || findIsolatedFailure(view, account)) return undefined;
  const haltsAt = failingSince + waitMsOf(view, account);
  if (onset !== 'inherited') return haltsAt;
  // A new leader must first observe whether the controls are failing too.
  const observationEndsAt = view.now + newLeaderWatchMs - account.watchedSeconds * 1_000;
  return Math.max(haltsAt, observationEndsAt);
}

function waitMsOf({ rollout, app }: AppView, account: SuspiciousAccount): number {
  const { signal, episode } = account;
  const isEarly = episode.onset === 'early';
  // An app with one instance has no controls, so the timing alone has to show the cause.
  const isAttributable = areControlsWell(account) || (isEarly && app.size === 1);
  const waitsForOnset = isEarly ? waitsMs.early : waitsMs.later;
  const { fast, slow } = isAttributable ? waitsForOnset.attributable : waitsForOnset.ambiguous;
  // This wait must outlast a warm-up, so it does not shrink with the stage.
  if (!signalRules[kindOf(signal)].isFast) return slow;
  // A partial failure always gets a wait, because a cold cache or connection pool can cause one.
  const waitMs = isOutage(episode) ? fast : Math.max(fast, minPartialWaitMs);
  return scaleToStage(waitMs, rollout);
}

const areControlsWell = ({ holders, episode }: SuspiciousAccount): boolean =>
  episode.without.all > 0 && episode.peakControlDebt < holders.debt * maxControlDebtShare;

const liveHoldersOf = ({ processes, now }: AppView, { group }: Account): readonly ObservedProcess[] =>
  processes.filter((it) => it.role === 'holder' && isLive(it, now) && (group === wholeApp || it.group === group));

/** Returns the suspect if it is an isolated failure. An app can have only one, because a second suggests the change. */
function findIsolatedFailure(view: AppView, account: SuspiciousAccount): ObservedProcess | undefined {
  const { suspect } = account.episode;
  if (!suspect) return undefined;
  const hasOtherOutlier = view.app.outlier !== undefined && view.app.outlier !== suspect.instance;
  const arePeersWell = suspect.peers.total.all >= minPeerCount && suspect.peers.debt < suspiciousDebt;
  if (hasOtherOutlier || !arePeersWell) return undefined;
  return liveHoldersOf(view, account).find(
    ({ instance, roleSince }) =>
      instance === suspect.instance && suspect.since - roleSince > scaleToStage(goodStartMs, view.rollout),
  );
}

/**
 * Returns the name of the app's outlier. A change can fail after a delay, as a leak does. An isolated failure therefore
 * qualifies only after another holder has run the change for `goodStartMs` longer than it took that one to fail.
 */
export function findOutlier(view: AppView, accounts: readonly SuspiciousAccount[]): string | undefined {
  for (const account of accounts) {
    const { failingSince } = account.episode;
    const isolated = findIsolatedFailure(view, account);
    if (!isolated || failingSince === undefined) continue;
    const hasOutlasted = ({ instance, roleSince }: ObservedProcess): boolean => {
      const headStartMs = Math.max(0, roleSince - isolated.roleSince);
      const marginMs = view.now - failingSince - headStartMs;
      return instance !== isolated.instance && marginMs >= scaleToStage(goodStartMs, view.rollout);
    };
    if (liveHoldersOf(view, account).some(hasOutlasted)) return isolated.instance;
  }
  return view.app.outlier;
}

/** Returns the longest failure of each signal, which the log keeps for the next leader. */
export function summarizeFailures(
  accounts: readonly SuspiciousAccount[],
): Pick<AppProgress, 'failingSince' | 'failingGroups'> {
  const failingSince: Record<string, number> = {};
  const failingGroups: Record<string, string> = {};
  for (const { signal, group, episode } of accounts) {
    if (episode.failingSince === undefined || episode.failingSince >= (failingSince[signal] ?? Infinity)) continue;
    failingSince[signal] = episode.failingSince;
    failingGroups[signal] = group;
  }
  return { failingSince, failingGroups };
}
