import { existsSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { makeFolder } from '../../files/make-folder';
import { syncFolder, toWriteError } from './durable-file';

/**
 * - `not-reloaded`: created before a change is written and removed once the reload succeeds.
 * - `candidate`: the output may hold a rollout's candidate, or content that has not passed `--validate`.
 */
export type MarkerKind = 'not-reloaded' | 'candidate';

/** An empty file next to an output. If the agent is killed, it tells the next run what was left unfinished. */
export class Marker {
  private constructor(private readonly path: string) {}

  static forFile(path: string, kind: MarkerKind): Marker {
    return new Marker(join(dirname(path), `.${basename(path).slice(0, 200)}.${kind}`));
  }

  static forFolder(path: string, kind: MarkerKind): Marker {
    return new Marker(join(path, `..${kind}`));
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

  /** Not synced to disk: losing the removal only causes one extra write or reload. */
  clear(): void {
    rmSync(this.path, { force: true });
  }
}
