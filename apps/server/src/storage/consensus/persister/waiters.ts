import type { Clock } from '@config-guardian/raft-node';

/** Lets callers wait for a condition, and wakes them all together. */
export class ConditionVariable {
  #promise: Promise<void> | undefined;
  #resolve: (() => void) | undefined;

  wait(): Promise<void> {
    return (this.#promise ??= new Promise((resolve) => (this.#resolve = resolve)));
  }

  notifyAll(): void {
    this.#resolve?.();
    this.#resolve = this.#promise = undefined;
  }
}

/** Lets a single loop sleep until there is work or a timeout expires. */
export class Alarm {
  #hasRung = false;
  #wake: (() => void) | undefined;

  constructor(private readonly clock: Pick<Clock, 'after'>) {}

  ring(): void {
    this.#hasRung = true;
    this.#wake?.();
  }

  async sleep(milliseconds: number | undefined): Promise<void> {
    if (!this.#hasRung) {
      await new Promise<void>((resolve) => {
        const cancel = milliseconds === undefined ? undefined : this.clock.after(milliseconds, resolve);
        this.#wake = () => (cancel?.(), resolve());
      });
    }
    this.#wake = undefined;
    this.#hasRung = false;
  }
}

/** Resolves when the work is done or the timeout expires, whichever comes first. */
export async function orTimeout(
  work: Promise<void> | undefined,
  ms: number,
  clock: Pick<Clock, 'after'>,
): Promise<void> {
  let cancel: (() => void) | undefined;
  const timeout = new Promise<void>((resolve) => (cancel = clock.after(ms, resolve)));
  await Promise.race([work, timeout]).finally(cancel);
}
