import { statfs } from 'node:fs/promises';
import { isDiskFull } from './transient-error';

export const diskFullMessage = "The database's disk is full. Enlarge its volume or free up space.";

/** PostgreSQL shuts down if it cannot allocate a WAL segment, which has this size. */
const minFreeBytes = 16 * 1024 ** 2;
const pollIntervalMs = 1_000;
/** A replica that receives no more writes cannot see that they would succeed again, so a failure expires. */
const appendFailureTtlMs = 30_000;

export interface VolumeSpace {
  readonly freeBytes: number;
  readonly sizeBytes: number;
}

/** Tracks the space on PostgreSQL's disk. SQL cannot report it, and PostgreSQL may be down because it has run out. */
export class DatabaseDisk {
  #space: VolumeSpace | undefined;
  #appendFailedAt = -Infinity;

  /** `path` is a directory on the database's file system, or null if this node cannot see it. */
  constructor(readonly path: string | null) {}

  /** Undefined if the volume is unknown or cannot be inspected. */
  get space(): VolumeSpace | undefined {
    return this.#space;
  }

  get isFull(): boolean {
    if (performance.now() - this.#appendFailedAt < appendFailureTtlMs) return true;
    return this.#space !== undefined && this.#space.freeBytes < minFreeBytes;
  }

  /** Records the outcome of an append to the shared log. `error` is undefined if it succeeded. */
  recordAppend(error: unknown): void {
    if (error === undefined) this.#appendFailedAt = -Infinity;
    else if (isDiskFull(error)) this.#appendFailedAt = performance.now();
  }

  /** Polls in the background, so that a hung volume cannot block probes or error responses. */
  async watch(signal: AbortSignal): Promise<void> {
    if (this.path === null || signal.aborted) return;
    const stats = await statfs(this.path).catch(() => undefined);
    this.#space = stats && { freeBytes: stats.bavail * stats.bsize, sizeBytes: stats.blocks * stats.bsize };
    setTimeout(() => void this.watch(signal), pollIntervalMs).unref();
  }
}
