import type { Snapshot, SnapshotMessage } from '@config-guardian/raft';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Clock } from '../../clock';
import type { LogConsumer } from '../../replicated-log';
import type { Transport } from '../../transport/transport';
import type { Manifest } from './manifest';
import { decodeManifest } from './manifest';
import type { Outcome } from './parts';
import { SnapshotPull } from './snapshot-pull';

export interface IntakeParts {
  readonly directory: string;
  readonly consumer: Pick<LogConsumer<unknown>, 'appliedIndex' | 'ready' | 'snapshots'>;
  readonly link: Pick<Transport, 'request'>;
  readonly clock: Clock;
  /** A crash of the database cannot take back anything up to this index. */
  readonly durableIndex: () => number;
  /** Whether the log already contains everything in the snapshot, so that its content is not needed. */
  readonly isCovered: (snapshot: Snapshot) => boolean;
  /** Passes the message to the core, and processes the result. */
  readonly step: (message: SnapshotMessage) => void;
  readonly warn: (message: string) => void;
}

interface Coming {
  readonly manifest: Manifest;
  readonly directory: string;
  readonly pull: SnapshotPull;
  /** The latest message about it: an earlier one may be from an old term. */
  message: SnapshotMessage;
  state: 'pulling' | 'complete' | 'installing' | 'installed';
}

const TELL_MS = 5_000;
/** The shortest time between two reports of a failure, because the leader offers the snapshot again after each one. */
const FAILURE_MS = 5_000;

/**
 * Delays a snapshot message until its content is here, so that the core never waits halfway. Then the core decides, and
 * this installs what it accepts. One snapshot at a time; the transfer of the same snapshot continues where it stopped,
 * even after a restart.
 */
export class SnapshotIntake {
  private coming: Coming | undefined;
  private toldAt = 0;
  private failedAt = -Infinity;

  constructor(private readonly parts: IntakeParts) {}

  receive(message: SnapshotMessage): void {
    const { step, isCovered, warn } = this.parts;
    let manifest: Manifest;
    try {
      manifest = decodeManifest(message.snapshot.data);
    } catch (error) {
      return warn(`A snapshot cannot be read: ${String(error)}`);
    }
    if (isCovered(message.snapshot)) {
      step(message);
      return this.reportOutcome(manifest, 'stale');
    }
    const { coming } = this;
    if (coming?.manifest.id === manifest.id) {
      coming.message = message;
      if (coming.state === 'complete') this.offer(coming);
    } else if (coming === undefined || coming.state === 'pulling' || coming.state === 'complete') {
      coming?.pull.cancel();
      void this.pull(manifest, message);
    }
  }

  /** The core has accepted the snapshot. */
  handedOut(): void {
    if (this.coming?.state === 'complete') this.coming.state = 'installing';
  }

  /** Resolves when the consumer has it. */
  async install(snapshot: Snapshot): Promise<void> {
    const { coming } = this;
    const { consumer } = this.parts;
    if (coming?.state !== 'installing' || consumer.snapshots === undefined) {
      throw new Error('A snapshot is to be installed whose content is not here.');
    }
    const { index, term, configuration } = snapshot;
    await consumer.snapshots.install(coming.directory, { index, term, membership: JSON.stringify(configuration) });
    if (consumer.appliedIndex !== index) {
      throw new Error(`The consumer stands at ${consumer.appliedIndex} after the snapshot of ${index} was installed.`);
    }
    coming.state = 'installed';
  }

  /** The log continues after the snapshot. */
  onSettled(): void {
    if (this.coming?.state === 'installed') this.finish(this.coming, 'installed');
  }

  /** Keeps the sender from ending the transfer during a long installation. */
  tick(now: number): void {
    if (this.coming?.state !== 'installing' || now - this.toldAt < TELL_MS) return;
    this.toldAt = now;
    this.request(this.coming.manifest, 'snapshot/alive', {});
  }

  end(): void {
    this.coming?.pull.cancel();
  }

  private async pull(manifest: Manifest, message: SnapshotMessage): Promise<void> {
    const { directory: parent, consumer, link, clock, durableIndex, warn } = this.parts;
    const directory = join(parent, `in-${manifest.id}`);
    const pull = new SnapshotPull({ manifest, directory, after: durableIndex(), link, clock });
    const coming: Coming = { manifest, directory, pull, message, state: 'pulling' };
    this.coming = coming;
    try {
      await removeOthers(parent, manifest.id);
      await pull.run();
      // Waits here for a slow database, because nothing can wait any more once the core has the snapshot.
      await consumer.ready();
    } catch (error) {
      if (this.coming !== coming) return;
      this.coming = undefined;
      warn(`A snapshot did not come: ${error instanceof Error ? error.message : String(error)}`);
      return this.onFailure(manifest);
    }
    if (this.coming !== coming) return;
    coming.state = 'complete';
    this.offer(coming);
  }

  /** Without a pause, a failure such as a full disk would repeat ten times a second. */
  private onFailure(manifest: Manifest): void {
    const { clock } = this.parts;
    const now = clock.monotonic();
    this.failedAt = Math.max(now, this.failedAt + FAILURE_MS);
    clock.after(this.failedAt - now, () => this.reportOutcome(manifest, 'failed'));
  }

  /** Keeps the content if the core does not accept it yet, because the message may be from an old term. */
  private offer(coming: Coming): void {
    this.parts.step(coming.message);
    if (stateOf(coming) === 'complete' && this.parts.isCovered(coming.message.snapshot)) this.finish(coming, 'stale');
  }

  private finish(coming: Coming, outcome: Outcome): void {
    this.coming = undefined;
    this.reportOutcome(coming.manifest, outcome);
    void removeOthers(this.parts.directory, undefined).catch(() => undefined);
  }

  private reportOutcome(manifest: Manifest, outcome: Outcome): void {
    this.request(manifest, 'snapshot/done', { outcome });
  }

  /** If this message is lost, the sender ends the transfer later, because it hears nothing more. */
  private request({ nodeId, id }: Manifest, method: string, fields: object): void {
    const body = Buffer.from(JSON.stringify({ id, ...fields }));
    this.parts.link.request(nodeId, method, body, { timeoutMs: TELL_MS, lane: 'bulk' }).catch(() => undefined);
  }
}

/** The state may have changed during the call, which the compiler does not know. */
const stateOf = ({ state }: Coming): Coming['state'] => state;

async function removeOthers(directory: string, id: string | undefined): Promise<void> {
  await mkdir(directory, { recursive: true });
  for (const name of await readdir(directory)) {
    if (!name.startsWith('in-') || (id !== undefined && name.startsWith(`in-${id}`))) continue;
    await rm(join(directory, name), { recursive: true, force: true });
  }
}
