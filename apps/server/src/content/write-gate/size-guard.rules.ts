import { pointerOf } from '@config-guardian/values';
import { type Rejected, rejectionWithAdvice } from '../../common/problems/rejected';

/** Smaller lists and objects often double or halve on purpose. */
const minEntries = 10;

type Container = Readonly<Record<string, unknown>>;

const isContainer = (value: unknown): value is Container => typeof value === 'object' && value !== null;

function countEntries(value: unknown): number {
  if (Array.isArray(value)) return value.length;
  return isContainer(value) ? Object.keys(value).length : 0;
}

interface SizeChange {
  readonly path: readonly string[];
  readonly before: number;
  readonly after: number;
}

function findSizeChange(oldValue: unknown, newValue: unknown): SizeChange | undefined {
  if (!isContainer(oldValue)) return undefined;
  const [before, after] = [countEntries(oldValue), countEntries(newValue)];
  if (before >= minEntries && (after * 2 < before || after >= before * 2)) return { path: [], before, after };
  // Entries of a resized list have moved, and cannot be compared by position. If it was emptied, each one is lost.
  if (Array.isArray(oldValue) && after !== before && after !== 0) return undefined;
  for (const [name, entry] of Object.entries(oldValue)) {
    const newEntry = isContainer(newValue) && Object.hasOwn(newValue, name) ? newValue[name] : null;
    const change = findSizeChange(entry, newEntry);
    if (change) return { ...change, path: [name, ...change.path] };
  }
  return undefined;
}

/** Returns a rejection if a large list or object loses over half of its entries, or doubles. Takes JSON texts. */
export function findSuspiciousChange(key: string, before: string, after: string): Rejected | undefined {
  const change = findSizeChange(JSON.parse(before), JSON.parse(after));
  if (!change) return undefined;
  const location = change.path.length === 0 ? key : `${key}#${pointerOf(change.path).slice(0, 200)}`;
  return rejectionWithAdvice(
    'suspicious-change',
    `${location} would go from ${change.before} to ${change.after} entries.`,
    'If that is intended, repeat the change with "confirm": true (cg: --confirm).',
  );
}
