// A goodbye is no evidence against a change, unless every process that takes the change soon exits.
import { listNames } from '../../common/problems/list-names';
import { earlyLossMs, replacementMs } from './losses.rules';
import { instancesOf } from './process.rules';
import { scaleToStage } from './trial.rules';
import type { AppView, Finding } from './trial.rules';

const establishedMs = 120_000;

export function judgeExits({ trial, app, processes, now }: AppView): readonly Finding[] {
  const holders = processes.filter(({ role }) => role === 'holder');
  const haveAllExited = holders.every(
    ({ hasLeft, lastSeenAt, roleSince }) => hasLeft && lastSeenAt - roleSince <= earlyLossMs,
  );
  if (app.isShortLived || !haveAllExited) return [];
  // A process that had only just started may be a job that has simply finished.
  const established = holders.filter(
    ({ startedAt, roleSince }) => roleSince - startedAt >= scaleToStage(establishedMs, trial),
  );
  if (established.length === 0) return [];
  // An older instance replaces the first holders after two minutes. If it exits too, the wait does not start again.
  const firstPickAt = Math.min(...established.map(({ roleSince }) => roleSince));
  const firstHolders = established.filter(({ roleSince }) => roleSince - firstPickAt <= earlyLossMs);
  const conclusiveAt = Math.max(...firstHolders.map(({ lastSeenAt }) => lastSeenAt)) + replacementMs;
  const text = `${app.app}: every instance that took the change exited within a minute: ${listNames(instancesOf(holders))}.`;
  return [{ isConclusive: now >= conclusiveAt, text, conclusiveAt }];
}
