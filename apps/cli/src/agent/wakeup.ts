/** The maximum delay that `setTimeout` supports. */
const maxTimeoutMs = 2 ** 31 - 1;

/** Lets a loop sleep until there is work to do. */
export class Wakeup {
  #isNotified = false;
  #wake: () => void = () => undefined;

  notify(): void {
    this.#isNotified = true;
    this.#wake();
  }

  /** Resolves once `notify` has been called since the last wait, or after the timeout. Keeps the process alive. */
  async wait(timeoutMs = Infinity): Promise<void> {
    if (!this.#isNotified)
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, Math.min(timeoutMs, maxTimeoutMs));
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    this.#isNotified = false;
  }
}
