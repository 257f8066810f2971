import type { Snapshot, SnapshotMessage } from '@config-guardian/raft';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Clock } from '../../clock';
import type { LogConsumer } from '../../replicated-log';
import type { Transport } from '../../transport/transport';
import { decodeManifest, type Manifest } from './manifest';
import type { SnapshotOutcome } from './snapshot-protocol';
import { SnapshotPull } from './snapshot-pull';

export interface SnapshotReceiverOptions {
  readonly directory: string;
  readonly consumer: Pick<LogConsumer<unknown>, 'appliedIndex' | 'ready' | 'snapshots'>;
  readonly transport: Pick<Transport, 'request'>;
  readonly clock: Clock;
  /** Returns the index up to which the database would survive a crash. */
  readonly durableIndex: () => number;
  /** Whether the log already contains everything in the snapshot, so that its content is not needed. */
  readonly isCovered: (snapshot: Snapshot) => boolean;
  /** Passes the message to the core and processes the result. */
  readonly step: (message: SnapshotMessage) => void;
  readonly warn: (message: string) => void;
}

interface IncomingSnapshot {
  readonly manifest: Manifest;
  readonly directory: string;
  readonly pull: SnapshotPull;
  /** The latest message for this snapshot. An earlier one may be from an old term. */
  message: SnapshotMessage;
  state: 'pulling' | 'complete' | 'installing' | 'installed';
}

const KEEPALIVE_MS = 5_000;
/** The minimum time between failure reports, because the leader offers the snapshot again after each one. */
const FAILURE_REPORT_INTERVAL_MS = 5_000;

/**
 * Holds back a snapshot message until its content has been downloaded, so that the core never has to wait for it. The
 * core then decides whether to accept the snapshot, and this class installs it. Handles one snapshot at a time. An
 * interrupted download resumes where it stopped, even after a restart.
 */
export class SnapshotReceiver {
  private incoming: IncomingSnapshot | undefined;
  private lastKeepaliveAt = 0;
  private lastFailureReportAt = -Infinity;

  constructor(private readonly options: SnapshotReceiverOptions) {}

  receive(message: SnapshotMessage): void {
    const { step, isCovered, warn } = this.options;
    let manifest: Manifest;
    try {
      manifest = decodeManifest(message.snapshot.data);
    } catch (error) {
      return warn(`Failed to read a snapshot manifest: ${String(error)}`);
    }
    if (isCovered(message.snapshot)) {
      step(message);
      return this.reportOutcome(manifest, 'stale');
    }
    const { incoming } = this;
    if (incoming?.manifest.id === manifest.id) {
      incoming.message = message;
      if (incoming.state === 'complete') this.offerToCore(incoming);
    } else if (incoming === undefined || incoming.state === 'pulling' || incoming.state === 'complete') {
      incoming?.pull.cancel();
      void this.pull(manifest, message);
    }
  }

  /** Called when the core has accepted the snapshot. */
  onAccepted(): void {
    if (this.incoming?.state === 'complete') this.incoming.state = 'installing';
  }

  /** Resolves when the consumer has installed the snapshot. */
  async install(snapshot: Snapshot): Promise<void> {
    const { incoming } = this;
    const { consumer } = this.options;
    if (incoming?.state !== 'installing' || consumer.snapshots === undefined) {
      throw new Error('Cannot install a snapshot whose content has not been downloaded.');
    }
    const { index, term, configuration } = snapshot;
    await consumer.snapshots.install(incoming.directory, { index, term, membership: JSON.stringify(configuration) });
    if (consumer.appliedIndex !== index) {
      throw new Error(
        `The consumer is at index ${consumer.appliedIndex} after installing the snapshot at index ${index}.`,
      );
    }
    incoming.state = 'installed';
  }

  /** Called when the log has been persisted and continues after the snapshot. */
  onPersisted(): void {
    if (this.incoming?.state === 'installed') this.finish(this.incoming, 'installed');
  }

