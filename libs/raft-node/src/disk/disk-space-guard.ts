import { statfs } from 'node:fs/promises';

/** The log grows 16 MiB at a time, and the process must exit if the log cannot grow. */
const KEPT_FREE = 64 << 20;
const LOOK_EVERY = 4 << 20;

/** A write would leave too little disk space for the log. */
export class DiskSpaceLow extends Error {
  override readonly name = 'DiskSpaceLow';
}

/**
 * Reserves disk space for the log. Snapshots and backups share its disk, and can stay there for as long as a slow
 * reader takes.
 */
export class DiskSpaceGuard {
  private unseen = 0;

  constructor(private readonly directory: string) {}

  /** Call this before writing `bytes` bytes. Checks the disk once every 4 MiB, and rejects with DiskSpaceLow. */
  async reserve(bytes: number): Promise<void> {
    this.unseen += bytes;
    if (this.unseen < LOOK_EVERY) return;
    this.unseen = 0;
    const { bavail, bsize } = await statfs(this.directory);
    const free = bavail * bsize;
    if (free - bytes >= KEPT_FREE) return;
    const left = Math.floor(free / 2 ** 20);
    throw new DiskSpaceLow(
      `the disk that holds DATA_DIR has ${left} MiB free, and ${KEPT_FREE >> 20} MiB are reserved for the log: ` +
        'free up disk space',
    );
  }
}
