import { copyFile, mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runInitdb } from '../../../apps/server/src/storage/database/embedded-postgres/postgres-cluster';
import { Postmaster } from '../../../apps/server/src/storage/database/embedded-postgres/postmaster';
import { postgresProcessesOf } from '../../../apps/server/src/storage/database/embedded-postgres/running-process';
import {
  chownRecursively,
  type RunnableServer,
} from '../../../apps/server/src/storage/database/embedded-postgres/server-account';
import { ServerLog } from '../../../apps/server/src/storage/database/embedded-postgres/server-log';
import { Client } from 'pg';
import { eventually, waitTimeoutMs } from '../common/eventually';
import { FrozenPostgres } from './frozen-postgres';
import { queryOnce } from './postgres-directory';

const administrator = 'config_guardian';

/** Folders whose files each server creates at startup, so a copy does not need them. */
const excludedFolders = [
  'pg_dynshmem',
  'pg_notify',
  'pg_replslot',
  'pg_serial',
  'pg_snapshots',
  'pg_stat_tmp',
  'pg_subtrans',
  'pg_wal',
];
const excludedFiles = ['backup_label', 'postgresql.auto.conf', 'postmaster.opts', 'postmaster.pid', 'standby.signal'];

export interface PairServerOptions {
  readonly name: string;
  readonly directory: string;
  readonly port: number;
  readonly runnable: RunnableServer;
  /** Whether acknowledged writes survive a machine crash. */
  readonly isSynced: boolean;
}

/** One of two PostgreSQL servers that fail over to each other. Tests start, kill and copy it as an operator would. */
export class PairServer {
  readonly address: string;
  readonly #cluster: string;
  readonly #log: ServerLog;
  #postmaster: Postmaster | undefined;

  constructor(private readonly options: PairServerOptions) {
    this.address = `127.0.0.1:${options.port}`;
    this.#cluster = join(options.directory, options.name);
    this.#log = new ServerLog(join(options.directory, `${options.name}.log`), () => undefined);
  }

  get name(): string {
    return this.options.name;
  }

  get isRunning(): boolean {
    return this.#postmaster?.isRunning === true;
  }

  /** Undefined while the server is not running. */
  get processId(): number | undefined {
    return this.isRunning ? this.#postmaster?.processId : undefined;
  }

  /** The administrator's connection URL. */
  get url(): string {
    return `postgresql://${administrator}@${this.address}/postgres`;
  }

  query(text: string): Promise<Record<string, unknown>[]> {
    return queryOnce(this.url, text);
  }

