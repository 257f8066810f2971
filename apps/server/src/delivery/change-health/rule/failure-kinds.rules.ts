// Tells the kinds of an app's failures apart, by their `signal`:
// - Failed work, such as `responses`. See failed-work.rules.ts.
// - Ended processes: `losses` and `exits`. See ended-processes.rules.ts.
// - A config that could not be applied: `listener`, `parse`, `reload` and `crash`. Only these failures have a `key`.
//   See reported-failures.rules.ts.
import type { Failure } from './window.rules';

/**
 * An agent also reports `crash` for a running service that turns unhealthy. One instance of many may do so at any time,
 * so it takes this share of the instances to count.
 */
export const minUnhealthyShare = 0.2;

/** An agent reports these when its service crashes or fails to reload. It cannot tell which config is the cause. */
export const isServiceFailure = ({ signal }: Pick<Failure, 'signal'>): boolean =>
  signal === 'reload' || signal === 'crash';

/** `losses` are processes that crashed or went silent, and `exits` are clean shutdowns of all of an app's processes. */
export const hasEndedProcesses = ({ signal }: Pick<Failure, 'signal'>): boolean =>
  signal === 'losses' || signal === 'exits';

/** Returns whether agents have reported a failure on enough instances to affect the app as a whole. */
export const isServiceOutage = (failure: Failure): boolean =>
  isServiceFailure(failure) && failure.after.bad >= minUnhealthyShare * failure.after.all;

/** Otherwise, the failure concerns only one config, and is no evidence against the changes of other configs. */
export const affectsWholeApp = (failure: Failure): boolean => failure.key === undefined || isServiceOutage(failure);
