import {
  dayMs,
  instantsOf,
  isRepeated,
  nearestInstant,
  offsetText,
  parseDuration,
  parseWallClock,
  wallClockText,
} from '@config-guardian/values';
import { abortCommand } from './command-error';
import { printMessage } from './terminal-text';
import { localZone, namedZone, type TimeZone, utc } from './local-zone';

interface TimeFlagContext {
  /** The flag's name for messages, such as `--at`. */
  readonly option: string;
  readonly now: Date;
  /** The result must be later than this time. Relative times such as `+2h`, `17:00` and `monday 9:00` count from it. */
  readonly start: Date;
}

/** 1 for the future, -1 for the past. */
type Direction = 1 | -1;

/** Parses a future time such as `2026-12-24T18:00`, `monday 9:00` or `+2h`, in the local time zone. */
export function parseFutureTime(text: string, input: TimeFlagContext): Date {
  const { option, now, start } = input;
  const [, duration = ''] = /^\+\s*(.*)$/.exec(text) ?? [];
  const time = parseRelative(duration, start, 1) ?? parseWithOffset(text) ?? parseLocal(text, input, 1);
  if (!time)
    return abortCommand(
      'failed',
      `${option} ${JSON.stringify(text)} is not a valid time. Use one such as 2026-12-24T18:00, "tomorrow 9:00", "monday 9:00" or +2h.`,
    );
  if (time <= start) {
    const reason = start > now ? 'not after --at' : 'in the past';
    abortCommand('failed', `${option} ${text} is ${formatTime(time)}, which is ${reason}.`);
  }
  return time;
}

/** Parses a past time such as `2h`, `yesterday 18:00` or `2026-12-24T18:00`. A day without a time means its beginning. */
export function parsePastTime(text: string, { option, now }: Omit<TimeFlagContext, 'start'>): Date {
  const [, duration = ''] = /^[-+]? ?(.*?)(?: ago)?$/.exec(text) ?? [];
  const time =
    parseRelative(duration, now, -1) ?? parseWithOffset(text) ?? parseLocal(text, { option, now, start: now }, -1);
  if (!time)
    return abortCommand(
      'failed',
      `${option} ${JSON.stringify(text)} is not a valid time. Use one such as 2h (ago), "yesterday 18:00", monday or 2026-12-24T18:00.`,
    );
  if (time > now) abortCommand('failed', `${option} ${text} is ${formatTime(time)}, which is in the future.`);
  return time;
}

/** Parses the inclusive end of a time range. A day or a minute includes all of it. */
export function parseRangeEnd(text: string, input: Omit<TimeFlagContext, 'start'>): Date {
  const time = parsePastTime(text, input);
  const namesMinute = /(?:^|[t ])\d{1,2}:\d\d(?!:)/i.test(text);
  if (namesMinute) return new Date(time.getTime() + 59_999);
  const namesDay = /^(?:[a-z]+|\d{4}-\d\d-\d\d)$/i.test(text);
  if (!namesDay) return time;
  const zone = requireLocalZone();
  const nextMidnight = (Math.floor(wallClockOf(time, zone) / dayMs) + 1) * dayMs;
  return new Date(nearestInstant(nextMidnight, zone.offsetAt) - 1);
}

const requireLocalZone = (): TimeZone =>
  localZone() ??
  abortCommand(
    'failed',
    `${process.env['TZ'] ? `TZ=${process.env['TZ']}` : "This machine's zone"} is not a known time zone. Set TZ to a name ` +
      'such as Europe/Berlin, or write the time with an offset: 2026-12-24T18:00+01:00.',
  );

/** Returns the local date and time in the zone as milliseconds, as if the zone were UTC. */
const wallClockOf = (time: Date, { offsetAt }: TimeZone): number => time.getTime() + offsetAt(time.getTime());

const maxDistanceMs = 100 * 365 * dayMs;

function parseRelative(text: string, start: Date, direction: Direction): Date | undefined {
  const durationMs = parseDuration(text);
  if (durationMs === undefined || durationMs > maxDistanceMs) return undefined;
  const distanceMs = direction * durationMs;
  if (!/[dw]$/.test(text)) return new Date(start.getTime() + distanceMs);
  // Days and weeks keep the time of day across a daylight saving time change.
  const zone = requireLocalZone();
  return new Date(nearestInstant(wallClockOf(start, zone) + distanceMs, zone.offsetAt));
}

