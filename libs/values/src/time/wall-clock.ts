/**
 * A wall-clock time is a date and time without a zone. It is represented as the epoch milliseconds at which a UTC clock
 * shows it, so calendar arithmetic on it is not affected by daylight saving time.
 */

/** Returns a zone's offset at an instant, in milliseconds east of UTC. */
export type OffsetAt = (epochMs: number) => number;

export const dayMs = 86_400_000;

/** Parses `2026-12-24T18:00`. Undefined for impossible dates and times, which `Date` would roll over. */
export function parseWallClock(text: string): number | undefined {
  const wallMs = /^\d{4}-\d\d-\d\dT\d\d:\d\d$/.test(text) ? Date.parse(`${text}Z`) : NaN;
  return !Number.isNaN(wallMs) && wallClockText(wallMs) === text ? wallMs : undefined;
}

/** The inverse of `parseWallClock`. */
export const wallClockText = (wallMs: number): string => new Date(wallMs).toISOString().slice(0, -':00.000Z'.length);

/**
 * The instants at which a zone's clocks show this time, earliest first: none if they skip it when they go forward, two if
 * they repeat it when they go back.
 */
export function instantsOf(wallMs: number, offsetAt: OffsetAt): readonly number[] {
  const offsets = new Set([offsetAt(wallMs - dayMs), offsetAt(wallMs + dayMs)]);
  return [...offsets].map((offset) => wallMs - offset).filter((instant) => instant + offsetAt(instant) === wallMs);
}

/** Like `Date`: picks the first of two instants, and resolves a skipped time with the offset before the transition. */
export const nearestInstant = (wallMs: number, offsetAt: OffsetAt): number =>
  instantsOf(wallMs, offsetAt)[0] ?? wallMs - offsetAt(wallMs - dayMs);

/** Whether the clocks show the time of this instant twice. */
export const isRepeated = (epochMs: number, offsetAt: OffsetAt): boolean =>
  instantsOf(epochMs + offsetAt(epochMs), offsetAt).length > 1;

/** Formats an offset as `+02:00`. */
export const offsetText = (offsetMs: number): string =>
  (offsetMs < 0 ? '-' : '+') + wallClockText(Math.abs(offsetMs)).slice(-'00:00'.length);

/** The offsets of an IANA time zone. Undefined if this runtime does not know the name. */
export function offsetsOfZone(timeZone: string): OffsetAt | undefined {
  try {
    const format = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
    return (epochMs) => {
      const [, sign, hours = 0, minutes = 0, seconds = 0] =
        /GMT([+-])(\d\d):(\d\d)(?::(\d\d))?/.exec(format.format(epochMs)) ?? [];
      return (sign === '-' ? -1_000 : 1_000) * (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds));
    };
  } catch {
    return undefined;
  }
}
