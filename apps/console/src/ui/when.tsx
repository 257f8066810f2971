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
  ...{ month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit', second: '2-digit' },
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

const everyMs = 30_000;
const shown = new Set<() => void>();
let timer: ReturnType<typeof setInterval> | undefined;

/** All relative times on the page share one timer, because a long list has thousands of them. */
function follow(update: () => void): () => void {
  shown.add(update);
  timer ??= setInterval(() => shown.forEach((each) => each()), everyMs);
  return () => {
    shown.delete(update);
    if (shown.size > 0) return;
    clearInterval(timer);
    timer = undefined;
  };
}

/** Shows a relative time, with the exact time as a tooltip. */
export function When({ time, isToCome = false }: { time: string; isToCome?: boolean }) {
  const text = useSyncExternalStore(follow, () => (isToCome ? timeUntil(time) : ago(time)));
  return (
    <time dateTime={time} title={exact.format(new Date(time))}>
      {text}
    </time>
  );
}

/** Shows the exact time, for lists in which users look for a specific time. Omits the current year. */
export function ClockTime({ time }: { time: string }) {
  const moment = new Date(time);
  const isThisYear = moment.getFullYear() === new Date().getFullYear();
  return (
    <time dateTime={time} title={exact.format(moment)}>
      {(isThisYear ? clock : exact).format(moment)}
    </time>
  );
}
