import { escapeControls } from './terminal-text';

const showAfterMs = 1_000;

/** On a terminal, shows what the command is doing if it takes longer than a second. */
export class Progress {
  #text = '';
  #isShown = false;
  #timer: NodeJS.Timeout | undefined;

  /** Shows `text` while `work` runs. Calls may be nested. */
  async during<T>(text: string, work: () => Promise<T>): Promise<T> {
    const outerText = this.#text;
    this.#show(text);
    try {
      return await work();
    } finally {
      if (outerText === '') this.#end();
      else this.#show(outerText);
    }
  }

  #show(text: string): void {
    if (process.stderr.isTTY !== true) return;
    this.#text = text;
    if (this.#isShown) this.#draw();
    else
      this.#timer ??= setTimeout(() => {
        this.#isShown = true;
        this.#draw();
      }, showAfterMs).unref();
  }

  #draw(): void {
    process.stderr.write(`\r\x1b[K${escapeControls(this.#text)} …`);
  }

  #end(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#isShown) process.stderr.write('\r\x1b[K');
    this.#isShown = false;
    this.#text = '';
  }
}
