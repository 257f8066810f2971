// Finds the failures that processes report themselves. Their kinds are `parse` (a config that could not be parsed),
// `listener` (a listener that threw), and `crash` and `reload` (a service that crashed or failed to reload under its
// agent, `cg agent`).
//
// window.rules.ts defines the terms. An `AppContext` is the input for judging one app, and a `Symptom` is evidence of a
// failure (see app-context.rules.ts). Times are on the leader's clock.
import { groupBy } from '../../../common/group-by';
import { instancesOf, silentAfterMs } from '../../judging/process.rules';
import { withRestartChanges } from './app-context.rules';
import type { AppContext, Symptom } from './app-context.rules';
import { clockToleranceMs } from './evidence.rules';
import type { ReportedFailure, WatchedProcess } from './evidence.rules';
import { isServiceFailure, minUnhealthyShare } from './failure-kinds.rules';
import { isInRollout } from './rollout-holders.rules';
import type { NotedChange } from './window.rules';

interface FailureReport extends ReportedFailure, Pick<WatchedProcess, 'instance'> {
  /** Set if the service failed to start with the value, in its turn. */
  readonly isFailedRestart?: true;
}

/** Returns the last change of each config, oldest first. */
function lastChangesOf(keys: ReadonlySet<string>, changes: readonly NotedChange[]): readonly NotedChange[] {
  const lastByKey = new Map<string, NotedChange>();
  for (const change of changes) for (const key of change.keys) if (keys.has(key)) lastByKey.set(key, change);
  return [...new Set(lastByKey.values())].sort((a, b) => a.index - b.index);
}

/** Returns the processes that have neither said goodbye nor gone silent. */
export const runningOf = ({ processes, now }: AppContext): readonly WatchedProcess[] =>
  processes.filter(({ hasLeft, lastSeenAt }) => !hasLeft && now - lastSeenAt < silentAfterMs);

/** Adds the restarts that failed in a turn, whose processes may no longer run, to the running ones' reports. */
export const failureReportsOf = (
  running: readonly WatchedProcess[],
  { failedRestarts }: AppContext,
): readonly FailureReport[] => [
  ...running.flatMap(({ instance, failures }) => failures.map((failure) => ({ ...failure, instance }))),
  ...failedRestarts.map((failure) => ({ ...failure, isFailedRestart: true as const })),
];

/**
 * One report proves a failure, except for a `crash` outside a restart turn. That may be just one unhealthy instance, so
 * a minimum share of the instances must report it.
 */
export function provesFailure(reports: readonly FailureReport[], running: readonly WatchedProcess[]): boolean {
  if (reports.some(({ kind, isFailedRestart }) => kind !== 'crash' || isFailedRestart)) return true;
  return instancesOf(reports).length >= minUnhealthyShare * instancesOf(running).length;
}

/**
 * An agent cannot tell which value has crashed its service, so a crash during a rollout may be due to the candidate.
 */
const withoutRolloutCrashes = (process: WatchedProcess): WatchedProcess => ({
  ...process,
  failures: process.failures.filter(({ kind, at }) => kind !== 'crash' || !isInRollout(process, at)),
});

/** Returns a symptom for each changed config that a report names. The config's last change is the suspect. */
export function findReportedFailures(context: AppContext): readonly Symptom[] {
  const { window } = context;
  // A change that needed a restart reached the app only then, so it is also listed at the time of that restart.
  const changes = withRestartChanges(context.changes, context.restarts);
  const running = runningOf(context);
  const reported = failureReportsOf(running.map(withoutRolloutCrashes), context).toSorted((a, b) => a.at - b.at);
  const reportsByKey = groupBy(reported, ({ key }) => key);
  // `window.keys` has the latest changed config first. If several configs share a failure, that one gives it its `key`.
  return window.keys.flatMap(({ key }) => {
    const reports = reportsByKey.get(key);
    if (!reports) return [];
    const { kind: signal, at: reportedAt } = reports[0];
    // Different nodes may have timed the change and the report. Without the tolerance, a failure could seem to precede
    // the change that caused it.
    const onsetAt = reportedAt + clockToleranceMs;
    // For a service failure (`crash` or `reload`), an agent names all recently changed configs together, and any of
    // them may be the cause.
    const simultaneous = reported.filter(
      ({ kind, at }) => kind === signal && Math.abs(at - reportedAt) <= clockToleranceMs,
    );
    const suspectedKeys = isServiceFailure({ signal }) ? simultaneous.map((report) => report.key) : [key];
    const earlierChanges = changes.filter(({ at }) => at <= onsetAt);
    // `bad` of `all` instances have the failure.
    const after = { all: instancesOf([...running, ...reports]).length, bad: instancesOf(reports).length };
    return {
      failure: { signal, key, onsetAt, after },
      isConclusive: provesFailure(reports, running),
      changes: lastChangesOf(new Set(suspectedKeys), earlierChanges),
    };
  });
}
