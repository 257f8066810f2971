import { stringParams } from '../../shell/search-params';
import { instantsIn } from '../../ui/local-time';

/** The audit log filters. Times are in the browser's time zone. */
export const readAuditSearch = (search: Record<string, unknown>) =>
  stringParams(search, 'who', 'what', 'project', 'config', 'from', 'to');

export type AuditSearch = ReturnType<typeof readAuditSearch>;

/** Normalizes to a minute, e.g. `2026-01-31T22:30`. A date without a time means the whole day. */
export function minuteOf(text: string | undefined, end: 'from' | 'to'): string {
  if (!text) return '';
  return text.includes('T') ? text.slice(0, 16) : `${text}T${end === 'from' ? '00:00' : '23:59'}`;
}

/** The start of the `from` minute, or the end of the `to` minute. */
export function boundOf(text: string | undefined, end: 'from' | 'to'): string | undefined {
  const [first] = instantsIn(minuteOf(text, end));
  return first === undefined ? undefined : new Date(first + (end === 'from' ? 0 : 59_999)).toISOString();
}
