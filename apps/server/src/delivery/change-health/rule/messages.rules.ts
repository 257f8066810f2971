// Describes a failure of an app in a sentence for users. The log has only its codes and numbers. The sentences say
// "after the change", because timing does not prove a cause.
import { noCount } from '../../instances/counters.rules';
import { describeScope, restartedGroup, wholeApp } from '../../judging/groups.rules';
import { goodbyeAdvice } from '../../judging/losses.rules';
import { describeCounts, kindOf } from '../../judging/signals.rules';
import type { Failure } from './window.rules';

/** Services choose the names of their outcomes, so those must not leave the cluster in a webhook. */
export const withoutOutcomeName = (failure: Failure): Failure => ({ ...failure, signal: kindOf(failure.signal) });

function describeEvidence({ signal, key, before = noCount, after }: Failure, circumstance: string): string {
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
      return describeCounts(signal, { with: after, without: noCount, before }, circumstance);
  }
}

/** Returns a sentence such as "web: 98 of 98 responses failed after the change, 0 of 3,260 before." */
export function describeFailure(app: string, failure: Failure, suspect: number | undefined): string {
  const { group = wholeApp, afterRestart = [] } = failure;
  const isAfterRestart = suspect !== undefined && afterRestart.includes(suspect);
  if (!isAfterRestart) return `${describeScope(app, group)}: ${describeEvidence(failure, 'after the change')}.`;
  // This blames the restart instead of the change, because new code may have arrived with it.
  const scope = describeScope(app, group === restartedGroup ? wholeApp : group);
  return `${scope} is worse after the restart that first used this change: ${describeEvidence(failure, 'since then')}.`;
}

/** Returns a sentence to append if the crashes may have been ordinary shutdowns by SIGTERM. */
export const adviseOn = ({ mayBeSigterm }: Failure): string => (mayBeSigterm ? ` ${goodbyeAdvice}` : '');

export const describeLessLikely = (app: string): string =>
  `${app} worked well after this change, and began to fail right after a later one. This change is a less likely cause.`;

export const describePriorFailure = (app: string, failure: Failure): string =>
  `${app} was already failing: ${describeEvidence({ ...failure, before: undefined }, 'at the time')}.`;
