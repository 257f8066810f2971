import { isRepeated, offsetsOfZone, offsetText } from '@config-guardian/values';
import { localOffsetAt } from './local-time';

const exactly = { dateStyle: 'medium', timeStyle: 'short' } as const;

/** Formats a time in a zone, adding the UTC offset if that time occurs twice. */
function inZone(time: string, timeZone?: string): string {
  const epochMs = Date.parse(time);
  const text = new Intl.DateTimeFormat(undefined, { ...exactly, ...(timeZone && { timeZone }) }).format(epochMs);
  const offsetAt = (timeZone === undefined ? undefined : offsetsOfZone(timeZone)) ?? localOffsetAt;
  return isRepeated(epochMs, offsetAt) ? `${text} (UTC${offsetText(offsetAt(epochMs))})` : text;
}

export const ownTimeZone = (): string => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** The time in the author's zone, or undefined if it is the same as local time. */
export function timeThere(time: string, timeZone: string | null): string | undefined {
  if (timeZone === null) return undefined;
  const there = inZone(time, timeZone);
  return there === inZone(time) ? undefined : `${there} in ${timeZone.replaceAll('_', ' ')}`;
}

interface MomentProps {
  readonly time: string;
  /** The author's time zone. */
  readonly timeZone: string | null;
}

/** A user-chosen time, shown in local time and in the author's zone. */
export function Moment({ time, timeZone }: MomentProps) {
  const there = timeThere(time, timeZone);
  return (
    <>
      <time dateTime={time}>{inZone(time)}</time>
      {there !== undefined && <span className="mark">{there}</span>}
    </>
  );
}

/** Converts the timestamps in a node's message to local time. Not for user-written text. */
export const withOwnTimes = (text: string): string =>
  text.replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => inZone(time));
