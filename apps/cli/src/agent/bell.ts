/** The maximum delay that `setTimeout` supports. */
const longestMs = 2 ** 31 - 1;

/** Lets a loop sleep until there is work to do. */
export class Bell {
  #isRung = false;
  #wake: () => void = () => undefined;

  ring(): void {
    this.#isRung = true;
    this.#wake();
  }

  /** Resolves once `notify` has been called since the last wait, or after the timeout. Keeps the process alive. */
  async heard(withinMs = Infinity): Promise<void> {
    if (!this.#isRung)
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, Math.min(withinMs, longestMs));
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    this.#isRung = false;
  }
}
