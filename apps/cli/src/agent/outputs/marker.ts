import { existsSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { makeFolder } from '../../files/make-folder';
import { syncFolder, toWriteError } from './durable-file';

/**
 * A marker file that is created before a change is written and removed once the reload succeeds. If the agent is killed
 * in between, the marker tells the next run that a reload is pending.
 */
export class ReloadMarker {
  private constructor(private readonly path: string) {}

  static forFile(path: string): ReloadMarker {
    return new ReloadMarker(join(dirname(path), `.${basename(path).slice(0, 200)}.not-reloaded`));
  }

  static forFolder(path: string): ReloadMarker {
    return new ReloadMarker(join(path, '..not-reloaded'));
  }

  get isSet(): boolean {
    return existsSync(this.path);
  }

  /** Resolves once the marker is on disk. */
  async set(): Promise<void> {
    if (this.isSet) return;
    makeFolder(dirname(this.path));
    try {
      const file = await open(this.path, 'a', 0o600);
      await file.close();
      await syncFolder(dirname(this.path));
    } catch (error) {
      throw toWriteError(this.path, error as NodeJS.ErrnoException);
    }
  }

  /** Not synced to disk: losing the removal only causes one extra reload. */
  clear(): void {
    rmSync(this.path, { force: true });
  }
}