function parseWithOffset(text: string): Date | undefined {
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

/**
 * Parses a day, a time of day, or both, in the local time zone. A wall-clock time (`wallMs`) is what a local clock shows,
 * and an instant is a real point in time. Around a daylight saving change, a wall-clock time has no instant or two.
 */
function parseLocal(text: string, input: TimeFlagContext, direction: Direction): Date | undefined {
  const [, day, time = direction === -1 && day !== undefined ? '0:00' : ''] =
    /^(?:([a-z]+|\d{4}-\d\d-\d\d)(?:$|[t ]| at ))?(?:(\d{1,2}:\d\d)(?::00)?)?$/.exec(text.toLowerCase()) ?? [];
  const timeMs = parseWallClock(`1970-01-01T${time.padStart(5, '0')}`);
  if (timeMs === undefined) return undefined;
  const zone = requireLocalZone();
  const argumentLabel = `${input.option} ${JSON.stringify(text)}`;
  const [firstWallMs, nextWallMs] = candidateDays(day, input, direction, zone).map((midnight) => midnight + timeMs);
  if (firstWallMs === undefined) return undefined;
  const { offsetAt } = zone;
  const isInRange = (instant: number): boolean => {
    const isAfterStart = instant > input.start.getTime();
    return direction === 1 ? isAfterStart : !isAfterStart;
  };
  const isFirstInRange = [nearestInstant(firstWallMs, offsetAt), ...instantsOf(firstWallMs, offsetAt)].some(isInRange);
  const wallMs = isFirstInRange ? firstWallMs : (nextWallMs ?? firstWallMs);
  const instants = instantsOf(wallMs, offsetAt);
  const instantMs = instants.find(isInRange) ?? instants[0];
  if (instantMs === undefined) {
    const nearest = new Date(nearestInstant(wallMs, offsetAt));
    // Where clocks go forward at midnight, the day begins at 1:00.
    if (!text.includes(':')) return nearest;
    return abortCommand(
      'failed',
      `${argumentLabel} does not exist: the clocks go forward then. Did you mean ${formatTime(nearest)}?`,
    );
  }
  const secondInstantMs = instants.find((instant) => instant !== instantMs && isInRange(instant));
  if (secondInstantMs !== undefined) {
    const formatWithOffset = (instant: number): string => wallClockText(wallMs) + offsetText(offsetAt(instant));
    printMessage(
      `${argumentLabel} occurs twice: the clocks go back then. Using the first, ${formatWithOffset(instantMs)}. For the second, write ${formatWithOffset(secondInstantMs)}.`,
    );
  }
  return new Date(instantMs);
}

/**
 * Returns wall-clock midnight of the named day. For a day that recurs, such as a weekday, also returns midnight of the
 * following occurrence. Returns an empty array if the day is invalid.
 */
function candidateDays(
  day: string | undefined,
  { now, start }: TimeFlagContext,
  direction: Direction,
  zone: TimeZone,
): readonly number[] {
  const midnightOf = (time: Date): number => Math.floor(wallClockOf(time, zone) / dayMs) * dayMs;
  const startDay = midnightOf(start);
  // `--at 22:00 --until 6:00` ends the next morning. Without `--at`, a time of day that has already passed is more
  // likely a mistake, so tomorrow is not a candidate.
  if (day === undefined) return start > now ? [startDay, startDay + dayMs] : [startDay];
  const days = daysFromToday.get(day);
  if (days !== undefined) return [midnightOf(now) + days * dayMs];
  const weekday = weekdays.findIndex((name) => day.length >= 3 && name.startsWith(day));
  if (weekday === -1) return [parseWallClock(`${day}T00:00`)].filter((midnight) => midnight !== undefined);
  const distance = (direction * (weekday - new Date(startDay).getUTCDay()) + 7) % 7;
  return [distance, distance + 7].map((count) => startDay + direction * count * dayMs);
}

function formatWallClock(zone: TimeZone, time: Date): string {
  const wallMs = wallClockOf(time, zone);
  return `${new Date(wallMs).toUTCString().slice(0, 3)} ${wallClockText(wallMs).replace('T', ' ')}`;
}

/**
 * Formats a time in the author's time zone, such as `Thu 2026-12-24 18:00 Europe/Berlin`, followed by the local time
 * if that differs. The offset is shown if the time is ambiguous.
 */
export function formatTime(value: Date | string, authorZone?: string | null): string {
  const time = new Date(value);
  const local = localZone();
  const zone = (authorZone ? namedZone(authorZone) : undefined) ?? local ?? utc;
  const needsOffset = isRepeated(time.getTime(), zone.offsetAt);
  const [authorTime, localTime] = [formatWallClock(zone, time), formatWallClock(local ?? zone, time)];
  return [
    authorTime,
    zone.name,
    needsOffset && `UTC${offsetText(zone.offsetAt(time.getTime()))}`,
    authorTime !== localTime && `(${localTime} here)`,
  ]
    .filter(Boolean)
    .join(' ');
}
