// States in one sentence what is known about each app of a rollout: a failure if there is one, or else why evidence is
// missing, or else whether its counts show enough good work. A holder is an instance that has the change.
// ../rule/progress.rules.ts describes the fields of an app.
import { listNames } from '../../../common/problems/list-names';
import { instancesOf } from '../../judging/process.rules';
import { describeCounts, isResponsesOrOutcomes } from '../../judging/signals.rules';
import { describeUnusableMetrics, minCounts, waysToCount } from '../rule/coverage.rules';
import type { AppProgress } from '../rule/progress.rules';
import { describeRestartingHolders } from '../rule/restarts.rules';
import type { Row } from './findings.rules';
import { hasRejectedOrCrashed } from './recovery.rules';

/**
 * The most urgent first. A row's finding gives `worse` and `failing-anyway`: see findings.rules.ts.
 * - `worse`: the holders do badly, and the controls do not.
 * - `lost`: a holder has rejected the change, crashed or gone silent.
 * - `failing-anyway`: the holders do badly, but the app also does without the change.
 * - `not-measured`: the app sends no counts, or none of requests or jobs.
 * - `few-responses`: its counts are not enough to call the change safe.
 * - `good`: they are enough.
 * - `unread`: no holder has used the change yet, or some need a restart to use it (`pendingHolders`).
 * - `pending`: no report has arrived yet. This is unrelated to pending restarts.
 */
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

type Conclusion = Pick<Assessment, 'code' | 'message'>;

const notMeasured = `It sends no counts, so failed requests cannot halt the rollout. Use ${waysToCount}.`;

const noWorkCounted =
  "No request or job has been counted. If it handles some, check the SDK's middleware or the agent's log.";

/** `size` is the number of instances that can take part, and `picked` lists those that were chosen as holders. */
const takesPart = ({ size = 0, picked }: AppProgress): boolean => size + picked.length > 0;

/** A row has one app's counts for one signal. `rows` is sorted by importance, so each app is assessed by its first. */
export function assessApps(
  apps: readonly AppProgress[],
  rows: readonly Row[],
  { isHalted = false } = {},
): readonly Assessment[] {
  return apps
    .filter(takesPart)
    .map((app) => {
      const topRow = rows.find((row) => row.app === app.app);
      const conclusion = findFailure(app, topRow, isHalted) ?? explainMissingEvidence(app) ?? assessCounts(app, topRow);
      return { app: app.app, signal: topRow?.signal ?? null, ...conclusion };
    })
    .sort((a, b) => assessmentCodes.indexOf(a.code) - assessmentCodes.indexOf(b.code));
}

const describeRow = (row: Row): string => `${describeCounts(row.signal, row)}.`;

function findFailure(app: AppProgress, row: Row | undefined, isHalted: boolean): Conclusion | undefined {
  if (row?.finding === 'worse') return { code: 'worse', message: describeRow(row) };
  const lost = listLostHolders(app, isHalted);
  if (lost.length > 0)
    return { code: 'lost', message: `Rejected the change, crashed or went silent: ${listNames(lost)}.` };
  if (row?.finding === 'failing-anyway') return { code: 'failing-anyway', message: describeRow(row) };
  return undefined;
}

/** A failed holder that a new process has replaced is listed only after a halt, which it may have caused. */
function listLostHolders({ picked }: AppProgress, isHalted: boolean): readonly string[] {
  const failed = picked.filter(hasRejectedOrCrashed);
  return instancesOf(isHalted ? failed : failed.filter(({ isReplaced }) => !isReplaced));
}

function explainMissingEvidence(app: AppProgress): Conclusion | undefined {
  const { picked, sendsCounts, isRead, pendingHolders, restartingHolders } = app;
  if (picked.length === 0) return { code: 'pending', message: 'The change has not reached this app.' };
  // The first report of a holder sets `sendsCounts` to true or false.
  if (sendsCounts === undefined) return { code: 'pending', message: 'No instance with the change has reported.' };
  // Of the holders that needed a restart, `restartingHolders` have stopped for it and are not healthy again yet.
  if (pendingHolders && restartingHolders)
    return { code: 'unread', message: describeRestartingHolders(restartingHolders) };
  if (pendingHolders) return { code: 'unread', message: `Waiting for a restart: ${listNames(pendingHolders)}.` };
  if (!isRead)
    return { code: 'unread', message: 'No instance has read the change, so its work says nothing about it.' };
  if (!sendsCounts)
    return { code: 'not-measured', message: app.hasUnusableMetrics ? describeUnusableMetrics([app.app]) : notMeasured };
  return undefined;
}

/** Decides whether an app without failures has done enough work to call the change safe. */
function assessCounts(app: AppProgress, row: Row | undefined): Conclusion {
  // The first row is the app's main signal. Responses and outcomes (the results of jobs) sort first, so any other
  // signal there means that no request or job was counted.
  // `hasWorked` says whether the holders have had enough successes with the change. Releases before 0.8.0 left it
  // undefined, so only false counts against the app.
  const hasCountedWork = row ? isResponsesOrOutcomes(row.signal) : app.hasWorked !== false;
  if (!hasCountedWork) return { code: 'not-measured', message: noWorkCounted };
  if (!row) return { code: 'pending', message: 'There are no counts for this app.' };
  // The row has this flag while the rollout runs, and the app once it has finished.
  const isIdle = row.hasStoppedWorking || app.hasStoppedWorking;
  if (isIdle)
    return { code: 'few-responses', message: 'The instances with the change have stopped reporting requests or jobs.' };
  // A change request can list signals whose failures do not count.
  if (row.finding === 'ignored')
    return {
      code: 'few-responses',
      message: 'Its main signal is ignored, so its counts cannot show that the change is safe.',
    };
  // The row's count alone is not enough: it includes refusals (3xx and 4xx), and the work of holders that use only a
  // part of the change. `hasWorked` excludes both.
  const hasEnoughWork = row.with.all >= minCounts.responses && app.hasWorked !== false;
  if (hasEnoughWork) return { code: 'good', message: describeRow(row) };
  return { code: 'few-responses', message: 'Too few responses or outcomes with the change to call it safe.' };
}
