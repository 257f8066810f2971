// Formats the evidence of a rollout in the same way for cg and the console.

/** Latency has `totalMs`, and all other signals have `bad`. */
export interface MeasuredCounts {
  readonly all: number;
  readonly bad?: number;
  readonly totalMs?: number;
}

/** Returns the bad share, or the mean time in milliseconds. */
export const levelOf = ({ all, bad, totalMs }: MeasuredCounts): number => (totalMs ?? bad ?? 0) / all;

/** Uses significant digits, so that a rare failure is never rounded to 0%. */
export const formatLevel = (signal: string, level: number): string =>
  signal === 'latency'
    ? `${level.toLocaleString('en-US', { maximumFractionDigits: level < 10 ? 1 : 0 })} ms`
    : level.toLocaleString('en-US', { style: 'percent', maximumSignificantDigits: 2 });

export const formatSample = ({ all, bad }: MeasuredCounts): string =>
  `${bad?.toLocaleString('en-US') ?? 'mean'} of ${all.toLocaleString('en-US')}`;
