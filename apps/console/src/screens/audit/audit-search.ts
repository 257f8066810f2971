import { textsIn } from '../../shell/search-texts';
import { instantsIn } from '../../ui/local-time';

/** Which records of the audit trail are shown. Times are in the time zone of the browser. */
export const readAuditSearch = (search: Record<string, unknown>) =>
  textsIn(search, 'who', 'what', 'project', 'config', 'from', 'to');

export type AuditSearch = ReturnType<typeof readAuditSearch>;

/** Such as `2026-01-31T22:30`. If a link names only a day, the whole day is meant. */
export function minuteOf(text: string | undefined, end: 'from' | 'to'): string {
  if (!text) return '';
  return text.includes('T') ? text.slice(0, 16) : `${text}T${end === 'from' ? '00:00' : '23:59'}`;
}

/** The beginning of the minute `from`, or the end of the minute `to`. */
export function momentOf(text: string | undefined, end: 'from' | 'to'): string | undefined {
  const [first] = instantsIn(minuteOf(text, end));
  return first === undefined ? undefined : new Date(first + (end === 'from' ? 0 : 59_999)).toISOString();
}
