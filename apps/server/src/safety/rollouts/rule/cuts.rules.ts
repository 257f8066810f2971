// Derives the role of an instance in a rollout. A holder gets the change, and a control is compared with the holders.
//
// The log cannot name every instance of a large app, or those that start later. So each instance has a rank, a hash of
// its name, and each app has three thresholds for it, called cuts:
//
//   minRank          reportCut                   cut                controlCut          maxRank
//      |--- holder ------|--- unjudged-holder ----|------ none ---------|--- control ------|
//
// An unjudged holder has the change, but does not report its health. Instances can also be picked by name, and are then
// holders whatever their rank. stage-picks.rules.ts sets the cuts and the picks.
//
// An app joins the rollout when it gets its first cut. Until then, it waits for the last stage, as an app with one
// instance normally does. A reporter is a holder that reports its health.
import { hash } from 'node:crypto';
import type { InstanceName, Role } from '../../judging/process.rules';
import type { AppProgress, Progress } from './progress.rules';

export const minRank = 0;
export const maxRank = 2 ** 48 - 1;
/** With this cut, only the picked instances are holders. */
export const belowAllRanks = -1;
/** Apps beyond this number get the change in the last stage, and halt it only if they cannot apply the change. */
export const maxApps = 200;
const maxReportersPerApp = 200;
/** The limit for all apps together. Reporters are picked by name, so it bounds the number of names in the log. */
export const maxReporters = 2_000;

/**
 * Returns the most reporters that each app may have. A stage picks more instances than that only to give each group a
 * holder. The limit for controls is half of it.
 */
export const reporterLimitOf = (apps: readonly AppProgress[]): number =>
  Math.min(maxReportersPerApp, Math.floor(maxReporters / apps.length));

/** Returns the first 48 bits (12 hex digits) of a hash. Clients compute the same number, so this must never change. */
export const rankOf = (rolloutId: string, { app, instance }: InstanceName): number =>
  Number.parseInt(hash('sha256', JSON.stringify([rolloutId, app, instance]), 'hex').slice(0, 12), 16);

export const holderCountAt = (instanceCount: number, percent: number): number =>
  Math.ceil((instanceCount * percent) / 100);

/** A new app has no cut, so all its instances are controls until it joins the rollout. */
export const newApp = (app: string): AppProgress => ({
  app,
  cut: null,
  reportCut: null,
  controlCut: minRank,
  picked: [],
  hasWorked: false,
});

export const waitsForLastStage = ({ cut }: AppProgress): boolean => cut === null;

/** Lets a waiting app join in the middle of a stage. Its holders are then picked by name. */
export const joinEarly = (app: AppProgress): AppProgress => ({ ...app, cut: belowAllRanks });

/** The caller may pass the rank if it has already computed it. */
export type RoleLookup = (name: InstanceName, rank?: number) => Role;

export function rolesOf({ rolloutId, percent, apps }: Pick<Progress, 'rolloutId' | 'percent' | 'apps'>): RoleLookup {
  const byApp = new Map(apps.map((app) => [app.app, app]));
  const pickedByApp = new Map(apps.map(({ app, picked }) => [app, new Set(picked.map(({ instance }) => instance))]));
  // In an app of two instances, the lower rank may be near `maxRank`. As a cut, it would include most instances that
  // start later, so the cut is limited to the stage's share of all ranks.
  const maxCut = (maxRank * percent) / 100;
  return (name, rank = rankOf(rolloutId, name)) => {
    const isPicked = pickedByApp.get(name.app)?.has(name.instance);
    if (isPicked) return 'holder';
    const app = byApp.get(name.app);
    const cut = Math.min(app?.cut ?? belowAllRanks, maxCut);
    // The last stage reaches every instance, even in an app that has no cut.
    const hasChange = percent === 100 || rank <= cut;
    const reportCut = app?.reportCut ?? maxRank;
    if (hasChange) return rank <= reportCut ? 'holder' : 'unjudged-holder';
    return app && isControl(rank, app, percent) ? 'control' : 'none';
  };
}

function isControl(rank: number, { controlCut, reportCut, picked }: AppProgress, percent: number): boolean {
  if (controlCut !== undefined) return rank >= controlCut;
  // Release 0.4.0 stored no `controlCut`, so all other instances are controls. Without their reports, the instances
  // that reconnect during the upgrade would look like replacements for lost holders.
  // The exception is an app with over `maxReportersPerApp` instances. That release stored no size either, but such an
  // app has a `reportCut`, or more picks than this stage would make in an app of that size.
  const canAllReport = reportCut === null && picked.length <= holderCountAt(maxReportersPerApp, percent);
  return canAllReport;
}

/**
 * Returns a fingerprint that changes whenever the role of an instance may have changed, so that a node knows when to
 * assign the roles again. `cut` and `reportCut` select other instances only when a stage starts, so the stage's number
 * stands for them.
 */
export function selectionOf({ stage, apps }: Progress): string {
  const selections = apps.map(({ controlCut, picked }) => [controlCut, picked.map(({ instance }) => instance)]);
  return JSON.stringify([stage, selections]);
}
