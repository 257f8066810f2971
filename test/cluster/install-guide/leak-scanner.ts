import { readFileSync } from 'node:fs';
import { listProcessIds, runAsRoot } from './machine';

/** Scans command lines, process environments and files readable by other users for leaked secrets. */
export class LeakScanner {
  readonly #secrets = new Set<string>();
  readonly #commandLineLeaks = new Set<string>();
  readonly #timer: NodeJS.Timeout;
  scanCount = 0;

  constructor(private readonly directory: string) {
    this.#timer = setInterval(() => this.#searchCommandLines(), 100);
  }

  /** Adds secrets to look for. */
  register(...secrets: readonly string[]): void {
    for (const secret of secrets.map((text) => text.trim())) {
      if (secret.length < 16) throw new Error('The secret is too short to search for');
      this.#secrets.add(secret);
    }
  }

  /**
   * Returns every command line that has contained a secret so far, and the files and process environments that contain
   * one now.
   */
  async findLeaks(folders: readonly string[], processIds: readonly number[]): Promise<readonly string[]> {
    const environments = processIds.map((id) => `/proc/${id}/environ`);
    const input = [...this.#secrets].join('\n');
    const files = await runAsRoot(
      `umask 077; cat > ${this.directory}/secrets; trap 'rm ${this.directory}/secrets' EXIT
       find ${folders.join(' ')} -type f -perm /0044 -print0 | xargs -0r grep -lFf ${this.directory}/secrets || true
       grep -lFf ${this.directory}/secrets ${environments.join(' ')} || true`,
      { input },
    );
    return [...this.#commandLineLeaks, ...files.split('\n').filter(Boolean)];
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #searchCommandLines(): void {
    this.scanCount += 1;
    for (const id of listProcessIds()) {
      const line = commandLine(id);
      for (const secret of this.#secrets)
        if (line.includes(secret)) this.#commandLineLeaks.add(`process ${id}: ${line}`);
    }
  }
}

function commandLine(id: string): string {
  try {
    return readFileSync(`/proc/${id}/cmdline`, 'utf8').replaceAll('\0', ' ');
  } catch {
    return ''; // The process has exited.
  }
}
