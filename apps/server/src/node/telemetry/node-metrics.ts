import { Inject, Injectable } from '@nestjs/common';
import { readdir, stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import type { Pool } from 'pg';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { Readiness } from '../../common/readiness';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import type { VolumeSpace } from '../../storage/database/database-disk';
import { NodeDatabase } from '../../storage/database/node-database';
import { Metrics } from './metrics';

const syncBuckets = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5];
const waitBuckets = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10];
const snapshotBuckets = [0.01, 0.1, 0.5, 1, 5, 15, 60, 300, 1_800];

/** Metrics about this node's log, database, disk and peers. */
@Injectable()
export class NodeMetrics {
  constructor(
    private readonly metrics: Metrics,
    private readonly node: ConsensusNode,
    private readonly database: NodeDatabase,
    private readonly readiness: Readiness,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'dataDir' | 'consensus'>,
  ) {
    this.#measureLog();
    this.#measureReads();
    this.#measureSnapshots();
    this.#registerStatus();
    this.#registerPool();
    this.#registerDisk();
    this.#registerDatabaseDisk();
  }

  #measureLog(): void {
    const { metrics } = this;
    const { observation } = this.node;
    const sync = metrics.histogram(
      'log_sync_duration_seconds',
      'Time from appending entries to the log until they are durable.',
      syncBuckets,
    );
    observation.onSync = (seconds) => sync.observe(seconds);
    const batch = metrics.histogram(
      'persister_batch_duration_seconds',
      "Duration of the persister's PostgreSQL transactions.",
      waitBuckets,
    );
    const entries = metrics.eventCounter('persister_entries_total', 'Log entries written to PostgreSQL.');
    observation.onBatch = (seconds, count) => {
      batch.observe(seconds);
      entries.inc(count);
    };
    const changes = metrics.eventCounter(
      'raft_leader_changes_total',
      'Leader changes seen by this node, including the loss of a leader.',
    );
    observation.onLeaderChange = () => changes.inc();
  }

  #measureReads(): void {
    const { metrics } = this;
    const { observation } = this.node;
    const barrier = metrics.quickHistogram(
      'read_barrier_duration_seconds',
      'Time that reads waited at the read barrier. Fast-path reads that share a round count once, and local ones do not wait.',
      waitBuckets,
      ['level', 'outcome'],
    );
    observation.onBarrier = (level, outcome, seconds) => barrier.observe({ level, outcome }, seconds);
    const round = metrics.quickHistogram(
      'read_round_duration_seconds',
      'Duration of leader confirmation rounds, each shared by all reads that waited for it.',
      waitBuckets,
    );
    observation.onRound = (seconds) => round.observe({}, seconds);
  }

  #measureSnapshots(): void {
    const { metrics } = this;
    const help = 'Snapshots that this node took for a peer or installed.';
    const seconds = metrics.histogram('snapshot_duration_seconds', help, snapshotBuckets, ['way']);
    const bytes = metrics.eventCounter('snapshot_bytes_total', `${help} Total size in bytes.`, ['way']);
    // The `way` label tells whether this node created the snapshot (`taken`) or received it (`installed`).
    for (const way of ['taken', 'installed'] as const) {
      seconds.zero({ way });
      bytes.inc({ way }, 0);
    }
    this.node.observation.onSnapshot = (way, durationSeconds, size) => {
      seconds.observe({ way }, durationSeconds);
      bytes.inc({ way }, size);
    };
  }

  #registerStatus(): void {
    const { node, readiness, settings } = this;
    this.metrics.gauge(
      'log_is_shared',
      '1 if the log is stored in a PostgreSQL database shared by all replicas (CONSENSUS=database), otherwise 0.',
      () => Number(settings.consensus === 'database'),
    );
    this.metrics.gauge('raft_knows_leader', '1 if this node knows the current leader, otherwise 0.', () =>
      Number(node.isStarted && node.log.status().leaderId !== null),
    );
    this.metrics.gauge(
      'log_time_ahead_seconds',
      "How far the latest change's timestamp is ahead of this node's clock. A positive value means that this " +
        "clock or a leader's is wrong.",
      () => node.clock.aheadMs / 1000,
    );
    this.metrics.gauge(
      'serving',
      '1 if this node is serving requests; 0 while it is starting, or if it was removed, its state has diverged or its cluster was replaced.',
      () => Number(readiness.reason === null),
    );
  }

  #registerPool(): void {
    const pool = (): Pool | undefined =>
      this.node.isStarted ? (this.database.dataSource.driver as unknown as { master?: Pool }).master : undefined;
    this.metrics.gaugeBy(
      'database_pool_connections',
      'PostgreSQL query pool, by state: open connections, idle connections, and queries waiting for a connection.',
      ['state'],
      () => {
        const { totalCount = 0, idleCount = 0, waitingCount = 0 } = pool() ?? {};
        return [
          [{ state: 'open' }, totalCount],
          [{ state: 'idle' }, idleCount],
          [{ state: 'waiting' }, waitingCount],
        ];
      },
    );
  }

  #registerDatabaseDisk(): void {
    const { disk } = this.database;
    this.metrics.gauge('database_disk_full', "1 if the database's disk is known to be full, otherwise 0.", () =>
      Number(this.node.isDatabaseDiskFull),
    );
    if (disk.path === null) return;
    const registerSpace = (name: string, help: string, field: keyof VolumeSpace): void =>
      this.metrics.gauge(name, help, () => {
        // Dropping the series is safer than reporting 0, which would read as a full disk.
        if (!disk.space) throw new Error('the volume cannot be inspected');
        return disk.space[field];
      });
    registerSpace('database_volume_free_bytes', "Space available on the database's file system.", 'freeBytes');
    registerSpace('database_volume_size_bytes', "Total size of the database's file system.", 'sizeBytes');
  }

  #registerDisk(): void {
    const { dataDir } = this.settings;
    this.metrics.gauge(
      'data_directory_free_bytes',
      'Space available to this user on the file system of DATA_DIR.',
      async () => {
        const { bavail, bsize } = await statfs(dataDir);
        return bavail * bsize;
      },
    );
    this.metrics.gauge('data_directory_size_bytes', 'Total size of the file system of DATA_DIR.', async () => {
      const { blocks, bsize } = await statfs(dataDir);
      return blocks * bsize;
    });
    this.metrics.gauge('log_bytes', 'Size of the log on disk.', () => sizeOf(join(dataDir, 'log')));
  }
}

async function sizeOf(directory: string): Promise<number> {
  const names = await readdir(directory);
  // A segment may be deleted in the meantime.
  const sizes = names.map((name) =>
    stat(join(directory, name)).then(
      ({ size }) => size,
      () => 0,
    ),
  );
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}
