import type { Configuration, MemberId, Snapshot, SnapshotMessage } from '@config-guardian/raft';
import { randomBytes } from 'node:crypto';
import { mkdir, open, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '../../clock';
import type { StateSnapshots } from '../../state-snapshots';
import { PeerError } from '../../transport/transport';
import { encodeManifest, type ManifestFile } from './manifest';
import { encodeOffer, type OfferRequest } from './snapshot-offer';
import {
  CHUNK_BYTES,
  type ChunkRequest,
  encodePart,
  type HistoryRequest,
  sha256Of,
  type SnapshotOutcome,
} from './snapshot-protocol';

export interface SnapshotSenderOptions {
  readonly directory: string;
  readonly nodeId: string;
  readonly snapshots: StateSnapshots;
  readonly clock: Clock;
  /** Returns the log's first index. A snapshot must include everything before it. */
  readonly firstLogIndex: () => number;
  readonly appliedIndex: () => number;
  readonly configurationAt: (index: number) => Configuration | undefined;
  /** Reports the outcome of a snapshot transfer. */
  readonly report: (member: MemberId, outcome: 'sent' | 'failed', index: number) => void;
  readonly warn: (message: string) => void;
}

interface PreparedSnapshot {
  readonly id: string;
  readonly directory: string;
  readonly snapshot: Snapshot;
  readonly files: readonly ManifestFile[];
  usedAt: number;
  verifiedAt: number;
}

/** A transfer is abandoned after this long without a request from the member. */
const IDLE_TIMEOUT_MS = 30_000;
/** How long an unused snapshot is kept, so that a member can resume after a restart. */
const RETENTION_MS = 120_000;
const RETRY_MS = 5_000;
/**
 * The maximum pause after serving a part. A part that took longer than this was waiting for the disk rather than using
 * the CPU.
 */
const MAX_PAUSE_MS = 100;

/**
 * Takes a snapshot when a member needs one, and serves its content to the members that pull it. One snapshot at a time
 * is kept on disk. Its message carries only a manifest, and the member then sends these requests:
 *
 * - `snapshot/chunk`: a part of one of the manifest's files
 * - `snapshot/history`: a part of the append-only tables, which is read from the database
 * - `snapshot/alive`: a keepalive during the installation
 * - `snapshot/done`: the outcome, which is passed on to `report`
 *
 * A member that rebuilds its database before its core starts asks for the manifest itself, with `snapshot/offer`.
 */
export class SnapshotSender {
  private prepared: PreparedSnapshot | undefined;
  /** Set while a snapshot is being taken. The log must retain the entries after `from` in the meantime. */
  private snapshotInProgress: { readonly from: number } | undefined;
  private failedAt = -Infinity;
  private readonly receivers = new Map<MemberId, { readonly id: string; readonly index: number; heardAt: number }>();
  private isEnded = false;

  constructor(private readonly options: SnapshotSenderOptions) {}

  /** Deletes snapshots from before the restart, which no member can request any more. */
  async begin(): Promise<void> {
    await mkdir(this.options.directory, { recursive: true });
    for (const name of await readdir(this.options.directory)) {
      if (name.startsWith('out-')) await rm(join(this.options.directory, name), { recursive: true, force: true });
    }
  }

  /** Returns a snapshot, or null if none is ready yet, in which case the core asks again. */
  getOrPrepare(minIndex = 0): Snapshot | null {
    const { clock, firstLogIndex } = this.options;
    const { prepared } = this;
    if (prepared !== undefined && prepared.snapshot.index >= Math.max(minIndex, firstLogIndex() - 1)) {
      prepared.usedAt = clock.monotonic();
      return prepared.snapshot;
    }
    if (this.snapshotInProgress === undefined && !this.isEnded && clock.monotonic() - this.failedAt >= RETRY_MS)
      void this.takeSnapshot();
    return null;
  }

  /** The index after which the log must be retained for a member that is receiving the snapshot. */
  get retainedIndex(): number | undefined {
    return this.snapshotInProgress?.from ?? this.prepared?.snapshot.index;
  }

  /** Called when the core has announced the snapshot to a member. */
  onSent({ to, snapshot }: SnapshotMessage): void {
    const { prepared } = this;
    if (prepared?.snapshot.index !== snapshot.index) return this.options.report(to, 'failed', snapshot.index);
    this.receivers.set(to, { id: prepared.id, index: snapshot.index, heardAt: this.options.clock.monotonic() });
  }

  async serve(method: string, body: Uint8Array, from: MemberId): Promise<Uint8Array> {
    const request = JSON.parse(Buffer.from(body).toString()) as { readonly id: string };
    if (method === 'snapshot/offer') return this.handleOffer(request as Partial<OfferRequest>);
    if (method === 'snapshot/done') return this.handleDone(from, request as { id: string; outcome: SnapshotOutcome });
    const { prepared } = this;
    if (prepared === undefined || prepared.id !== request.id) {
      throw new PeerError('snapshot-gone', 'This snapshot is no longer available.');
    }
    const now = this.options.clock.monotonic();
    prepared.usedAt = now;
    const receiver = this.receivers.get(from);
    if (receiver !== undefined) receiver.heardAt = now;
    const part = await this.readPart(prepared, method, request);
    // Spend at most half of this node's time on the transfer, leaving the rest for clients.
    const pauseMs = Math.min(MAX_PAUSE_MS, this.options.clock.monotonic() - now);
    if (pauseMs >= 1) await new Promise<void>((resolve) => this.options.clock.after(pauseMs, resolve));
    return part;
  }

  private readPart(prepared: PreparedSnapshot, method: string, request: object): Promise<Uint8Array> | Uint8Array {
    switch (method) {
      case 'snapshot/chunk':
        return this.readChunk(prepared, request as ChunkRequest);
      case 'snapshot/history':
        return this.readHistory(prepared, request as HistoryRequest);
      case 'snapshot/alive':
        return emptyResponse;
      default:
        throw new PeerError('unknown-method', `This node does not support ${method}.`);
    }
  }

  tick(now: number): void {
    for (const [member, { heardAt, index }] of this.receivers) {
      if (now - heardAt < IDLE_TIMEOUT_MS) continue;
      this.receivers.delete(member);
      this.options.report(member, 'failed', index);
    }
    const { prepared } = this;
    if (prepared !== undefined && this.receivers.size === 0 && now - prepared.usedAt >= RETENTION_MS)
      this.drop(prepared);
  }

  end(): void {
    this.isEnded = true;
    if (this.prepared !== undefined) this.drop(this.prepared);
  }

  private async takeSnapshot(): Promise<void> {
    const { directory: parent, snapshots, firstLogIndex, clock, nodeId, configurationAt, warn } = this.options;
    this.snapshotInProgress = { from: firstLogIndex() - 1 };
    if (this.prepared !== undefined) this.drop(this.prepared);
    const id = randomBytes(16).toString('hex');
    const directory = join(parent, `out-${id}`);
    try {
      await mkdir(directory, { recursive: true });
      const { index, term } = await snapshots.take(directory);
      const files = await describeFiles(directory);
      const configuration = configurationAt(index);
      if (configuration === undefined) throw new Error(`the membership at index ${index} is no longer known`);
      const snapshot = { index, term, configuration, data: encodeManifest({ id, nodeId, files }) };
      if (this.isEnded) throw new Error('the node is shutting down');
      this.prepared = { id, directory, snapshot, files, usedAt: clock.monotonic(), verifiedAt: -Infinity };
    } catch (error) {
      this.failedAt = clock.monotonic();
      if (!this.isEnded) warn(`Failed to take a snapshot: ${error instanceof Error ? error.message : String(error)}`);
      await rm(directory, { recursive: true, force: true }).catch(() => undefined);
    } finally {
      this.snapshotInProgress = undefined;
    }
  }

  /** Answers a member that is rebuilding its database. */
  private handleOffer({ minIndex }: Partial<OfferRequest>): Uint8Array {
    if (typeof minIndex !== 'number') throw new PeerError('malformed', 'The request has no minIndex.');
    if (this.options.appliedIndex() < minIndex)
      throw new PeerError('snapshot-gone', `This node has not applied entry ${minIndex} yet.`);
    return encodeOffer(this.getOrPrepare(minIndex));
  }

  private handleDone(
    from: MemberId,
    { id, outcome }: { readonly id: string; readonly outcome: SnapshotOutcome },
  ): Uint8Array {
    const receiver = this.receivers.get(from);
    if (receiver?.id !== id) return emptyResponse;
    this.receivers.delete(from);
    this.options.report(from, outcome === 'failed' ? 'failed' : 'sent', receiver.index);
    if (outcome === 'failed' && this.prepared?.id === id) void this.verify(this.prepared);
    return emptyResponse;
  }

  /**
   * Verifies the files after a member could not use them, because if they are corrupt on this node's disk, every retry
   * would fail too. This is rate-limited: it costs as much as taking a snapshot, and a member with a full disk fails
   * repeatedly.
   */
  private async verify(prepared: PreparedSnapshot): Promise<void> {
    const now = this.options.clock.monotonic();
    if (now - prepared.verifiedAt < RETENTION_MS) return;
    prepared.verifiedAt = now;
    const filesOnDisk = await describeFiles(prepared.directory).catch(() => []);
    if (this.prepared !== prepared || isDeepStrictEqual(filesOnDisk, prepared.files)) return;
    this.options.warn("The snapshot for lagging members is corrupt on this node's disk. Taking a new one.");
    this.drop(prepared);
  }

  private async readChunk(prepared: PreparedSnapshot, { file, offset }: ChunkRequest): Promise<Uint8Array> {
    const manifestFile = prepared.files.find(({ name }) => name === file);
    if (manifestFile === undefined || !Number.isSafeInteger(offset) || offset < 0 || offset > manifestFile.size) {
      throw new PeerError('malformed', 'The snapshot has no such part.');
    }
    const handle = await open(join(prepared.directory, manifestFile.name), 'r');
    try {
      const buffer = Buffer.alloc(Math.min(CHUNK_BYTES, manifestFile.size - offset));
      const { bytesRead } = await handle.read(buffer, 0, buffer.length, offset);
      return encodePart(buffer.subarray(0, bytesRead));
    } finally {
      await handle.close();
    }
  }

  private async readHistory({ snapshot }: PreparedSnapshot, { after, cursor }: HistoryRequest): Promise<Uint8Array> {
    if (!Number.isSafeInteger(after) || (cursor !== null && typeof cursor !== 'string')) {
      throw new PeerError('malformed', 'The history has no such part.');
    }
    const { chunk, next } = await this.options.snapshots.history(after, snapshot.index, cursor);
    return encodePart(chunk, next);
  }

  private drop(prepared: PreparedSnapshot): void {
    this.prepared = undefined;
    rm(prepared.directory, { recursive: true, force: true }).catch(() => undefined);
  }
}

const emptyResponse = new Uint8Array(0);

async function describeFiles(directory: string): Promise<ManifestFile[]> {
  const files: ManifestFile[] = [];
  for (const name of (await readdir(directory)).sort()) {
    const path = join(directory, name);
    files.push({ name, size: (await stat(path)).size, sha256: await sha256Of(path) });
  }
  return files;
}
