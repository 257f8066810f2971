import type { Snapshot } from '@config-guardian/raft';
import { join } from 'node:path';
import type { Clock } from '../../clock';
import type { DurableLog, OpenedLog } from '../../durable-log';
import { encodeConfiguration } from '../../entry-codec';
import type { StateSnapshots } from '../../state-snapshots';
import type { Transport } from '../../transport/transport';
import { decodeManifest } from './manifest';
import { decodeOffer, type OfferRequest } from './snapshot-offer';
import { SnapshotPull } from './snapshot-pull';
import { removeDownloadsExcept } from './snapshot-receiver';

export interface DatabaseRebuildOptions {
  readonly log: DurableLog;
  /** The index that the database has applied, which is 0 if it is empty. */
  readonly appliedIndex: number;
  readonly snapshots: StateSnapshots;
  readonly directory: string;
  readonly transport: Pick<Transport, 'request'>;
  readonly clock: Clock;
  readonly warn: (message: string) => void;
}

interface DownloadedSnapshot {
  readonly snapshot: Snapshot;
  readonly directory: string;
}

/** Members redial a lost peer every two seconds, so a node that hears from none for this long is probably alone. */
const CONTACT_TIMEOUT_MS = 15_000;
const REQUEST_TIMEOUT_MS = 5_000;
const POLL_MS = 250;
/** A failure such as a full disk is likely to repeat. */
const RETRY_MS = 5_000;

/**
 * Fills a database that is behind the log's first entry with another member's snapshot, before the core starts. The
 * log still has this member's vote and every entry that it acknowledged, so to Raft the member has merely been down.
 */
export class DatabaseRebuild {
  private lastContact: { readonly nodeId: string | undefined; readonly at: number };
  private pull: SnapshotPull | undefined;
  private isCancelled = false;

  constructor(private readonly options: DatabaseRebuildOptions) {
    this.lastContact = { nodeId: undefined, at: options.clock.monotonic() };
  }

  /** Called for each Raft message. The sender is normally the leader, but any member's applied state is committed. */
  onContact(nodeId: string): void {
    this.lastContact = { nodeId, at: this.options.clock.monotonic() };
  }

  cancel(): void {
    this.isCancelled = true;
    this.pull?.cancel();
  }

  /**
   * Resolves with the log as a restart would find it: with an installation that the database has and `readLog`
   * finishes. If no other member is running, the log and the database are unchanged.
   */
  async run(): Promise<OpenedLog> {
    const { log, clock, warn } = this.options;
    warn('The database is behind the log, so this node is waiting for a snapshot from another node.');
    while (!this.isCancelled && clock.monotonic() - this.lastContact.at < CONTACT_TIMEOUT_MS) {
      const downloaded = await this.tryDownload();
      if (downloaded !== undefined && !this.isCancelled) return this.install(downloaded);
      await this.wait(POLL_MS);
    }
    return log.opened;
  }

  private async tryDownload(): Promise<DownloadedSnapshot | undefined> {
    const { nodeId } = this.lastContact;
    if (nodeId === undefined) return undefined;
    try {
      const snapshot = await this.requestOffer(nodeId);
      return snapshot === null ? undefined : { snapshot, directory: await this.download(snapshot) };
    } catch (error) {
      if (this.isCancelled) return undefined;
      const reason = error instanceof Error ? error.message : String(error);
      this.options.warn(
        `Failed to download a snapshot from ${nodeId} (${reason}). The sender must run this release. If ${nodeId} ` +
          'does not, upgrade it, or transfer leadership to an upgraded node.',
      );
      await this.wait(RETRY_MS);
      return undefined;
    }
  }

  /** Resolves with null while the member is still taking the snapshot. */
  private async requestOffer(nodeId: string): Promise<Snapshot | null> {
    const { log, transport } = this.options;
    const request: OfferRequest = { minIndex: log.opened.firstIndex - 1 };
    const body = Buffer.from(JSON.stringify(request));
    const options = { timeoutMs: REQUEST_TIMEOUT_MS, lane: 'bulk' } as const;
    return decodeOffer(await transport.request(nodeId, 'snapshot/offer', body, options));
  }

  private async download({ data }: Snapshot): Promise<string> {
    const { directory: parent, appliedIndex, transport, clock } = this.options;
    const manifest = decodeManifest(data);
    const directory = join(parent, `in-${manifest.id}`);
    this.pull = new SnapshotPull({ manifest, directory, after: appliedIndex, transport, clock });
    await removeDownloadsExcept(parent, manifest.id);
    await this.pull.run();
    return directory;
  }

  /** Takes the same steps as `LogWriter`, so that a crash at any point is recovered in the same way. */
  private async install({ snapshot, directory }: DownloadedSnapshot): Promise<OpenedLog> {
    const { log, snapshots, directory: parent } = this.options;
    const { index, term, configuration } = snapshot;
    // The log must never be newer than the stored term.
    const isNewTerm = term > log.opened.hardState.term;
    const hardState = isNewTerm ? { term, vote: null } : log.opened.hardState;
    if (isNewTerm) await log.write([{ hardState, entries: [] }]);
    const installing = { index, term, configuration: encodeConfiguration(configuration) };
    await log.beginInstall(installing);
    await snapshots.install(directory, { index, term, membership: JSON.stringify(configuration) });
    await removeDownloadsExcept(parent, undefined);
    return { ...log.opened, hardState, installing };
  }

  private wait(ms: number): Promise<void> {
    return new Promise((resolve) => this.options.clock.after(ms, resolve));
  }
}
