// Detects a change that makes processes shut down cleanly, for example because it disables their only task. A clean
// exit (`hasLeft`) is normally no evidence against a change. It becomes a finding if every holder (a process that has
// the change) exits within a minute of receiving it. A finding is only a reason to wait until it is conclusive, which
// this one is if no holder has stayed up three minutes later.
//
// An `AppView` is one app in a trial, which is the period in which a change is judged. See trial.rules.ts.
// `scaleToStage` shortens a period if the stage lasts under ten minutes.
// Times are epoch milliseconds on the leader's clock.
import { listNames } from '../../common/problems/list-names';
import { earlyLossMs, replacementMs } from './losses.rules';
import { instancesOf, type ObservedProcess } from './process.rules';
import { type AppView, type Finding, scaleToStage } from './trial.rules';

/** A process that is younger than this when it receives the change may be a cron job, which exits once it is done. */
const establishedMs = 120_000;

/** `roleSince` is when the holder received the change. */
const hasExitedEarly = ({ hasLeft, lastSeenAt, roleSince }: ObservedProcess): boolean =>
  hasLeft && lastSeenAt - roleSince <= earlyLossMs;

/** Returns one finding, or none. */
export function judgeExits({ trial, app, processes, now }: AppView): readonly Finding[] {
  // A holder that was told to end shows nothing, neither for the change nor against it.
  const holders = processes.filter(({ role, wasStopped }) => role === 'holder' && !wasStopped);
  // The processes of a short-lived app, such as a cron job, kept ending before the change too. In any other app, one
  // holder that did not exit early shows that the change does not stop every process.
  if (app.isShortLived || !holders.every(hasExitedEarly)) return [];
  const minAgeMs = scaleToStage(establishedMs, trial);
  const established = holders.filter(({ startedAt, roleSince }) => roleSince - startedAt >= minAgeMs);
  if (established.length === 0) return [];

  // The exits may be part of a redeployment, so the orchestrator gets the time to start replacements.
  const conclusiveAt = findEndOfFirstHolders(established) + replacementMs;
  const names = listNames(instancesOf(holders));
  const text = `${app.app}: every instance that took the change exited within a minute: ${names}.`;
  return [{ isConclusive: now >= conclusiveAt, text, conclusiveAt }];
}

/**
 * Returns when the last of the holders that got the change first has exited. Another instance may get the change after
 * that, and its exit must not prolong the wait.
 */
function findEndOfFirstHolders(holders: readonly ObservedProcess[]): number {
  const firstReceivedAt = Math.min(...holders.map(({ roleSince }) => roleSince));
  const firstHolders = holders.filter(({ roleSince }) => roleSince - firstReceivedAt <= earlyLossMs);
  return Math.max(...firstHolders.map(({ lastSeenAt }) => lastSeenAt));
}
