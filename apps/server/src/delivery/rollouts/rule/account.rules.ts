// Follows one signal of one app or group from step to step.
import type { Baseline } from './baseline.rules';
import { addCounts, noCount } from './counters.rules';
import type { Count } from './counters.rules';
import { emptyBalance, failingDebt, maxDebt, rate, stepBalance, suspiciousDebt } from './debt.rules';
import type { Balance, Rating, Sample } from './debt.rules';
import { nothingRequired } from './signals.rules';

const earlySeconds = 30;

export interface Account {
  readonly app: string;
  /** Empty for the whole app. */
  readonly group: string;
  readonly signal: string;
  readonly holders: Balance;
  readonly controls: Balance;
  /** The holders' counts from before they took the change. */
  readonly before: Count;
  /** How long the holders have worked without debt since a stage last added to them. */
  readonly cleanSeconds: number;
  /** How long the holders have had no work. */
  readonly idleSeconds: number;
  /** How long this leader has had complete reports for the account. */
  readonly watchedSeconds: number;
  readonly episode: Episode | undefined;
}

/** A period in which the holders have a debt. */
export interface Episode {
  /** `inherited` means that an earlier leader saw it begin. */
  readonly onset: 'early' | 'later' | 'inherited';
  readonly with: Count;
  readonly without: Count;
  readonly peakControlDebt: number;
  readonly peakDebt: number;
  /** Whether the last step took the debt to its peak. Neither missing work nor a stray failure in a recovery does. */
  readonly isWorsening: boolean;
  readonly failingSince: number | undefined;
  readonly suspect: Suspect | undefined;
}

/** The worst holder of an episode, and how the other holders have done since it stood out. */
export interface Suspect {
  readonly instance: string;
  readonly since: number;
  readonly peers: Balance;
}

export interface AccountStep {
  readonly now: number;
  readonly seconds: number;
  /** Whether a new stage has just given the change to more instances. */
  readonly isWidened: boolean;
  /** Whether an earlier leader watched the beginning of this stage. */
  readonly hasMissedStart: boolean;
  /** A change cannot harm an app that has not read it. */
  readonly isRead: boolean;
  readonly baseline: Baseline;
  readonly holders: readonly Sample[];
  readonly controls: readonly Sample[];
}

type AccountName = Pick<Account, 'app' | 'group' | 'signal'>;

const newEpisode = (onset: Episode['onset']): Episode => ({
  onset,
  with: noCount,
  without: noCount,
  peakControlDebt: 0,
  peakDebt: 0,
  isWorsening: false,
  failingSince: undefined,
  suspect: undefined,
});

export const openAccount = ({ app, group, signal }: AccountName): Account => ({
  app,
  group,
  signal,
  holders: emptyBalance,
  controls: emptyBalance,
  before: noCount,
  cleanSeconds: 0,
  idleSeconds: 0,
  watchedSeconds: 0,
  episode: undefined,
});

/** Opens the account of holders that were failing under an earlier leader. */
export const inheritAccount = (name: AccountName, failingSince: number | undefined): Account => ({
  ...openAccount(name),
  holders: { ...emptyBalance, debt: maxDebt },
  episode: { ...newEpisode('inherited'), failingSince },
});

export function stepAccount(account: Account, step: AccountStep): Account {
  const { app, group, signal } = account;
  const measured = rate(signal, step.holders, step.baseline);
  const withChange = step.isRead ? measured : { ...measured, ...nothingRequired };
  const without = rate(signal, step.controls, step.baseline);
  const holders = stepBalance(account.holders, withChange, step.seconds);
  const isClean = holders.debt === 0 && withChange.required > 0;
  const next: Account = {
    app,
    group,
    signal,
    holders,
    controls: stepBalance(account.controls, without, step.seconds),
    before: withChange.before.all > 0 ? withChange.before : account.before,
    cleanSeconds: (step.isWidened ? 0 : account.cleanSeconds) + (isClean ? step.seconds : 0),
    idleSeconds: withChange.work.all > 0 ? 0 : account.idleSeconds + step.seconds,
    watchedSeconds: account.watchedSeconds + step.seconds,
    episode: undefined,
  };
  if (holders.debt === 0) return next;

  const isEarly = next.cleanSeconds <= earlySeconds && !step.hasMissedStart;
  const episode = account.episode ?? newEpisode(isEarly ? 'early' : 'later');
  return {
    ...next,
    episode: {
      onset: episode.onset,
      with: addCounts(episode.with, withChange.work),
      without: addCounts(episode.without, without.work),
      peakControlDebt: Math.max(episode.peakControlDebt, next.controls.debt),
      peakDebt: Math.max(episode.peakDebt, holders.debt),
      isWorsening: withChange.achieved < withChange.required && holders.debt >= episode.peakDebt,
      failingSince: nextFailingSince(episode, holders.debt, withChange, step.now),
      suspect: holders.debt >= suspiciousDebt ? followSuspect(episode.suspect, signal, step) : undefined,
    },
  };
}

function nextFailingSince({ failingSince }: Episode, debt: number, rating: Rating, now: number): number | undefined {
  if (debt >= failingDebt) return failingSince ?? now;
  // A pause between two failing bursts is no recovery.
  const hasDoneWell = rating.required > 0 && rating.achieved >= rating.required;
  return hasDoneWell || debt < suspiciousDebt ? undefined : failingSince;
}

function followSuspect(suspect: Suspect | undefined, signal: string, step: AccountStep): Suspect | undefined {
  const instance = suspect?.instance ?? findWorstHolder(signal, step);
  if (instance === undefined) return undefined;
  const peers = step.holders.filter((holder) => holder.instance !== instance);
  return {
    instance,
    since: suspect?.since ?? step.now,
    peers: stepBalance(suspect?.peers ?? emptyBalance, rate(signal, peers, step.baseline), step.seconds),
  };
}

function findWorstHolder(signal: string, { holders, baseline }: AccountStep): string | undefined {
  const rated = holders.map((holder) => {
    const { required, achieved } = rate(signal, [holder], baseline);
    return { instance: holder.instance, missing: required - achieved };
  });
  return rated.sort((a, b) => b.missing - a.missing)[0]?.instance;
}
