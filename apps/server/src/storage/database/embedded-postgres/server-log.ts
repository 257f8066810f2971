import { copyFileSync, openSync, renameSync, statSync, truncateSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { errorCode } from './embedded-postgres.error';

export type EmbeddedPostgresLogger = (level: 'info' | 'warn' | 'error', message: string) => void;

const maxBytes = 8 * 1024 * 1024;
const checkIntervalMs = 30_000;

/**
 * The PostgreSQL server's log. It is a file, because a pipe would break when the node dies and lose the final messages.
 * One rotated file is kept, so the total stays near twice `maxBytes`.
 */
export class ServerLog {
  private readonly timer: NodeJS.Timeout;

  constructor(
    readonly path: string,
    report: (message: string) => void,
  ) {
    if (sizeOf(path) > maxBytes) renameSync(path, `${path}.1`);
    this.timer = setInterval(() => {
      try {
        this.rotateIfLarge();
      } catch (error) {
        report(`failed to rotate the embedded PostgreSQL log: ${String(error)}`);
      }
    }, checkIntervalMs).unref();
  }

  /** Opens the file for the server's stdout and stderr. The caller closes the descriptor after spawning the server. */
  open(): number {
    return openSync(this.path, 'a', 0o600);
  }

  close(): void {
    clearInterval(this.timer);
  }

  size(): number {
    return sizeOf(this.path);
  }

  async readFrom(offset: number): Promise<string> {
    return (await readFile(this.path)).subarray(offset).toString('utf8').trim();
  }

  /** Copies and truncates. The server writes in append mode, so it continues at the start of the emptied file. */
  rotateIfLarge(): void {
    if (sizeOf(this.path) <= maxBytes) return;
    copyFileSync(this.path, `${this.path}.1`);
    truncateSync(this.path);
  }
}

function sizeOf(path: string): number {
  try {
    return statSync(path).size;
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return 0;
    throw error;
  }
}
