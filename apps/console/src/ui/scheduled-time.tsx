import { isRepeated, offsetsOfZone, offsetText } from '@config-guardian/values';
import { localOffsetAt } from './local-time';

const dateTimeStyle = { dateStyle: 'medium', timeStyle: 'short', hourCycle: 'h23' } as const;

/** Formats a time in a zone, adding the UTC offset if that time occurs twice. */
export function formatInZone(time: string, timeZone?: string): string {
  const epochMs = Date.parse(time);
  const text = new Intl.DateTimeFormat(undefined, { ...dateTimeStyle, ...(timeZone && { timeZone }) }).format(epochMs);
  const offsetAt = (timeZone === undefined ? undefined : offsetsOfZone(timeZone)) ?? localOffsetAt;
  return isRepeated(epochMs, offsetAt) ? `${text} (UTC${offsetText(offsetAt(epochMs))})` : text;
}

export const localTimeZone = (): string => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** The time in the author's zone, or undefined if it is the same as local time. */
export function formatInAuthorZone(time: string, timeZone: string | null): string | undefined {
  if (timeZone === null) return undefined;
  const authorTime = formatInZone(time, timeZone);
  return authorTime === formatInZone(time) ? undefined : `${authorTime} in ${timeZone.replaceAll('_', ' ')}`;
}

interface ScheduledTimeProps {
  readonly time: string;
  /** The author's time zone. */
  readonly timeZone: string | null;
}

/** A user-chosen time, shown in local time and in the author's zone. */
export function ScheduledTime({ time, timeZone }: ScheduledTimeProps) {
  const authorTime = formatInAuthorZone(time, timeZone);
  return (
    <>
      <time dateTime={time}>{formatInZone(time)}</time>
      {authorTime !== undefined && <span className="mark">{authorTime}</span>}
    </>
  );
}

/** Converts the unquoted timestamps in a server message to local time. Do not use it for text that a user wrote. */
export const localizeTimestamps = (text: string): string =>
  text.replaceAll(/(?<!")\b\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => formatInZone(time));
