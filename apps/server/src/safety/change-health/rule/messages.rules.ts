// Describes a failure of an app in a sentence for users. The cluster stores only a `Failure`, whose fields
// window.rules.ts describes, and whose kinds failure-kinds.rules.ts lists. The sentences say "after the change",
// because timing does not prove a cause.
import { noCount } from '../../instances/counters.rules';
import { describeScope, restartedGroup, wholeApp } from '../../judging/groups.rules';
import { goodbyeAdvice } from '../../judging/losses.rules';
import { describeCounts, kindOf } from '../../judging/signals.rules';
import type { Failure } from './window.rules';

/**
 * An outcome is a kind of job that a service counts under a name of its choice. Such a name must not leave the cluster
 * in a webhook, so this reduces the signal `outcomes:send-mail` to `outcomes`.
 */
export const withoutOutcomeName = (failure: Failure): Failure => ({ ...failure, signal: kindOf(failure.signal) });

function describeEvidence({ signal, key, before = noCount, after }: Failure, circumstance: string): string {
  // In the named cases, `after` counts instances. In the default case, it counts events, such as responses.
  const instances = `${after.bad} of ${after.all} ${after.all === 1 ? 'instance' : 'instances'}`;
  switch (signal) {
    case 'losses':
      return `${instances} crashed or went silent ${circumstance}`;
    case 'exits':
      return `${instances} exited ${circumstance}`;
    case 'listener':
      return `a listener for ${key} failed on ${instances} ${circumstance}`;
    case 'parse':
      return `${instances} could not parse ${key} ${circumstance}`;
    case 'reload':
      return `${instances} could not reload ${key} ${circumstance}`;
    case 'crash':
      return `the service failed with ${key} on ${instances} ${circumstance}`;
    default:
      // A published change reaches every instance, so there is no work without it.
      return describeCounts(signal, { with: after, without: noCount, before }, circumstance);
  }
}

/**
 * Returns a sentence such as "web: 98 of 98 responses failed after the change, 0 of 3,260 before." `changeIndex` is the
 * log index of the suspected change, if there is one.
 */
export function describeFailure(app: string, failure: Failure, changeIndex: number | undefined): string {
  const { group = wholeApp, afterRestart = [] } = failure;
  if (changeIndex === undefined)
    return `${describeScope(app, group)}: ${describeEvidence(failure, 'in this incident')}.`;
  // `afterRestart` lists the suspected changes that the app began to use only when it restarted.
  const isAfterRestart = afterRestart.includes(changeIndex);
  if (!isAfterRestart) return `${describeScope(app, group)}: ${describeEvidence(failure, 'after the change')}.`;
  // The sentence blames the restart instead of the change, because new code may have arrived with it. It therefore need
  // not name `restartedGroup`, which is no real label but stands for the instances that have restarted.
  const scope = describeScope(app, group === restartedGroup ? wholeApp : group);
  return `${scope} got worse after the restart that first used this change: ${describeEvidence(failure, 'afterwards')}.`;
}

/** Returns a sentence to append if the crashes may have been ordinary shutdowns by SIGTERM. */
export const adviseOn = ({ mayBeSigterm }: Failure): string => (mayBeSigterm ? ` ${goodbyeAdvice}` : '');

/** Describes a change that would be suspected of a failure, had the app not worked well after it. */
export const describeLessLikely = (app: string): string =>
  `${app} worked well with this change, and began to fail later. This change is a less likely cause.`;

/** Describes a failure that was already ongoing at the time of the change. */
export const describePriorFailure = (app: string, failure: Failure): string =>
  `${app} was already failing: ${describeEvidence({ ...failure, before: undefined }, 'at the time')}.`;
