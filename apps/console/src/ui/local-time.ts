import { instantsOf, nearestInstant, parseWallClock, wallClockText } from '@config-guardian/values';

/** The value of a half-filled date and time field. Browsers report such a field as empty. */
export const incompleteDateTime = 'incomplete';

export const localOffsetAt = (epochMs: number): number => 0 - new Date(epochMs).getTimezoneOffset() * 60_000;

/** Formats a timestamp as the value of a date and time field, in the browser's time zone. */
export function toDateTimeField(time: string | null): string {
  if (time === null) return '';
  const epochMs = Date.parse(time);
  // The time may come from a link, and `Date` turns February 30 into March 2.
  const isValid = !Number.isNaN(epochMs) && parseWallClock(`${time.slice(0, 10)}T00:00`) !== undefined;
  return isValid ? wallClockText(epochMs + localOffsetAt(epochMs)) : incompleteDateTime;
}

/**
 * Parses a field's value as a wall-clock time. Years with a leading zero are rejected, because the field contains
 * 0002, 0020 and 0202 while the user types 2026.
 */
const parseFieldWallClock = (value: string): number | undefined =>
  value.startsWith('0') ? undefined : parseWallClock(value);

/**
 * The instants that a field's value can mean, in epoch milliseconds: two in the hour that repeats when daylight saving
 * time ends, and none if the value is empty or invalid.
 */
export function possibleInstantsOf(value: string): readonly number[] {
  const wallMs = parseFieldWallClock(value);
  return wallMs === undefined ? [] : instantsOf(wallMs, localOffsetAt);
}

/** Converts a field's value to an ISO timestamp. If the time occurs twice, returns the first occurrence. */
export function fromDateTimeField(value: string): string | undefined {
  const [first] = possibleInstantsOf(value);
  return first === undefined ? undefined : new Date(first).toISOString();
}

/** Why a field's value is not a point in time. An empty field has no error. */
export function validateDateTimeField(value: string): string | undefined {
  if (value === '' || possibleInstantsOf(value).length > 0) return undefined;
  const wallMs = parseFieldWallClock(value);
  if (wallMs === undefined) return 'Enter a complete, valid date and time';
  const nearest = toDateTimeField(new Date(nearestInstant(wallMs, localOffsetAt)).toISOString());
  return `${value.slice(11)} does not exist on that day because the clocks go forward. Use ${nearest.slice(11)} instead.`;
}
