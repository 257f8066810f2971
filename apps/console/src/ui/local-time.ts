import { instantsOf, nearestInstant, parseWallClock, wallClockText } from '@config-guardian/values';

/** The value of a half-filled date and time field. Browsers report such a field as empty. */
export const incomplete = 'incomplete';

export const localOffsetAt = (epochMs: number): number => 0 - new Date(epochMs).getTimezoneOffset() * 60_000;

/** Formats a timestamp as the value of a date and time field, in the browser's time zone. */
export function toField(time: string | null): string {
  if (time === null) return '';
  const epochMs = Date.parse(time);
  // The time may come from a link, and `Date` turns February 30 into March 2.
  const isValid = !Number.isNaN(epochMs) && parseWallClock(`${time.slice(0, 10)}T00:00`) !== undefined;
  return isValid ? wallClockText(epochMs + localOffsetAt(epochMs)) : incomplete;
}

/** While the user types the year 2026, the field contains 0002, 0020 and 0202. */
const wallClockIn = (value: string): number | undefined => (value.startsWith('0') ? undefined : parseWallClock(value));

/** The instants that a field's value can mean: two if the clocks repeat it, none if it is empty or invalid. */
export function instantsIn(value: string): readonly number[] {
  const wallMs = wallClockIn(value);
  return wallMs === undefined ? [] : instantsOf(wallMs, localOffsetAt);
}

/** The first instant that a field's value can mean. */
export function fromField(value: string): string | undefined {
  const [first] = instantsIn(value);
  return first === undefined ? undefined : new Date(first).toISOString();
}

/** Why a field's value is not a point in time. An empty field has no error. */
export function fieldError(value: string): string | undefined {
  if (value === '' || instantsIn(value).length > 0) return undefined;
  const wallMs = wallClockIn(value);
  if (wallMs === undefined) return 'Enter a complete, valid date and time';
  const nearest = toField(new Date(nearestInstant(wallMs, localOffsetAt)).toISOString());
  return `${value.slice(11)} does not exist on that day because the clocks go forward. Use ${nearest.slice(11)} instead.`;
}
