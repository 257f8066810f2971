import type { HistoryPart, SnapshotPosition, StateSnapshots } from '@config-guardian/raft-node';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { DataSource } from 'typeorm';
import type { CommandRegistry } from '../command.registry';
import type { NodeObservation, SnapshotOperation } from '../observation/node-observation';
import { type InstalledSnapshot, installSnapshot } from './install-snapshot';
import { readHistory } from './read-history';
import { takeSnapshot } from './take-snapshot';

/** Takes snapshots of this node's state from PostgreSQL, and installs snapshots from other nodes into it. */
export class NodeSnapshots implements StateSnapshots {
  constructor(
    private readonly dataSource: DataSource,
    private readonly registry: CommandRegistry,
    private readonly windowLength: number,
    /** Runs the installation while nothing else writes to the database, then switches to the installed state. */
    private readonly replaceState: (install: () => Promise<InstalledSnapshot>) => Promise<void>,
    private readonly observation: Pick<NodeObservation, 'onSnapshot'> = { onSnapshot: () => undefined },
  ) {}

  async take(directory: string): Promise<SnapshotPosition> {
    const startedAt = performance.now();
    const { index, term } = await takeSnapshot(this.dataSource, this.registry.tables, this.windowLength, directory);
    await this.#recordDurationAndSize('taken', startedAt, directory);
    return { index, term };
  }

  async history(after: number, upTo: number, cursor: string | null): Promise<HistoryPart> {
    const { lines, next } = await readHistory(this.dataSource, this.registry.tables, { after, upTo }, cursor);
    return { chunk: Buffer.from(lines), next };
  }

  async install(directory: string, snapshot: SnapshotPosition & { readonly membership: string }): Promise<void> {
    const { windowLength } = this;
    const startedAt = performance.now();
    await this.replaceState(() =>
      installSnapshot(this.dataSource, this.registry, directory, snapshot, { windowLength }),
    );
    await this.#recordDurationAndSize('installed', startedAt, directory);
  }

  async #recordDurationAndSize(operation: SnapshotOperation, startedAt: number, directory: string): Promise<void> {
    const seconds = (performance.now() - startedAt) / 1000;
    const sizes = (await readdir(directory)).map(async (name) => (await stat(join(directory, name))).size);
    const bytes = (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
    this.observation.onSnapshot(operation, seconds, bytes);
  }
}
