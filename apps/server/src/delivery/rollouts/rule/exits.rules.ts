// A goodbye is no evidence against a change, unless every process that takes the change soon exits.
import { listNames } from '../../../common/problems/list-names';
import { scaleToStage } from './comparison.rules';
import type { Finding } from './comparison.rules';
import { instancesOf } from './evidence.rules';
import { earlyMs, replacementMs } from './losses.rules';
import type { AppView } from './losses.rules';

const establishedMs = 120_000;

export function judgeExits({ rollout, app, processes, turns, now }: AppView): readonly Finding[] {
  const holders = processes.filter(({ role }) => role === 'holder');
  const haveAllExited = holders.every(
    ({ hasLeft, lastSeenAt, roleSince }) => hasLeft && lastSeenAt - roleSince <= earlyMs,
  );
  // A holder that exits in its turn has been asked to.
  if (app.isShortLived || !haveAllExited || turns?.restarting.length) return [];
  // A process that had only just started may be a job that has simply finished.
  const established = holders.filter(
    ({ startedAt, roleSince }) => roleSince - startedAt >= scaleToStage(establishedMs, rollout),
  );
  if (established.length === 0) return [];
  // An older instance replaces the first holders after two minutes. If it exits too, the wait does not start again.
  const firstPickAt = Math.min(...established.map(({ roleSince }) => roleSince));
  const firstHolders = established.filter(({ roleSince }) => roleSince - firstPickAt <= earlyMs);
  const haltsAt = Math.max(...firstHolders.map(({ lastSeenAt }) => lastSeenAt)) + replacementMs;
  const text = `${app.app}: every instance that took the change exited within a minute: ${listNames(instancesOf(holders))}.`;
  return [{ isConclusive: now >= haltsAt, text, haltsAt }];
}