  /** Creates an empty server that trusts all local users. */
  async initialise(): Promise<void> {
    await this.#reset();
    await chownRecursively(this.#cluster, this.options.runnable.account);
    await runInitdb(this.#cluster, this.options.runnable, { sync: false });
    const trusted = [
      'local all all trust',
      'host all all 127.0.0.1/32 trust',
      'host replication all 127.0.0.1/32 trust',
    ];
    await writeFile(join(this.#cluster, 'pg_hba.conf'), `${trusted.join('\n')}\n`);
  }

  /** Copies the data of another server, which may be running, and replicates from it after the next start. */
  async copy(source: PairServer): Promise<void> {
    await this.#reset();
    const client = new Client({ connectionString: source.url });
    client.on('error', () => undefined); // the query in progress rejects with the same error
    await client.connect();
    try {
      await client.query("SELECT pg_backup_start('pair', true)");
      await copyTree(source.#cluster, this.#cluster);
      const { rows } = await client.query<{ labelfile: string }>('SELECT labelfile FROM pg_backup_stop(false)');
      await writeFile(join(this.#cluster, 'backup_label'), rows[0]?.labelfile ?? '');
    } finally {
      await client.end();
    }
    for (const folder of excludedFolders) await mkdir(join(this.#cluster, folder), { mode: 0o700 });
    await writeFile(join(this.#cluster, 'standby.signal'), '');
    await this.#writeSource(source);
    await chownRecursively(this.#cluster, this.options.runnable.account);
  }

  /** Points a running standby at `source`. Without a source it silently stops receiving. */
  async follow(source: PairServer | undefined): Promise<void> {
    await this.#writeSource(source);
    await this.query('SELECT pg_reload_conf()');
    await eventually(`${this.name} replicates from ${source?.name ?? 'no server'}`, async () => {
      const [row] = await this.query("SELECT 1 FROM pg_stat_wal_receiver WHERE status = 'streaming'");
      return (row !== undefined) === (source !== undefined);
    });
  }

  async start(): Promise<void> {
    const { port, isSynced, runnable } = this.options;
    const settings = {
      listen_addresses: '127.0.0.1',
      port: String(port),
      unix_socket_directories: '',
      max_connections: '200',
      timezone: 'UTC',
      log_timezone: 'UTC',
      ...(!isSynced && { fsync: 'off' }),
      // Keep enough WAL for a returning standby, and make it retry often.
      wal_keep_size: '256MB',
      wal_retrieve_retry_interval: '50ms',
    };
    this.#postmaster = Postmaster.spawn(runnable, this.#cluster, settings, this.#log);
    if (!(await this.#postmaster.ready(waitTimeoutMs, new AbortController().signal)))
      throw new Error(`${this.name} did not start:\n${await this.#log.readFrom(0)}`);
  }

  /**
   * Turns synchronous replication on or off. The checkpointer passes the setting on to sessions, so a later checkpoint
   * proves that it has taken effect.
   */
  async setSynchronousReplication(isEnabled: boolean): Promise<void> {
    const names = isEnabled ? '*' : '';
    await this.query(`ALTER SYSTEM SET synchronous_standby_names = '${names}'`);
    await this.query('SELECT pg_reload_conf()');
    await eventually(`${this.name} has reloaded its settings`, async () => {
      const [row] = await this.query('SHOW synchronous_standby_names');
      return row?.['synchronous_standby_names'] === names;
    });
    await this.query('CHECKPOINT');
  }

  /**
   * Releases all commits that are waiting for an unresponsive standby, as an administrator might. Their changes become
   * visible although no other disk has them. Resolves with the number of such commits.
   */
  async releaseWaitingCommits(signalFunction: 'pg_cancel_backend' | 'pg_terminate_backend'): Promise<number> {
    const rows = await this.query(`SELECT ${signalFunction}(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'`);
    return rows.length;
  }

  /** Promotes this standby. Resolves when it accepts writes. */
  async promote(): Promise<void> {
    await this.query('SELECT pg_promote(true, 240)');
    // Force a first write: the transaction needs an ID, so its commit is logged.
    await this.query('SELECT pg_current_xact_id()');
  }

  /** Suspends all processes without closing connections, until the server is killed. */
  freeze(): void {
    if (this.processId !== undefined) FrozenPostgres.freeze(this.#cluster, this.processId);
  }

  /** Kills all processes immediately, as if the machine died. */
  async kill(): Promise<void> {
    const postmaster = this.#postmaster;
    if (postmaster === undefined) return;
    const remaining = (): number[] => postgresProcessesOf(this.#cluster, postmaster.processId);
    await eventually(`${this.name} has exited`, () => {
      const processes = remaining();
      for (const processId of processes) signal(processId, 'SIGKILL');
      return processes.length === 0;
    });
    // Poll, because waiting for the server's exit does not keep this process alive, and a benchmark has nothing else
    // pending.
    await eventually(`the exit of ${this.name} has been observed`, () => !postmaster.isRunning);
  }

  async close(): Promise<void> {
    await this.kill();
    this.#log.close();
  }

  async #writeSource(source: PairServer | undefined): Promise<void> {
    const [host, port] = source?.address.split(':') ?? [];
    const connection = source && `host=${host} port=${port} user=${administrator} application_name=${this.name}`;
    await writeFile(join(this.#cluster, 'postgresql.auto.conf'), `primary_conninfo = '${connection ?? ''}'\n`);
  }

  async #reset(): Promise<void> {
    await this.kill();
    await rm(this.#cluster, { recursive: true, force: true, maxRetries: 5 });
    await mkdir(this.#cluster, { mode: 0o700 });
  }
}

function signal(processId: number, name: NodeJS.Signals): void {
  try {
    process.kill(processId, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/**
 * Copies the files of a running server. Files may appear and disappear meanwhile, and WAL replay repairs those copied
 * mid-write.
 */
async function copyTree(from: string, to: string, isTop = true): Promise<void> {
  for (const entry of await readdir(from, { withFileTypes: true })) {
    const [source, target] = [join(from, entry.name), join(to, entry.name)];
    if (isTop && (excludedFolders.includes(entry.name) || excludedFiles.includes(entry.name))) continue;
    if (entry.isDirectory()) {
      await mkdir(target, { mode: 0o700 });
      await copyTree(source, target, false);
    } else {
      await copyFile(source, target).catch((error: NodeJS.ErrnoException) => {
        if (error.code !== 'ENOENT') throw error;
      });
    }
  }
}
