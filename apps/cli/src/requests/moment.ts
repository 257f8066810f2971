import {
  dayMs,
  instantsOf,
  isRepeated,
  nearestInstant,
  offsetText,
  parseWallClock,
  wallClockText,
} from '@config-guardian/values';
import { stop } from '../command-line/stopped';
import { printMessage } from '../command-line/terminal-text';
import type { TimeZone } from '../time-zones/local-zone';
import { localZone, namedZone, utc } from '../time-zones/local-zone';

interface TimeOption {
  /** The flag's name for messages, such as `--at`. */
  readonly option: string;
  readonly now: Date;
  /** The result must be later than this. `+2h`, `17:00` and `monday 9:00` count from it. */
  readonly start: Date;
}

/** 1 for the future, -1 for the past. */
type Direction = 1 | -1;

/** Parses a future time such as `2026-12-24T18:00`, `monday 9:00` or `+2h`, in the local time zone. */
export function momentFrom(text: string, input: TimeOption): Date {
  const { option, now, start } = input;
  const [, duration = ''] = /^\+\s*(.*)$/.exec(text) ?? [];
  const moment = movedBy(duration, start, 1) ?? withOffset(text) ?? byClock(text, input, 1);
  if (!moment)
    return stop(
      'failed',
      `${option} ${JSON.stringify(text)} is not a valid time. Use one such as 2026-12-24T18:00, "tomorrow 9:00", "monday 9:00" or +2h.`,
    );
  if (moment <= start) {
    const why = start > now ? 'not after --at' : 'in the past';
    stop('failed', `${option} ${text} is ${describeMoment(moment)}, which is ${why}.`);
  }
  return moment;
}

/** Parses a past time such as `2h`, `yesterday 18:00` or `2026-12-24T18:00`. A day without a time means its beginning. */
export function pastMomentFrom(text: string, { option, now }: Omit<TimeOption, 'start'>): Date {
  const [, duration = ''] = /^[-+]? ?(.*?)(?: ago)?$/.exec(text) ?? [];
  const moment = movedBy(duration, now, -1) ?? withOffset(text) ?? byClock(text, { option, now, start: now }, -1);
  if (!moment)
    return stop(
      'failed',
      `${option} ${JSON.stringify(text)} is not a valid time. Use one such as 2h (ago), "yesterday 18:00", monday or 2026-12-24T18:00.`,
    );
  if (moment > now) stop('failed', `${option} ${text} is ${describeMoment(moment)}, which is in the future.`);
  return moment;
}

const unitsMs: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000, d: dayMs, w: 7 * dayMs };

const wallClockOf = (moment: Date, { offsetAt }: TimeZone): number => moment.getTime() + offsetAt(moment.getTime());

function movedBy(text: string, start: Date, direction: Direction): Date | undefined {
  const [, amount, unit = ''] = /^(\d{1,4}) ?([smhdw])$/.exec(text) ?? [];
  const unitMs = unitsMs[unit];
  if (unitMs === undefined) return undefined;
  const distanceMs = direction * Number(amount) * unitMs;
  if (unitMs < dayMs) return new Date(start.getTime() + distanceMs);
  // Days and weeks keep the time of day across a change of the clocks.
  const zone = localZone() ?? utc;
  return new Date(nearestInstant(wallClockOf(start, zone) + distanceMs, zone.offsetAt));
}

