// Gives virtual processes their own time, randomness and signal listeners. Other code still gets Node's.
import crypto from 'node:crypto';
import timers from 'node:timers/promises';
import { systemRuntime } from '../../../../libs/client/src/connect';
import type { Replacements } from './replacements';
import { type Scheduler, Timer, type VirtualProcess } from './scheduler';

type Call = (...parameters: never[]) => unknown;

/** Replaces a function for the callers that run in a virtual process. */
export type Intercept = <Target extends object, Parameters extends unknown[]>(
  target: Target,
  name: keyof Target,
  replacement: (process: VirtualProcess, ...parameters: Parameters) => unknown,
) => void;

export const createIntercept =
  (scheduler: Scheduler, replacements: Replacements): Intercept =>
  (target, name, replacement) => {
    const original = target[name] as Call;
    replacements.set(target, name, function (this: unknown, ...parameters: Parameters<typeof original>) {
      const { current } = scheduler;
      return current
        ? (replacement as Call).call(this, current as never, ...parameters)
        : original.apply(this, parameters);
    });
  };

const RealDate = Date;

/** Inherits the static methods of `Date`. A proxy would slow down each call of `Date.now` and `Date.parse`. */
function VirtualDate(...parameters: unknown[]): Date {
  return Reflect.construct(RealDate, parameters.length > 0 ? parameters : [RealDate.now()]) as Date;
}
Object.setPrototypeOf(VirtualDate, RealDate);
VirtualDate.prototype = RealDate.prototype;

/** `new Date()` does not call `Date.now`. The order of an instance's processes depends on such dates. */
export function interceptDates(replacements: Replacements): void {
  replacements.set(globalThis, 'Date', VirtualDate);
}

export function interceptRuntime(scheduler: Scheduler, intercept: Intercept): void {
  interceptTime(scheduler, intercept);
  interceptRandomness(scheduler, intercept);
  // The SDK's exit handler would send real requests when the test ends.
  intercept(process, 'on', ({ listeners }, event: string, listener: (value: string) => void) => {
    listeners.set(event, listener);
    return process;
  });
  intercept(process, 'off', ({ listeners }, event: string) => {
    listeners.delete(event);
    return process;
  });
}

function interceptTime(scheduler: Scheduler, intercept: Intercept): void {
  const cancel = (_process: VirtualProcess, timer: unknown): void => {
    if (timer instanceof Timer) timer.isCancelled = true;
  };
  intercept(Date, 'now', () => scheduler.wallClockMs);
  intercept(performance, 'now', (process) => process.uptimeMs);
  intercept(globalThis, 'setTimeout', (process, work: () => void, ms: number = 1) =>
    process.after(Math.max(1, ms), work),
  );
  intercept(globalThis, 'setInterval', (process, work: () => void, ms: number) => process.every(ms, work));
  intercept(globalThis, 'setImmediate', (process, work: () => void) => process.after(0, work));
  intercept(globalThis, 'clearTimeout', cancel);
  intercept(globalThis, 'clearInterval', cancel);
  intercept(globalThis, 'clearImmediate', cancel);
  intercept(timers, 'setImmediate', (process) => process.sleep(0));
  intercept(timers, 'setTimeout', (process, ms: number, _value: undefined, options?: { signal?: AbortSignal }) =>
    options?.signal ? sleepUnlessAborted(process, ms, options.signal) : process.sleep(ms),
  );
}

const abortListeners = new WeakMap<AbortSignal, Set<() => void>>();

/** Adding to this set is much cheaper than `addEventListener`, and a few signals get thousands of listeners in turn. */
export function abortListenersOf(signal: AbortSignal): Set<() => void> {
  const known = abortListeners.get(signal);
  if (known) return known;
  const listeners = new Set<() => void>();
  abortListeners.set(signal, listeners);
  signal.addEventListener('abort', () => {
    for (const listener of listeners) listener();
  });
  return listeners;
}

function sleepUnlessAborted(process: VirtualProcess, ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(new Error('aborted'));
    if (signal.aborted) return fail();
    const listeners = abortListenersOf(signal).add(fail);
    process.after(Math.max(1, ms), () => {
      listeners.delete(fail);
      resolve();
    });
  });
}

/** IDs must repeat with the seed, because an instance's rank in a rollout is a hash of them. */
function interceptRandomness({ random }: Scheduler, intercept: Intercept): void {
  const hex = (digits: number): string =>
    random
      .below(16 ** digits)
      .toString(16)
      .padStart(digits, '0');
  intercept(Math, 'random', () => random.next());
  intercept(systemRuntime, 'random', () => random.next());
  intercept(crypto, 'randomBytes', (_process, length: number) =>
    Buffer.from(Array.from({ length }, () => random.below(256))),
  );
  intercept(crypto, 'randomUUID', () => `${hex(8)}-${hex(4)}-4${hex(3)}-8${hex(3)}-${hex(6)}${hex(6)}`);
}
