import { formatRelativeTime, formatTimeUntil } from './relative-time';

describe('relative times', () => {
  const now = Date.parse('2026-01-31T12:00:00Z');
  const timeFromNow = (seconds: number): string => new Date(now + seconds * 1000).toISOString();

  it('never shows a future time as “just now”', () => {
    expect([-2, 3, 59].map((seconds) => formatTimeUntil(timeFromNow(seconds), now))).toEqual(
      Array(3).fill('in a moment'),
    );
    expect(formatTimeUntil(timeFromNow(300), now)).toBe('in 5 minutes');
  });

  it('shows a recent time as “just now”, allowing for clock skew', () => {
    expect([-59, 4].map((seconds) => formatRelativeTime(timeFromNow(seconds), now))).toEqual(['just now', 'just now']);
    expect(formatRelativeTime(timeFromNow(-7200), now)).toBe('2 hours ago');
  });
});
