import { dayMs } from '@config-guardian/values';
import type { OffsetAt } from '@config-guardian/values';

const hourMs = 3_600_000;

const namePattern = '(?:[A-Za-z]{3,}|<[A-Za-z0-9+-]{3,}>)';
const timePattern = String.raw`[+-]?\d{1,3}(?::\d\d){0,2}`;
const transitionPattern = String.raw`,(J?\d{1,3}|M(?:[1-9]|1[0-2])\.[1-5]\.[0-6])(?:/(${timePattern}))?`;
const rulePattern = new RegExp(
  `^${namePattern}(${timePattern})(?:(${namePattern})(${timePattern})?(?:${transitionPattern}${transitionPattern})?)?$`,
);

/** Parses a POSIX `TZ` rule such as `CET-1CEST,M3.5.0,M10.5.0/3` (RFC 8536, section 3.3). Node ignores most such rules. */
export function parsePosixRule(text: string): OffsetAt | undefined {
  // Offsets in a rule count west of UTC. If the rule has no dates, the C library uses the transition dates of the
  // United States.
  const [
    ,
    standardOffsetText,
    dstName,
    dstOffsetText,
    startDay = 'M3.2.0',
    startTime = '2',
    endDay = 'M11.1.0',
    endTime = '2',
  ] = rulePattern.exec(text) ?? [];
  if (standardOffsetText === undefined || Math.abs(parseTimeMs(standardOffsetText)) >= dayMs) return undefined;
  const standardOffsetMs = 0 - parseTimeMs(standardOffsetText);
  if (dstName === undefined) return () => standardOffsetMs;
  const dstOffsetMs = dstOffsetText === undefined ? standardOffsetMs + hourMs : 0 - parseTimeMs(dstOffsetText);
  return (epochMs) => {
    const year = new Date(epochMs + standardOffsetMs).getUTCFullYear();
    const start = resolveRuleDay(year, startDay) + parseTimeMs(startTime) - standardOffsetMs;
    const end = resolveRuleDay(year, endDay) + parseTimeMs(endTime) - dstOffsetMs;
    // In the southern hemisphere, daylight saving time spans the turn of the year.
    const isDst = start <= end ? epochMs >= start && epochMs < end : epochMs >= start || epochMs < end;
    return isDst ? dstOffsetMs : standardOffsetMs;
  };
}

function parseTimeMs(text: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = text.replace(/^[+-]/, '').split(':').map(Number);
  return (text.startsWith('-') ? -1_000 : 1_000) * (hours * 3_600 + minutes * 60 + seconds);
}

/**
 * Returns UTC midnight of a rule's day in the year. `Mm.w.d` is weekday d of week w (5 is the last) of month m. `Jn`
 * is day n, counted from 1 and skipping February 29. A plain `n` is counted from 0 and includes February 29.
 */
function resolveRuleDay(year: number, rule: string): number {
  const [number = 0, week = 0, weekday = 0] = rule.replace(/^[JM]/, '').split('.').map(Number);
  if (rule.startsWith('J')) return number < 60 ? Date.UTC(year, 0, number) : Date.UTC(year, 2, number - 59);
  if (!rule.startsWith('M')) return Date.UTC(year, 0, number + 1);
  const firstOfMonth = Date.UTC(year, number - 1, 1);
  const day = firstOfMonth + (((weekday - new Date(firstOfMonth).getUTCDay() + 7) % 7) + (week - 1) * 7) * dayMs;
  return day < Date.UTC(year, number, 1) ? day : day - 7 * dayMs;
}
