import { useSyncExternalStore } from 'react';

const secondsPerUnit = [
  ['year', 31_536_000],
  ['month', 2_592_000],
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
] as const;
const relativeFormat = new Intl.RelativeTimeFormat('en', { numeric: 'auto' });
const exactFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' });
const formatWithoutYear = new Intl.DateTimeFormat(undefined, {
  month: 'short',
  day: 'numeric',
  hour: '2-digit',
  hourCycle: 'h23',
  minute: '2-digit',
  second: '2-digit',
});

/** The server records days in UTC, so format them in UTC to avoid shifting the date. */
const dayFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeZone: 'UTC' });
export const formatDay = (date: string): string => dayFormat.format(new Date(date));

export function formatRelativeTime(time: string, now = Date.now()): string {
  const seconds = (Date.parse(time) - now) / 1000;
  for (const [unit, unitSeconds] of secondsPerUnit)
    if (Math.abs(seconds) >= unitSeconds) return relativeFormat.format(Math.round(seconds / unitSeconds), unit);
  // The node's clock may be a few seconds ahead.
  return seconds > 5 ? 'in a moment' : 'just now';
}

/** Formats the time of an upcoming event. An event that is due or overdue is “in a moment”, never “just now”. */
export const formatTimeUntil = (time: string, now = Date.now()): string =>
  Date.parse(time) - now < 60_000 ? 'in a moment' : formatRelativeTime(time, now);

const refreshIntervalMs = 30_000;
const listeners = new Set<() => void>();
let timer: ReturnType<typeof setInterval> | undefined;

/** All relative times on the page share one timer, because a long list has thousands of them. */
function subscribe(update: () => void): () => void {
  listeners.add(update);
  timer ??= setInterval(() => listeners.forEach((listener) => listener()), refreshIntervalMs);
  return () => {
    listeners.delete(update);
    if (listeners.size > 0) return;
    clearInterval(timer);
    timer = undefined;
  };
}

/** Shows a relative time, with the exact time as a tooltip. */
export function RelativeTime({ time, isFuture = false }: { time: string; isFuture?: boolean }) {
  const text = useSyncExternalStore(subscribe, () => (isFuture ? formatTimeUntil(time) : formatRelativeTime(time)));
  return (
    <time dateTime={time} title={exactFormat.format(new Date(time))}>
      {text}
    </time>
  );
}

/** Shows the exact time, for lists in which users look for a specific time. Omits the current year. */
export function ClockTime({ time }: { time: string }) {
  const date = new Date(time);
  // oxlint-disable-next-line react/purity -- The current year only selects the date format.
  const isThisYear = date.getFullYear() === new Date().getFullYear();
  return (
    <time dateTime={time} title={exactFormat.format(date)}>
      {(isThisYear ? formatWithoutYear : exactFormat).format(date)}
    </time>
  );
}