function withOffset(text: string): Date | undefined {
  const [, date] = /^(\d{4}-\d\d-\d\d)[T ]\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?(?:Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  // `Date` rejects impossible times and offsets, but turns February 30 into March 2.
  const epochMs = parseWallClock(`${date}T00:00`) === undefined ? NaN : Date.parse(text.replace(' ', 'T'));
  return Number.isNaN(epochMs) ? undefined : new Date(epochMs);
}

const weekdays = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday'];
const daysFromToday = new Map([
  ['yesterday', -1],
  ['today', 0],
  ['tomorrow', 1],
]);

function byClock(text: string, input: TimeOption, direction: Direction): Date | undefined {
  const [, day, time = direction === -1 && day !== undefined ? '0:00' : ''] =
    /^(?:([a-z]+|\d{4}-\d\d-\d\d)(?:$|[t ]| at ))?(?:(\d{1,2}:\d\d)(?::00)?)?$/.exec(text.toLowerCase()) ?? [];
  const timeMs = parseWallClock(`1970-01-01T${time.padStart(5, '0')}`);
  if (timeMs === undefined) return undefined;
  const zone = localZone();
  const subject = `${input.option} ${JSON.stringify(text)}`;
  const [first, next] = daysOf(day, input, direction, zone ?? utc).map((midnight) => midnight + timeMs);
  if (first === undefined) return undefined;
  if (!zone)
    return stop(
      'failed',
      `${subject} needs a time zone, but TZ=${process.env['TZ']} is not a known time zone. Set TZ to a name such ` +
        'as Europe/Berlin, or add an offset: 2026-12-24T18:00+01:00.',
    );
  const { offsetAt } = zone;
  const isInRange = (instant: number): boolean => instant > input.start.getTime() === (direction === 1);
  const fits = [nearestInstant(first, offsetAt), ...instantsOf(first, offsetAt)].some(isInRange);
  const wallMs = fits ? first : (next ?? first);
  const instants = instantsOf(wallMs, offsetAt);
  const chosen = instants.find(isInRange) ?? instants[0];
  if (chosen === undefined) {
    const nearest = new Date(nearestInstant(wallMs, offsetAt));
    // Where clocks go forward at midnight, the day begins at 1:00.
    if (!text.includes(':')) return nearest;
    return stop(
      'failed',
      `${subject} does not exist: the clocks go forward then. Did you mean ${describeMoment(nearest)}?`,
    );
  }
  const other = instants.find((instant) => instant !== chosen && isInRange(instant));
  if (other !== undefined) {
    const exact = (instant: number): string => wallClockText(wallMs) + offsetText(offsetAt(instant));
    printMessage(
      `${subject} occurs twice: the clocks go back then. Using the first, ${exact(chosen)}. For the second, write ${exact(other)}.`,
    );
  }
  return new Date(chosen);
}

/**
 * Returns the day's wall-clock midnight, followed by that of its next occurrence if it recurs. Empty if the day is
 * invalid.
 */
function daysOf(
  day: string | undefined,
  { now, start }: TimeOption,
  direction: Direction,
  zone: TimeZone,
): readonly number[] {
  const midnightOf = (moment: Date): number => Math.floor(wallClockOf(moment, zone) / dayMs) * dayMs;
  const startDay = midnightOf(start);
  // `--at 22:00 --until 6:00` ends the next morning. Without `--at`, a time that has passed is more likely a mistake.
  if (day === undefined) return start > now ? [startDay, startDay + dayMs] : [startDay];
  const days = daysFromToday.get(day);
  if (days !== undefined) return [midnightOf(now) + days * dayMs];
  const weekday = weekdays.findIndex((name) => day.length >= 3 && name.startsWith(day));
  if (weekday === -1) return [parseWallClock(`${day}T00:00`)].filter((midnight) => midnight !== undefined);
  const distance = (direction * (weekday - new Date(startDay).getUTCDay()) + 7) % 7;
  return [distance, distance + 7].map((count) => startDay + direction * count * dayMs);
}

function clockIn(zone: TimeZone, moment: Date): string {
  const wallMs = wallClockOf(moment, zone);
  return `${new Date(wallMs).toUTCString().slice(0, 3)} ${wallClockText(wallMs).replace('T', ' ')}`;
}

/**
 * `Thu 2026-12-24 18:00 Europe/Berlin` in the author's time zone, followed by the local time if that differs. The offset
 * is shown if the zone has no name or the time is ambiguous.
 */
export function describeMoment(given: Date | string, authorZone?: string | null): string {
  const moment = new Date(given);
  const local = localZone() ?? utc;
  const zone = (authorZone ? namedZone(authorZone) : undefined) ?? local;
  const needsOffset = zone.name === undefined || isRepeated(moment.getTime(), zone.offsetAt);
  const [there, here] = [clockIn(zone, moment), clockIn(local, moment)];
  return [
    there,
    zone.name,
    needsOffset && `UTC${offsetText(zone.offsetAt(moment.getTime()))}`,
    there !== here && `(${here} here)`,
  ]
    .filter(Boolean)
    .join(' ');
}
