import { formatCount } from '../text/plurals';

const secondsPerUnit = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
] as const;

/** Rounds a duration to the largest unit that it holds at least twice: `84 seconds`, `10 minutes`. */
export function formatTimeSpan(durationMs: number): string {
  const seconds = durationMs / 1_000;
  const [unit, unitSeconds] = secondsPerUnit.find(([, size]) => seconds >= 2 * size) ?? ['second', 1];
  return formatCount(Math.round(seconds / unitSeconds), unit);
}
