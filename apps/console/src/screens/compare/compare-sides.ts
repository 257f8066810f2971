import type { ProjectFamily } from '../../ui/project-family';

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
export const timePresets = [
  [1, 'An hour ago'],
  [24, 'Yesterday'],
  [7 * 24, 'A week ago'],
] as const;

export const hoursAgo = (hours: number, now = Date.now()): string => new Date(now - hours * hourMs).toISOString();

/**
 * Returns the IDs of the projects to compare. If the URL names none, they default to the source and target of the next
 * promotion towards production.
 */
export function resolveSides(
  { current, accessible }: Pick<ProjectFamily, 'current' | 'accessible'>,
  { left, right }: CompareSearch,
): Sides {
  const index = accessible.findIndex(({ id }) => id === current.id);
  const next = Math.min(index > 0 ? index + 1 : accessible.length - 1, accessible.length - 1);
  const [source, target] = [accessible[next - 1] ?? current, accessible[next] ?? current];
  return { left: left ?? source.id, right: right ?? (left === undefined ? target.id : current.id) };
}
