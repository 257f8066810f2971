import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Writable } from 'node:stream';
import { join } from 'node:path';

/** A separate process that kills this process's nodes when it dies, for whatever reason. */
export class Reaper {
  readonly #child: ChildProcess;
  readonly #pipe: Writable;

  constructor() {
    // Detached, so that neither Ctrl-C nor closing the terminal reaches it.
    this.#child = spawn(process.execPath, [join(process.cwd(), 'test/support/processes/reaper-program.cjs')], {
      detached: true,
      stdio: ['pipe', 'ignore', 'inherit'],
    });
    if (this.#child.stdin === null) throw new Error('the reaper has no pipe');
    this.#pipe = this.#child.stdin;
    this.#child.unref();
  }

  /** Kills this child when this process ends. */
  watch(child: ChildProcess): void {
    const { pid } = child;
    if (pid === undefined) return;
    this.#pipe.write(`+${pid}\n`);
    child.once('exit', () => this.#pipe.writable && this.#pipe.write(`-${pid}\n`));
  }

  /** Removes this directory when this process ends. */
  removeOnExit(directory: string): void {
    this.#pipe.write(`! ${directory}\n`);
  }

  /** Cancels the removal of this directory. */
  cancelRemoval(directory: string): void {
    this.#pipe.write(`= ${directory}\n`);
  }

  /** Kills and removes everything now. */
  async close(): Promise<void> {
    const exited = once(this.#child, 'exit');
    this.#pipe.end();
    await exited;
  }
}
