// States in one sentence what is known about each app of a rollout.
import { listNames } from '../../../common/problems/list-names';
import { minCounts } from '../rule/coverage.rules';
import { instancesOf } from '../rule/evidence.rules';
import type { AppProgress } from '../rule/progress.rules';
import { countsMainWork, describeCounts } from '../rule/signals.rules';
import type { Row } from './findings.rules';
import { hasFailed } from './recovery.rules';

/** The most urgent first. */
export const assessmentCodes = [
  'worse',
  'lost',
  'failing-anyway',
  'not-measured',
  'few-responses',
  'good',
  'unread',
  'pending',
] as const;

export interface Assessment {
  readonly app: string;
  readonly code: (typeof assessmentCodes)[number];
  readonly signal: string | null;
  readonly message: string;
}

const notMeasured =
  'It sends no counts, so failed requests cannot halt the rollout. ' +
  'Start its agent with --metrics URL, or use a current Node SDK with signals on.';

/** Skips the apps that cannot take part. A row has one app's counts for one signal, and an app's main row is its first. */
export function assessApps(
  apps: readonly AppProgress[],
  rows: readonly Row[],
  { isHalted = false } = {},
): readonly Assessment[] {
  return apps
    .filter(({ size = 0, picked }) => size + picked.length > 0)
    .map((app) => {
      const main = rows.find((row) => row.app === app.app);
      return { app: app.app, signal: main?.signal ?? null, ...assess(app, main, isHalted) };
    })
    .sort((a, b) => assessmentCodes.indexOf(a.code) - assessmentCodes.indexOf(b.code));
}

function assess(app: AppProgress, main: Row | undefined, isHalted: boolean): Pick<Assessment, 'code' | 'message'> {
  const counts = main ? `${describeCounts(main.signal, main)}.` : '';
  if (main?.finding === 'worse') return { code: 'worse', message: counts };
  const lost = instancesOf(app.picked.filter((picked) => hasFailed(picked) && (isHalted || !picked.isReplaced)));
  if (lost.length > 0)
    return { code: 'lost', message: `Rejected the change, crashed or went silent: ${listNames(lost)}.` };
  if (main?.finding === 'failing-anyway') return { code: 'failing-anyway', message: counts };
  if (app.picked.length === 0) return { code: 'pending', message: 'The change has not reached this app.' };
  const hasReported = app.sendsCounts !== undefined;
  if (!hasReported) return { code: 'pending', message: 'No instance with the change has reported.' };
  if (!app.isRead)
    return { code: 'unread', message: 'No instance has read the change, so its work says nothing about it.' };
  if (!app.sendsCounts) return { code: 'not-measured', message: notMeasured };
  if (!main) return { code: 'pending', message: 'There are no counts for this app.' };
  if (main.hasStoppedWorking || app.hasStoppedWorking)
    return { code: 'few-responses', message: 'The instances with the change have stopped reporting requests or jobs.' };
  const hasEnoughWork = countsMainWork(main.signal) && main.with.all >= minCounts.responses;
  if (hasEnoughWork && !main.finding) return { code: 'good', message: counts };
  return { code: 'few-responses', message: 'Too few responses or outcomes with the change to call it safe.' };
}
