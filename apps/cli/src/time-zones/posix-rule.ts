import { dayMs } from '@config-guardian/values';
import type { OffsetAt } from '@config-guardian/values';

const hourMs = 3_600_000;

const name = '(?:[A-Za-z]{3,}|<[A-Za-z0-9+-]{3,}>)';
const clock = String.raw`[+-]?\d{1,3}(?::\d\d){0,2}`;
const change = String.raw`,(J?\d{1,3}|M(?:[1-9]|1[0-2])\.[1-5]\.[0-6])(?:/(${clock}))?`;
const grammar = new RegExp(`^${name}(${clock})(?:(${name})(${clock})?(?:${change}${change})?)?$`);

/** Parses a POSIX `TZ` rule such as `CET-1CEST,M3.5.0,M10.5.0/3` (RFC 8536, section 3.3). Node ignores most of them. */
export function parsePosixRule(text: string): OffsetAt | undefined {
  // If the rule has no dates, the C library uses those of the United States.
  const [, west, summerName, summerWest, startDay = 'M3.2.0', startTime = '2', endDay = 'M11.1.0', endTime = '2'] =
    grammar.exec(text) ?? [];
  if (west === undefined || Math.abs(durationOf(west)) >= dayMs) return undefined;
  const standard = 0 - durationOf(west);
  if (summerName === undefined) return () => standard;
  const summer = summerWest === undefined ? standard + hourMs : 0 - durationOf(summerWest);
  return (epochMs) => {
    const year = new Date(epochMs + standard).getUTCFullYear();
    const start = dayIn(year, startDay) + durationOf(startTime) - standard;
    const end = dayIn(year, endDay) + durationOf(endTime) - summer;
    // In the southern hemisphere, summer time spans the turn of the year.
    const isSummer = start <= end ? epochMs >= start && epochMs < end : epochMs >= start || epochMs < end;
    return isSummer ? summer : standard;
  };
}

function durationOf(text: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = text.replace(/^[+-]/, '').split(':').map(Number);
  return (text.startsWith('-') ? -1_000 : 1_000) * (hours * 3_600 + minutes * 60 + seconds);
}

/** `Mm.w.d` is weekday d of week w (5 is the last) of month m. `Jn` counts from 1 without February 29, `n` from 0 with it. */
function dayIn(year: number, rule: string): number {
  const [number = 0, week = 0, weekday = 0] = rule.replace(/^[JM]/, '').split('.').map(Number);
  if (rule.startsWith('J')) return number < 60 ? Date.UTC(year, 0, number) : Date.UTC(year, 2, number - 59);
  if (!rule.startsWith('M')) return Date.UTC(year, 0, number + 1);
  const first = Date.UTC(year, number - 1, 1);
  const day = first + (((weekday - new Date(first).getUTCDay() + 7) % 7) + (week - 1) * 7) * dayMs;
  return day < Date.UTC(year, number, 1) ? day : day - 7 * dayMs;
}
