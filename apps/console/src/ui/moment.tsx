import { isRepeated, offsetsOfZone, offsetText } from '@config-guardian/values';
import { localOffsetAt } from './local-time';

const exactly = { dateStyle: 'medium', timeStyle: 'short' } as const;

/** Adds the offset to a time that the clocks repeat. */
function inZone(time: string, timeZone?: string): string {
  const epochMs = Date.parse(time);
  const text = new Intl.DateTimeFormat(undefined, { ...exactly, ...(timeZone && { timeZone }) }).format(epochMs);
  const offsetAt = (timeZone === undefined ? undefined : offsetsOfZone(timeZone)) ?? localOffsetAt;
  return isRepeated(epochMs, offsetAt) ? `${text} (UTC${offsetText(offsetAt(epochMs))})` : text;
}

export const ownTimeZone = (): string => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** The time where the author is, unless the clocks of the reader show the same. */
export function timeThere(time: string, timeZone: string | null): string | undefined {
  if (timeZone === null) return undefined;
  const there = inZone(time, timeZone);
  return there === inZone(time) ? undefined : `${there} in ${timeZone.replaceAll('_', ' ')}`;
}

interface MomentProps {
  readonly time: string;
  /** In which its author meant it. */
  readonly timeZone: string | null;
}

/** A time that was chosen, by the reader's clock. */
export function Moment({ time, timeZone }: MomentProps) {
  const there = timeThere(time, timeZone);
  return (
    <>
      <time dateTime={time}>{inZone(time)}</time>
      {there !== undefined && <span className="mark">{there}</span>}
    </>
  );
}

/** Shows the times in a text of the node by the reader's clock. Not for what people wrote. */
export const withOwnTimes = (text: string): string =>
  text.replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => inZone(time));
