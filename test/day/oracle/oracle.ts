import { countsRequests, type History, takesTurns } from '../history';
import { checkAlarms } from './alarms';
import { checkCounts, checkHarmlessChanges, checkOperations } from './calm';
import { checkConvergence } from './convergence';
import type { Finding } from './finding';
import { checkFalseGreen, checkGreen, checkNeverGreen } from './green';
import { checkLimits } from './limits';
import { checkRecoveries } from './recoveries';
import { checkRestores } from './restores';
import { checkStages } from './stages';
import { checkStops } from './stops';
import { checkCulprits, checkProvenChanges } from './suspects';
import { Timeline } from './timeline';
import { checkTurns } from './turns';

const forEverySetup = [checkRestores, checkOperations, checkCounts, checkHarmlessChanges, checkCulprits];
const forCountedRequests = [checkAlarms, checkFalseGreen, checkGreen, checkProvenChanges, checkRecoveries, checkStages];
const forTurns = [checkTurns, checkLimits, checkConvergence, checkStops];

/** Compares the product's statements with the truth. Returns every occasion on which a check applied, in order of time. */
export function judgeDay(history: History): readonly Finding[] {
  const { setup } = history.plan;
  const day = new Timeline(history);
  const applicable = [
    ...forEverySetup,
    ...(countsRequests(setup) ? forCountedRequests : [checkNeverGreen]),
    ...(takesTurns(setup) ? forTurns : []),
  ];
  return applicable.flatMap((check) => check(day)).sort((a, b) => a.at - b.at);
}
