import { statfs } from 'node:fs/promises';

/** The log grows 16 MiB at a time and the process must exit if it cannot grow, so this much space is kept free. */
const RESERVED_BYTES = 64 << 20;
const CHECK_INTERVAL_BYTES = 4 << 20;

/** A write would leave too little disk space for the log. */
export class DiskSpaceLow extends Error {
  override readonly name = 'DiskSpaceLow';
}

/**
 * Reserves disk space for the log. Snapshot and backup files share the log's disk, and stay there for as long as a
 * slow reader takes to download them.
 */
export class DiskSpaceGuard {
  private uncheckedBytes = 0;

  constructor(private readonly directory: string) {}

  /** Call this before writing `bytes` bytes. Checks the disk once every 4 MiB, and rejects with DiskSpaceLow. */
  async reserve(bytes: number): Promise<void> {
    this.uncheckedBytes += bytes;
    if (this.uncheckedBytes < CHECK_INTERVAL_BYTES) return;
    this.uncheckedBytes = 0;
    const { bavail, bsize } = await statfs(this.directory);
    const freeBytes = bavail * bsize;
    if (freeBytes - bytes >= RESERVED_BYTES) return;
    const freeMiB = Math.floor(freeBytes / 2 ** 20);
    throw new DiskSpaceLow(
      `the disk that holds DATA_DIR has ${freeMiB} MiB free, and ${RESERVED_BYTES >> 20} MiB are reserved for the log: ` +
        'free up disk space',
    );
  }
}
