import { type OffsetAt, offsetsOfZone } from '@config-guardian/values';

export interface TimeZone {
  /** The IANA name. */
  readonly name: string;
  readonly offsetAt: OffsetAt;
}

export const utc: TimeZone = { name: 'UTC', offsetAt: () => 0 };

export function namedZone(name: string): TimeZone | undefined {
  const offsetAt = offsetsOfZone(name);
  return offsetAt && { name, offsetAt };
}

/**
 * Returns the time zone that `TZ` names, or else that of the machine. Returns undefined if `Intl` does not know it,
 * where `Date` would silently use UTC.
 */
export function localZone(): TimeZone | undefined {
  const setting = process.env['TZ']?.replace(/^:/, '');
  if (setting === '') return utc;
  // Node accepts `+03:00` as a name, but the C library does not.
  if (setting !== undefined && (/^[+-]/.test(setting) || !offsetsOfZone(setting))) return undefined;
  const { timeZone } = new Intl.DateTimeFormat('en', { timeZone: setting }).resolvedOptions();
  // Despite its declared type, the name is undefined if Node has none for the machine's zone.
  return timeZone ? namedZone(timeZone) : undefined;
}
