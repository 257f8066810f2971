import type { Family } from '../../shell/family';

export interface CompareSearch {
  readonly left?: string;
  readonly right?: string;
  /** The point in time of the left side, if both sides are the same project. */
  readonly at?: string;
}

export interface Sides {
  readonly left: string;
  readonly right: string;
}

const hourMs = 3_600_000;

/** Presets, in hours before now. */
export const usualMoments = [
  [1, 'An hour ago'],
  [24, 'Yesterday'],
  [7 * 24, 'A week ago'],
] as const;

export const hoursAgo = (hours: number, now = Date.now()): string => new Date(now - hours * hourMs).toISOString();

/** The sides to compare. The default is the next promotion step towards production. */
export function sidesOf({ here, all }: Pick<Family, 'here' | 'all'>, { left, right }: CompareSearch): Sides {
  const place = all.findIndex(({ id }) => id === here.id);
  const next = Math.min(place > 0 ? place + 1 : all.length - 1, all.length - 1);
  const [before, after] = [all[next - 1] ?? here, all[next] ?? here];
  return { left: left ?? before.id, right: right ?? (left === undefined ? after.id : here.id) };
}
