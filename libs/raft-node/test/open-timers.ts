type Callback = (...values: unknown[]) => void;

/** Counts the timers that are set from now on and have neither fired nor been cleared. */
export function countOpenTimers(): { readonly size: number; stop(): void } {
  const open = new Set<unknown>();
  const {
    setTimeout: timeout,
    setInterval: interval,
    clearTimeout: clear,
    clearInterval: originalClearInterval,
  } = globalThis;
  const set = (original: (callback: Callback, ms?: number) => NodeJS.Timeout, firesOnce: boolean) =>
    ((callback: Callback, ms?: number) => {
      const timer = original((...values) => {
        if (firesOnce) open.delete(timer);
        callback(...values);
      }, ms);
      open.add(timer);
      return timer;
    }) as unknown as typeof globalThis.setTimeout;
  const unset = ((timer?: NodeJS.Timeout) => {
    open.delete(timer);
    clear(timer);
  }) as typeof globalThis.clearTimeout;
  const install = (functions: object): object => Object.assign(globalThis, functions);
  install({
    setTimeout: set(timeout, true),
    setInterval: set(interval, false),
    clearTimeout: unset,
    clearInterval: unset,
  });
  return {
    get size() {
      return open.size;
    },
    stop: () =>
      void install({
        setTimeout: timeout,
        setInterval: interval,
        clearTimeout: clear,
        clearInterval: originalClearInterval,
      }),
  };
}
