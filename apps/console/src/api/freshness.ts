/* The options that decide how a query is kept current. Most queries need none: see `followServer`. */
import { isGone } from './problem';

declare module '@tanstack/react-query' {
  interface Register {
    queryMeta: {
      /** The minimum time between two refetches that other users' changes cause, for each loaded page. */
      readonly cooldownMs?: number;
      /** Keeps the data after a 404, for a screen that shows the deletion itself. */
      readonly outlivesDeletion?: boolean;
    };
  }
}

export const defaultCooldownMs = 10_000;

/** For a small response that must be current even while the server changes all the time. */
export const cheap = { meta: { cooldownMs: 1_000 } } as const;

/** For a request that scans many configs or records. */
export const expensive = { meta: { cooldownMs: 60_000 } } as const;

/** For a dry run. It runs when its dialog opens, and again only if its input changes or a write has a conflict. */
export const snapshot = { staleTime: Infinity, gcTime: 0 } as const;

const pollIntervalsMs = { fast: 2_000, normal: 5_000, slow: 30_000, never: false } as const;
export type Pace = keyof typeof pollIntervalsMs;

interface PolledQuery<Data> {
  readonly state: { readonly data: Data | undefined; readonly error: Error | null };
}

/**
 * Polls while the page is visible. This is only for data that changes without a log entry: the health of nodes, what
 * instances report, and anything that depends on the time.
 */
export const polled = <Data = unknown>(pace: Pace | ((data: Data | undefined) => Pace)) => ({
  refetchOnWindowFocus: true,
  refetchInterval: ({ state: { data, error } }: PolledQuery<NoInfer<Data>>): number | false =>
    !isGone(error) && pollIntervalsMs[typeof pace === 'function' ? pace(data) : pace],
});
