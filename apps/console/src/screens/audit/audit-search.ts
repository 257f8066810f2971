import { stringParams } from '../../shell/search-params';
import { possibleInstantsOf } from '../../ui/local-time';

/**
 * Reads the audit log filters from the URL. `who` is the actor, `what` is the category, and `from` and `to` are in the
 * browser's time zone.
 */
export const readAuditSearch = (search: Record<string, unknown>) =>
  stringParams(search, 'who', 'what', 'project', 'config', 'from', 'to');

export type AuditSearch = ReturnType<typeof readAuditSearch>;

/**
 * Normalizes a time filter to minute precision, e.g. `2026-01-31T22:30`. A date without a time becomes the first
 * minute of the day for `from`, and the last minute for `to`.
 */
export function normalizeToMinute(text: string | undefined, bound: 'from' | 'to'): string {
  if (!text) return '';
  return text.includes('T') ? text.slice(0, 16) : `${text}T${bound === 'from' ? '00:00' : '23:59'}`;
}

/** Converts a time filter to an ISO timestamp: the start of the minute for `from`, and the end of the minute for `to`. */
export function toTimeBound(text: string | undefined, bound: 'from' | 'to'): string | undefined {
  const [startMs] = possibleInstantsOf(normalizeToMinute(text, bound));
  return startMs === undefined ? undefined : new Date(startMs + (bound === 'from' ? 0 : 59_999)).toISOString();
}
