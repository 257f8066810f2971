import { formatTimeSpan } from '../time/time-span';

interface SuspectTimes {
  readonly publishedAt: string;
  /** Set if the app first used the change at a restart. */
  readonly restartedAt?: string | undefined;
  readonly failedAt: string;
}

/** Says how close a suspect was to the onset of a failure: `published 84 seconds before the failure`. */
export function describeDistanceFromOnset({ publishedAt, restartedAt, failedAt }: SuspectTimes): string {
  const distanceMs = Date.parse(failedAt) - Date.parse(restartedAt ?? publishedAt);
  const distance = distanceMs < 1_000 ? 'just' : formatTimeSpan(distanceMs);
  return `${restartedAt === undefined ? 'published' : 'first used at a restart'} ${distance} before the failure`;
}
