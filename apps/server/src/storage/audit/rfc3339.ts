const pattern = /^(\d{4})-(\d{2})-(\d{2})[Tt](\d{2}):(\d{2}):(\d{2})(?:\.(\d{1,9}))?(?:([Zz])|([+-])(\d{2}):(\d{2}))$/;

const nanosecondsPerMs = 1_000_000;

/** A point in time with nanosecond precision. */
export interface Instant {
  readonly epochMs: number;
  /** The sub-millisecond remainder, from 0 to 999,999. */
  readonly nanoseconds: number;
}

/**
 * Parses an RFC 3339 `date-time` (section 5.6), which requires a full date, a time and an offset. Returns undefined for
 * any other format, for dates that do not exist, and for leap seconds, which the server's clock never reports.
 */
export function parseRfc3339(text: string): Instant | undefined {
  const match = pattern.exec(text);
  if (!match) return undefined;
  const [year, month, day, hour, minute, second] = match.slice(1, 7).map(Number) as [
    number,
    number,
    number,
    number,
    number,
    number,
  ];
  const [offsetHour, offsetMinute] = [Number(match[10] ?? 0), Number(match[11] ?? 0)];
  if (hour > 23 || minute > 59 || second > 59 || offsetHour > 23 || offsetMinute > 59) return undefined;
  const local = new Date(0);
  local.setUTCFullYear(year, month - 1, day); // Date.UTC would map the years 0-99 to 1900-1999.
  if (local.getUTCMonth() !== month - 1 || local.getUTCDate() !== day) return undefined;
  const fraction = Number((match[7] ?? '').padEnd(9, '0'));
  const offsetMs = (match[9] === '-' ? -1 : 1) * (offsetHour * 60 + offsetMinute) * 60_000;
  const wholeMs = Math.floor(fraction / nanosecondsPerMs);
  const epochMs = local.getTime() + ((hour * 60 + minute) * 60 + second) * 1000 + wholeMs - offsetMs;
  return { epochMs, nanoseconds: fraction % nanosecondsPerMs };
}
