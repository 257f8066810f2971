import { setTimeout as wait } from 'node:timers/promises';

/** Resolves after `ms`, or when the signal is aborted. */
export const sleep = (ms: number, signal: AbortSignal): Promise<void> =>
  wait(ms, undefined, { signal }).catch(() => undefined);

/** Formats a duration for messages: `3 s`. */
export const formatSeconds = (ms: number): string =>
  `${ms < 1_000 ? (ms / 1_000).toFixed(1) : Math.round(ms / 1_000)} s`;
