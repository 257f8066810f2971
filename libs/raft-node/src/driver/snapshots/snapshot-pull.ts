import { type FileHandle, mkdir, open, readFile, rename, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { backoffMs } from '../../backoff';
import type { Clock } from '../../clock';
import { DiskSpaceGuard } from '../../disk/disk-space-guard';
import { PeerError, type Transport } from '../../transport/transport';
import { HISTORY_FILE, type Manifest, type ManifestFile } from './manifest';
import { decodePart, sha256Of } from './snapshot-protocol';

export interface SnapshotPullOptions {
  readonly manifest: Manifest;
  /** The directory to download into. */
  readonly directory: string;
  /** The database is durable up to this index, so only the history after it is requested. */
  readonly after: number;
  readonly transport: Pick<Transport, 'request'>;
  readonly clock: Clock;
}

/** How much history has been downloaded. Stored alongside the content, so that the download resumes after a restart. */
interface HistoryProgress {
  readonly after: number;
  readonly bytes: number;
  readonly cursor: string | null;
  readonly ended: boolean;
}

const REQUEST_TIMEOUT_MS = 5_000;
const INITIAL_BACKOFF_MS = 100;
const MAX_BACKOFF_MS = 2_000;
/** The sender is considered lost after this long without progress. */
const PROGRESS_TIMEOUT_MS = 60_000;

/**
 * Downloads one snapshot part by part, skipping what has already been downloaded. A snapshot consists of the files in
 * its manifest and the history, which is the content of the append-only tables.
 */
export class SnapshotPull {
  private isCancelled = false;
  private readonly diskSpace: DiskSpaceGuard;

  constructor(private readonly options: SnapshotPullOptions) {
    this.diskSpace = new DiskSpaceGuard(options.directory);
  }

  cancel(): void {
    this.isCancelled = true;
  }

  async run(): Promise<void> {
    const { manifest, directory } = this.options;
    await mkdir(directory, { recursive: true });
    for (const file of manifest.files) await this.downloadFile(file);
    await this.downloadHistory();
  }

  static progressFile(directory: string): string {
    return `${directory}.json`;
  }

  private async downloadFile(file: ManifestFile): Promise<void> {
    const path = join(this.options.directory, file.name);
    if ((await sizeOf(path)) > file.size) await rm(path);
    await this.downloadRemainingChunks(path, file);
    if ((await sha256Of(path)) === file.sha256) return;
    // After a power loss, a file can have the right length but the wrong content.
    await rm(path);
    await this.downloadRemainingChunks(path, file);
    if ((await sha256Of(path)) !== file.sha256)
      throw new Error(`snapshot file ${file.name} does not match its checksum`);
  }

  private async downloadRemainingChunks(path: string, { name, size }: ManifestFile): Promise<void> {
    const { id } = this.options.manifest;
    await withAppendHandle(path, async (handle) => {
      for (let offset = (await handle.stat()).size; offset < size;) {
        const { part } = await this.request('snapshot/chunk', { id, file: name, offset });
        if (part.length === 0) throw new Error(`snapshot file ${name} ends at byte ${offset} of ${size}`);
        await this.diskSpace.reserve(part.length);
        await handle.write(part);
        offset += part.length;
      }
      await handle.sync();
    });
  }

  private async downloadHistory(): Promise<void> {
    const { directory, manifest } = this.options;
    const path = join(directory, HISTORY_FILE);
    const { after, ...saved } = await this.loadProgress();
    let { bytes, cursor, ended } = saved;
    await withAppendHandle(path, async (handle) => {
      await truncate(path, bytes);
      while (!ended) {
        const { part, next } = await this.request('snapshot/history', { id: manifest.id, after, cursor });
        await this.diskSpace.reserve(part.length);
        await handle.write(part);
        await handle.sync();
        [bytes, cursor, ended] = [bytes + part.length, next, next === null];
        await this.saveProgress({ after, bytes, cursor, ended });
      }
    });
  }

  private async loadProgress(): Promise<HistoryProgress> {
    const { directory, after } = this.options;
    const initialProgress = { after, bytes: 0, cursor: null, ended: false };
    try {
      const saved = JSON.parse(await readFile(SnapshotPull.progressFile(directory), 'utf8')) as HistoryProgress;
      const fileSize = await sizeOf(join(directory, HISTORY_FILE));
      // If the database has lost commits since the download started, it needs history from an earlier index.
      return saved.after <= after && saved.bytes <= fileSize ? saved : initialProgress;
    } catch {
      return initialProgress;
    }
  }

  private async saveProgress(progress: HistoryProgress): Promise<void> {
    const path = SnapshotPull.progressFile(this.options.directory);
    await writeFile(`${path}.draft`, JSON.stringify(progress), { flush: true });
    await rename(`${path}.draft`, path);
  }

  /** Retries until there is a response, because connections can break and the sender may restart. */
  private async request(method: string, request: object): Promise<ReturnType<typeof decodePart>> {
    const { transport, clock, manifest } = this.options;
    const body = Buffer.from(JSON.stringify(request));
    const startedAt = clock.monotonic();
    for (let retry = 0; ; retry++) {
      if (this.isCancelled) throw new Error('superseded by another snapshot');
      try {
        return decodePart(
          await transport.request(manifest.nodeId, method, body, { timeoutMs: REQUEST_TIMEOUT_MS, lane: 'bulk' }),
        );
      } catch (error) {
        // `decodePart` throws a RangeError for a part that was corrupted in transit.
        const isTransient =
          error instanceof RangeError || (error instanceof PeerError && transientErrorCodes.has(error.code));
        if (!isTransient || clock.monotonic() - startedAt > PROGRESS_TIMEOUT_MS) throw error;
        const delayMs = backoffMs(retry, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS);
        await new Promise<void>((resolve) => clock.after(delayMs, resolve));
      }
    }
  }
}

const transientErrorCodes = new Set(['unreachable', 'timeout', 'disconnected', 'refused', 'not-leader', 'failed']);

async function sizeOf(path: string): Promise<number> {
  return stat(path).then(
    ({ size }) => size,
    () => 0,
  );
}

async function withAppendHandle(path: string, work: (handle: FileHandle) => Promise<void>): Promise<void> {
  const handle = await open(path, 'a');
  try {
    await work(handle);
  } finally {
    await handle.close();
  }
}
