import { dayMs, wallClockText } from '@config-guardian/values';
import { possibleInstantsOf, toDateTimeField } from '../local-time';
import type { TimeSearch } from './time-search';

const minuteMs = 60_000;

export const presetDurationsMs: ReadonlyMap<string, number> = new Map([
  ['hour', 60 * minuteMs],
  ['day', dayMs],
  ['week', 7 * dayMs],
]);

export const marginsInMinutes = [5, 30, 120];
export const marginOf = ({ within }: TimeSearch): number =>
  marginsInMinutes.find((minutes) => minutes === Number(within)) ?? 30;

/** Converts a time in the URL to the value of a date and time field. A date alone covers the whole day. */
export function toFieldValue(text: string | undefined, bound: 'from' | 'to' = 'from'): string {
  if (!text) return '';
  if (text.endsWith('Z')) return toDateTimeField(text);
  return text.includes('T') ? text.slice(0, 16) : `${text}T${bound === 'from' ? '00:00' : '23:59'}`;
}

/** Converts a time range to API parameters. It covers whole minutes, and both occurrences of a time that daylight saving repeats. */
export function toTimeBounds(search: TimeSearch, now = Date.now()): { since?: string; until?: string } {
  const durationMs = presetDurationsMs.get(search.last ?? '');
  if (durationMs !== undefined) return { since: new Date(now - durationMs).toISOString() };
  const marginMs = search.around ? marginOf(search) * minuteMs : 0;
  const start = possibleInstantsOf(toFieldValue(search.around ?? search.from, 'from')).at(0);
  const end = possibleInstantsOf(toFieldValue(search.around ?? search.to, 'to')).at(-1);
  return {
    ...(start !== undefined && { since: new Date(start - marginMs).toISOString() }),
    ...(end !== undefined && { until: new Date(end + marginMs + minuteMs - 1).toISOString() }),
  };
}

/** Normalizes a 24-hour time such as `9:05`, `14.05` or `1405`. Returns undefined for any other text. */
export function parseClockTime(text: string): string | undefined {
  const [, hours, minutes] = /^([01]\d|2[0-3]|\d(?=[:.]))[:.]?([0-5]\d)$/.exec(text.trim()) ?? [];
  return hours && `${hours.padStart(2, '0')}:${minutes}`;
}

/** Returns today's local date, or yesterday's if the clock time is still to come. */
export function latestDayOf(clockTime: string, now = Date.now()): string {
  const current = toDateTimeField(new Date(now).toISOString());
  return (clockTime <= current.slice(11) ? current : wallClockText(Date.parse(`${current}Z`) - dayMs)).slice(0, 10);
}
