import { dayMs, nearestInstant, type OffsetAt } from '@config-guardian/values';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;

/** Computes a time from an earlier one. Both are in epoch milliseconds. */
type Preset = (from: number, offsetAt: OffsetAt) => number;

const afterHours =
  (hours: number): Preset =>
  (from) =>
    from + hours * hourMs;

/** Keeps the time of day, so a day on which the clocks change is shorter or longer than 24 hours. */
const afterDays =
  (days: number): Preset =>
  (from, offsetAt) =>
    nearestInstant(from + offsetAt(from) + days * dayMs, offsetAt);

const atNine =
  (daysAhead: (weekday: number) => number): Preset =>
  (from, offsetAt) => {
    const wallClock = new Date(from + offsetAt(from));
    return nearestInstant(wallClock.setUTCHours(9, 0, 0, 0) + daysAhead(wallClock.getUTCDay()) * dayMs, offsetAt);
  };

export const startPresets = {
  'In 1 hour': afterHours(1),
  'Tomorrow 9:00': atNine(() => 1),
  'Monday 9:00': atNine((weekday) => (8 - weekday) % 7 || 7),
} as const;

export const endPresets = {
  '1 hour': afterHours(1),
  '4 hours': afterHours(4),
  '1 day': afterDays(1),
  '1 week': afterDays(7),
} as const;

/** Formats elapsed time, such as `1 day 1 hour`. */
export function formatElapsed(elapsedMs: number): string {
  const counts = {
    day: elapsedMs / dayMs,
    hour: (elapsedMs % dayMs) / hourMs,
    minute: (elapsedMs % hourMs) / minuteMs,
  };
  const parts = Object.entries(counts).filter(([, count]) => count >= 1);
  return (
    parts.map(([unit, count]) => `${Math.floor(count)} ${unit}${count < 2 ? '' : 's'}`).join(' ') ||
    'less than a minute'
  );
}
