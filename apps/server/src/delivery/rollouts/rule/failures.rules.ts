// Decides whether the debts of an app's holders delay the stage or halt the rollout. DESIGN.md has the reason for every
// constant.
import type { Account, Episode } from './account.rules';
import { describeScope, scaleToStage } from './comparison.rules';
import type { Finding } from './comparison.rules';
import { suspiciousDebt } from './debt.rules';
import { isLive } from './evidence.rules';
import type { ObservedProcess } from './evidence.rules';
import type { AppView } from './losses.rules';
import type { AppProgress, Progress } from './progress.rules';
import { describeCounts, kindOf, signalRules } from './signals.rules';

const minute = 60_000;

/** How long the holders must be failing, by when it began and by whether the controls point to the change. */
const waitsMs = {
  early: {
    clear: { fast: 0, slow: 3 * minute },
    unclear: { fast: 5 * minute, slow: 5 * minute },
  },
  later: {
    clear: { fast: 2 * minute, slow: 10 * minute },
    unclear: { fast: 10 * minute, slow: 10 * minute },
  },
} as const;

const outageShare = 0.8;
const minOutageCount = 10;
const minPartialWaitMs = 30_000;
export const newLeaderWatchMs = minute;
const maxControlDebtShare = 0.25;
const goodStartMs = 3 * minute;
const minPeerCount = 30;

export type SuspiciousAccount = Account & { readonly episode: Episode };

const isOutage = (episode: Episode): boolean =>
  episode.with.bad >= Math.max(minOutageCount, outageShare * episode.with.all);

/** Returns whether an account holds the stage back. */
export function isSuspicious(account: Account, rollout: Progress): account is SuspiciousAccount {
  const { episode, holders, signal } = account;
  if (!episode || rollout.ignore.some((ignored) => ignored === kindOf(signal))) return false;
  // Short-lived processes are always warming up, and have almost no past to compare with.
  const isShortLived = rollout.apps.some((app) => app.app === account.app && app.isShortLived);
  if (isShortLived && !isOutage(episode)) return false;
  return holders.debt * 1_000 >= scaleToStage(suspiciousDebt * 1_000, rollout);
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
  const ofApp = accounts.filter(({ group }) => group === '');
  const ofGroups = accounts.filter(({ group }) => group !== '');
  const isOneGroup = new Set(ofGroups.map(({ group }) => group)).size === 1;
  return isOneGroup ? [...ofGroups, ...ofApp] : [...ofApp, ...ofGroups];
}

function findHaltTime(view: AppView, account: SuspiciousAccount): number | undefined {
  const { failingSince, onset } = account.episode;
  if (failingSince === undefined || findBadPod(view, account)) return undefined;
  const haltsAt = failingSince + waitMsOf(view, account);
  // A new leader does not know yet whether the controls are failing too.
  const watchedAt = view.now + newLeaderWatchMs - account.watchedSeconds * 1_000;
  return onset === 'inherited' ? Math.max(haltsAt, watchedAt) : haltsAt;
}

function waitMsOf({ rollout, app }: AppView, account: SuspiciousAccount): number {
  const { signal, episode } = account;
  const isEarly = episode.onset === 'early';
  const isClear = areControlsWell(account) || (isEarly && app.size === 1);
  const { fast, slow } = waitsMs[isEarly ? 'early' : 'later'][isClear ? 'clear' : 'unclear'];
  if (!signalRules[kindOf(signal)].isFast) return slow;
  // A cold cache or connection pool can fail a part of the work for a while.
  return scaleToStage(isOutage(episode) ? fast : Math.max(fast, minPartialWaitMs), rollout);
}

const areControlsWell = ({ holders, episode }: SuspiciousAccount): boolean =>
  episode.without.all > 0 && episode.peakControlDebt < holders.debt * maxControlDebtShare;

const liveHoldersOf = ({ processes, now }: AppView, { group }: Account): readonly ObservedProcess[] =>
  processes.filter((it) => it.role === 'holder' && isLive(it, now) && (group === '' || it.group === group));

/** Returns the only failing holder, if it did well with the change at first. Each app gets this excuse once. */
function findBadPod(view: AppView, account: SuspiciousAccount): ObservedProcess | undefined {
  const { suspect } = account.episode;
  if (!suspect || (view.app.outlier ?? suspect.instance) !== suspect.instance) return undefined;
  const arePeersWell = suspect.peers.total.all >= minPeerCount && suspect.peers.debt < suspiciousDebt;
  if (!arePeersWell) return undefined;
  return liveHoldersOf(view, account).find(
    ({ instance, roleSince }) =>
      instance === suspect.instance && suspect.since - roleSince > scaleToStage(goodStartMs, view.rollout),
  );
}

/** The damage may be slow, so a bad pod becomes the outlier only after another holder has outlasted it. */
export function findOutlier(view: AppView, accounts: readonly SuspiciousAccount[]): string | undefined {
  for (const account of accounts) {
    const { failingSince } = account.episode;
    const badPod = findBadPod(view, account);
    if (!badPod || failingSince === undefined) continue;
    const hasOutlasted = ({ instance, roleSince }: ObservedProcess): boolean => {
      const headStartMs = Math.max(0, roleSince - badPod.roleSince);
      return (
        instance !== badPod.instance && view.now - failingSince >= headStartMs + scaleToStage(goodStartMs, view.rollout)
      );
    };
    if (liveHoldersOf(view, account).some(hasOutlasted)) return badPod.instance;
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
