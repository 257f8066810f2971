// Tells the kinds of an app's failures apart, by their `signal`. window.rules.ts defines `Failure`.
// - Failed work, such as `responses`. See failed-work.rules.ts.
// - Ended processes: `losses` and `exits`. See ended-processes.rules.ts.
// - A config that could not be applied: a `listener` threw, the client could not `parse` the value, or an agent's
//   service failed to `reload` or had a `crash`. Only these have the config's `key`. See reported-failures.rules.ts.
import type { Failure } from './window.rules';

/**
 * The share of an app's instances on which agents must report a failure for it to be an outage. An agent also reports
 * `crash` for a running service that turns unhealthy, which one instance of many may do at any time.
 */
export const minUnhealthyShare = 0.2;

/** An agent reports these when its service crashes or fails to reload. It cannot tell which config is the cause. */
export const isServiceFailure = ({ signal }: Pick<Failure, 'signal'>): boolean =>
  signal === 'reload' || signal === 'crash';

/** `losses` are processes that crashed or went silent, and `exits` are clean shutdowns of all of an app's processes. */
export const hasEndedProcesses = ({ signal }: Pick<Failure, 'signal'>): boolean =>
  signal === 'losses' || signal === 'exits';

/** Failing responses and ended processes can explain any other failure of work. */
export const explainsOtherSignals = (failure: Failure): boolean =>
  failure.signal === 'responses' || hasEndedProcesses(failure);

/** For a failure that agents report, `after` counts instances: the `bad` ones out of `all`. */
export const isServiceOutage = (failure: Failure): boolean =>
  isServiceFailure(failure) && failure.after.bad >= minUnhealthyShare * failure.after.all;

/** If this is false, the failure concerns only one config, and is no evidence against the changes of other configs. */
export const affectsWholeApp = (failure: Failure): boolean => failure.key === undefined || isServiceOutage(failure);
