// Finds the failures that processes report themselves. Their kinds are `parse` (a config that could not be parsed),
// `listener` (a listener that threw), and `crash` and `reload` (a service that crashed or failed to reload under its
// agent, `cg agent`).
//
// window.rules.ts defines the terms. An `AppContext` is the input for judging one app, and a `Symptom` is evidence of a
// failure (see app-context.rules.ts). Times are on the leader's clock.
import { groupBy } from '../../../common/group-by';
import { instancesOf, silentAfterMs } from '../../judging/process.rules';
import type { AppContext, Symptom } from './app-context.rules';
import { findChangesOf } from './ended-processes.rules';
import { clockToleranceMs, type ReportedFailure, type WatchedProcess } from './evidence.rules';
import { isServiceFailure, minUnhealthyShare } from './failure-kinds.rules';
import { isInRollout } from './rollout-holders.rules';
import type { AppProcess } from './running-values.rules';
import { type NotedChange, reportMs, type UntestedChange } from './window.rules';

interface FailureReport extends ReportedFailure, Pick<WatchedProcess, 'instance'> {
  /** Set if the service failed to start in its turn: the log index of the value. */
  readonly index?: number;
}

/** Returns the processes that have neither said goodbye nor gone silent. */
export const runningOf = ({ processes, now }: AppContext): readonly AppProcess[] =>
  processes.filter(({ hasLeft, lastSeenAt }) => !hasLeft && now - lastSeenAt < silentAfterMs);

/** Adds the restarts that failed in a turn, whose processes may no longer run, to the running ones' reports. */
export const failureReportsOf = (
  running: readonly WatchedProcess[],
  { failedRestarts }: Pick<AppContext, 'failedRestarts'>,
): readonly FailureReport[] => [
  ...running.flatMap(({ instance, failures }) => failures.map((failure) => ({ ...failure, instance }))),
  ...failedRestarts,
];

/**
 * One report proves a failure, except for a `crash` outside a restart turn. That may be just one unhealthy instance, so
 * a minimum share of the instances must report it.
 */
export function provesFailure(reports: readonly FailureReport[], running: readonly WatchedProcess[]): boolean {
  if (reports.some(({ kind, index }) => kind !== 'crash' || index !== undefined)) return true;
  return instancesOf(reports).length >= minUnhealthyShare * instancesOf(running).length;
}

/**
 * An agent cannot tell which value has crashed its service, so a crash during a rollout may be due to the candidate.
 */
const withoutRolloutCrashes = (process: WatchedProcess): WatchedProcess => ({
  ...process,
  failures: process.failures.filter(({ kind, at }) => kind !== 'crash' || !isInRollout(process, at)),
});

/** Returns the processes that the instance of a report had at that time. */
const findSourcesOf = ({ instance, at }: FailureReport, { processes }: AppContext): readonly AppProcess[] =>
  processes.filter(
    (process) => process.instance === instance && process.startedAt <= at && at <= process.lastSeenAt + reportMs,
  );

/**
 * A failed service is explained by all untested changes that it ran, which can be more than its turn was for. A value
 * that could not be parsed or started with is a suspect itself, even if it has worked elsewhere.
 */
function findNamedChanges(
  reports: readonly FailureReport[],
  onsetAt: number,
  context: AppContext,
): readonly UntestedChange[] {
  const { changes, untested, restarts } = context;
  const isNamedBy = ({ key, index = Infinity }: FailureReport, change: NotedChange): boolean =>
    change.keys.includes(key) && change.index <= index && change.at <= onsetAt;
  const ofService = reports.filter(({ kind }) => isServiceFailure({ signal: kind }));
  const named = untested.filter((change) => ofService.some((report) => isNamedBy(report, change)));
  const sources = ofService.flatMap((report) => findSourcesOf(report, context));
  const run = sources.length > 0 ? findChangesOf(sources, context) : [];
  if (named.length + run.length > 0) return [...new Set([...named, ...run])];
  const newestFirst = [...untested, ...changes, ...restarts.map(({ change }) => change)].sort(
    (a, b) => b.index - a.index,
  );
  const exact = reports.filter((report) => report.index !== undefined || !ofService.includes(report));
  return [...new Set(exact.flatMap((report) => newestFirst.find((change) => isNamedBy(report, change)) ?? []))];
}

/** Returns a symptom for each changed config that a report names. */
export function findReportedFailures(context: AppContext): readonly Symptom[] {
  const { window } = context;
  const running = runningOf(context);
  // A service restarts with its latest values, which can include a candidate that its turn was not for.
  const failedRestarts = context.failedRestarts.filter(
    (failed) => !findSourcesOf(failed, context).some((process) => isInRollout(process, failed.at)),
  );
  const reported = failureReportsOf(running.map(withoutRolloutCrashes), { failedRestarts }).toSorted(
    (a, b) => a.at - b.at,
  );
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
    const related = isServiceFailure({ signal }) ? simultaneous : reports;
    // `bad` of `all` instances have the failure.
    const after = { all: instancesOf([...running, ...reports]).length, bad: instancesOf(reports).length };
    return {
      failure: { signal, key, onsetAt, after },
      isConclusive: provesFailure(reports, running),
      changes: findNamedChanges(related, onsetAt, context),
    };
  });
}
