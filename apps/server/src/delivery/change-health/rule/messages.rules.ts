// The log has only codes and numbers. These sentences say "after", because timing does not prove a cause.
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
  const isAfterRestart = failure.afterRestart?.some((index) => index === suspect);
  if (!isAfterRestart)
    return `${describeScope(app, failure.group ?? wholeApp)}: ${describeEvidence(failure, 'after the change')}.`;
  // New code may have arrived with the restart.
  const scope = describeScope(app, failure.group === restartedGroup ? wholeApp : (failure.group ?? wholeApp));
  return `${scope} is worse after the restart that first used this change: ${describeEvidence(failure, 'since then')}.`;
}

export const adviseOn = ({ mayBeSigterm }: Failure): string => (mayBeSigterm ? ` ${goodbyeAdvice}` : '');

export const describeLessLikely = (app: string): string =>
  `${app} worked well after this change, and began to fail right after a later one. This change is a less likely cause.`;

export const describePriorFailure = (app: string, failure: Failure): string =>
  `${app} was already failing: ${describeEvidence({ ...failure, before: undefined }, 'at the time')}.`;
