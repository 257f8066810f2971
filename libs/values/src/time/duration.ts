import { dayMs } from './wall-clock';

const msPerUnit = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: dayMs, w: 7 * dayMs } as const;

/** The syntax of durations in settings, query parameters and options of `cg`. */
export const durationPattern = /^(\d{1,12}) ?(ms|s|m|h|d|w)$/;

/** Parses `500ms`, `10s`, `15m`, `2h`, `30d` or `1w` into milliseconds. Returns undefined for anything else. */
export function parseDuration(text: string): number | undefined {
  const [, amount, unit] = durationPattern.exec(text) ?? [];
  if (unit === undefined) return undefined;
  const durationMs = Number(amount) * msPerUnit[unit as keyof typeof msPerUnit];
  return Number.isSafeInteger(durationMs) ? durationMs : undefined;
}
