// Describes what an open window shows about its apps now, beyond the verdict on each change.
import { isResponsesOrOutcomes } from '../../judging/signals.rules';
import { describeFailure } from '../rule/messages.rules';
import {
  type Failure,
  type HealthWindow,
  isBlamed,
  isOngoing,
  openSuspectsOf,
  reportMs,
  type WatchedApp,
} from '../rule/window.rules';
import type { AppHealthDto } from './change-health.dto';

/** The changes that the announcement of a failure lists: its suspects, or else the less likely ones. */
const announcedChangesOf = (failure: Failure): readonly number[] =>
  isBlamed(failure) ? failure.suspects : (failure.lessLikely ?? []);

export function findAnnouncedChanges(window: HealthWindow): readonly number[] {
  const unexplained = window.apps.flatMap(({ failures }) => failures.filter((it) => isOngoing(it) && !isBlamed(it)));
  return [...new Set([...openSuspectsOf(window), ...unexplained.flatMap(announcedChangesOf)])];
}

/** Describes the app's ongoing failures that were announced with this change. */
export function describeOngoingFailures(
  { apps }: HealthWindow,
  app: string,
  index: number,
): Pick<AppHealthDto, 'isRecovering' | 'unexplainedFailure'> {
  const ongoing = apps.find((other) => other.app === app)?.failures.filter(isOngoing) ?? [];
  const failures = ongoing.filter((failure) => announcedChangesOf(failure).includes(index));
  const [first] = failures;
  if (!first) return {};
  return {
    ...(ongoing.every(({ recoveringSince }) => recoveringSince !== undefined) && { isRecovering: true }),
    ...(!failures.some(isBlamed) && { unexplainedFailure: describeFailure(app, first, undefined) }),
  };
}

/** Returns the apps for which no request or job has been counted, neither in the window nor before it. */
export function findUncountedApps({ apps, openedAt, observedUntil }: HealthWindow): readonly string[] {
  const hasFirstReports = observedUntil - openedAt >= 2 * reportMs;
  const isUncounted = ({ before = {}, work, failures, suspectedSince }: WatchedApp): boolean =>
    !Object.keys(before).some(isResponsesOrOutcomes) &&
    work.length === 0 &&
    failures.length === 0 &&
    suspectedSince === undefined;
  return hasFirstReports ? apps.filter(isUncounted).map(({ app }) => app) : [];
}
