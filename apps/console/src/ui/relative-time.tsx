import { useSyncExternalStore } from 'react';

const units = [
  ['year', 31_536_000],
  ['month', 2_592_000],
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
] as const;
const relative = new Intl.RelativeTimeFormat('en', { numeric: 'auto' });
const exact = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });
const clock = new Intl.DateTimeFormat(undefined, {
  month: 'short',
  day: 'numeric',
  hour: 'numeric',
  minute: '2-digit',
  second: '2-digit',
});

export function ago(time: string, now = Date.now()): string {
  const seconds = (Date.parse(time) - now) / 1000;
  for (const [unit, length] of units)
    if (Math.abs(seconds) >= length) return relative.format(Math.round(seconds / length), unit);
  // The node's clock may be a few seconds ahead.
  return seconds > 5 ? 'in a moment' : 'just now';
}

/** For future times, which are never “just now”, even when they are due. */
export const timeUntil = (time: string, now = Date.now()): string =>
  Date.parse(time) - now < 60_000 ? 'in a moment' : ago(time, now);

const refreshIntervalMs = 30_000;
const listeners = new Set<() => void>();
let timer: ReturnType<typeof setInterval> | undefined;

/** All relative times on the page share one timer, because a long list has thousands of them. */
function subscribe(update: () => void): () => void {
  listeners.add(update);
  timer ??= setInterval(() => listeners.forEach((each) => each()), refreshIntervalMs);
  return () => {
    listeners.delete(update);
    if (listeners.size > 0) return;
    clearInterval(timer);
    timer = undefined;
  };
}

/** Shows a relative time, with the exact time as a tooltip. */
export function RelativeTime({ time, isFuture = false }: { time: string; isFuture?: boolean }) {
  const text = useSyncExternalStore(subscribe, () => (isFuture ? timeUntil(time) : ago(time)));
  return (
    <time dateTime={time} title={exact.format(new Date(time))}>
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
    <time dateTime={time} title={exact.format(date)}>
      {(isThisYear ? clock : exact).format(date)}
    </time>
  );
}