  /** Sends keepalives, so that the sender does not abandon the transfer during a long installation. */
  tick(now: number): void {
    if (this.incoming?.state !== 'installing' || now - this.lastKeepaliveAt < KEEPALIVE_MS) return;
    this.lastKeepaliveAt = now;
    this.request(this.incoming.manifest, 'snapshot/alive', {});
  }

  /** Deletes every download except the current one. Abandoned ones are otherwise kept, so that they can resume. */
  removeUnusedDownloads(): void {
    void removeDownloadsExcept(this.options.directory, this.incoming?.manifest.id).catch(() => undefined);
  }

  end(): void {
    this.incoming?.pull.cancel();
  }

  private async pull(manifest: Manifest, message: SnapshotMessage): Promise<void> {
    const { directory: parent, consumer, transport, clock, durableIndex, warn } = this.options;
    const directory = join(parent, `in-${manifest.id}`);
    const pull = new SnapshotPull({ manifest, directory, after: durableIndex(), transport, clock });
    const incoming: IncomingSnapshot = { manifest, directory, pull, message, state: 'pulling' };
    this.incoming = incoming;
    try {
      await removeDownloadsExcept(parent, manifest.id);
      await pull.run();
      // Wait for a slow database here, because the installation cannot be postponed once the core has accepted the
      // snapshot.
      await consumer.ready();
    } catch (error) {
      if (this.incoming !== incoming) return;
      this.incoming = undefined;
      warn(`Failed to download a snapshot: ${error instanceof Error ? error.message : String(error)}`);
      return this.onFailure(manifest);
    }
    if (this.incoming !== incoming) return;
    incoming.state = 'complete';
    this.offerToCore(incoming);
  }

  /**
   * Reports the failure to the sender, after a delay if needed. Otherwise a failure such as a full disk would repeat
   * ten times a second.
   */
  private onFailure(manifest: Manifest): void {
    const { clock } = this.options;
    const now = clock.monotonic();
    this.lastFailureReportAt = Math.max(now, this.lastFailureReportAt + FAILURE_REPORT_INTERVAL_MS);
    clock.after(this.lastFailureReportAt - now, () => this.reportOutcome(manifest, 'failed'));
  }

  /**
   * Passes the downloaded snapshot to the core. If the core does not accept it, the message may be from an old term,
   * so the content is kept for a later message.
   */
  private offerToCore(incoming: IncomingSnapshot): void {
    this.options.step(incoming.message);
    if (stateOf(incoming) === 'complete' && this.options.isCovered(incoming.message.snapshot))
      this.finish(incoming, 'stale');
  }

  private finish(incoming: IncomingSnapshot, outcome: SnapshotOutcome): void {
    this.incoming = undefined;
    this.reportOutcome(incoming.manifest, outcome);
    this.removeUnusedDownloads();
  }

  private reportOutcome(manifest: Manifest, outcome: SnapshotOutcome): void {
    this.request(manifest, 'snapshot/done', { outcome });
  }

  /** If this request is lost, the sender eventually times the transfer out. */
  private request({ nodeId, id }: Manifest, method: string, fields: object): void {
    const body = Buffer.from(JSON.stringify({ id, ...fields }));
    this.options.transport
      .request(nodeId, method, body, { timeoutMs: KEEPALIVE_MS, lane: 'bulk' })
      .catch(() => undefined);
  }
}

/** Rereads the state without TypeScript's narrowing, because a call in between may have changed it. */
const stateOf = ({ state }: IncomingSnapshot): IncomingSnapshot['state'] => state;

export async function removeDownloadsExcept(directory: string, id: string | undefined): Promise<void> {
  await mkdir(directory, { recursive: true });
  for (const name of await readdir(directory)) {
    if (!name.startsWith('in-') || (id !== undefined && name.startsWith(`in-${id}`))) continue;
    await rm(join(directory, name), { recursive: true, force: true });
  }
}
