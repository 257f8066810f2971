import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  installedBinaries,
  binariesIn,
} from '../../../apps/server/src/storage/database/embedded-postgres/postgres-binaries';
import { findRunnableServer } from '../../../apps/server/src/storage/database/embedded-postgres/server-account';
import { LinkProxy } from '../../cluster/links/link-proxy';
import { eventually } from '../common/eventually';
import { freePort } from '../common/free-port';
import { PairServer } from './postgres-pair-server';
import { fastDirectory, removeAbandoned } from './postgres-directory';

/** The service's role and database name. The role is not a superuser, as with a managed PostgreSQL. */
const service = 'guardian';

const prefix = 'postgres-pair-';

export interface PairOptions {
  /** The folder that contains `bin` of a PostgreSQL (15 or newer) to use instead of the embedded one. */
  readonly binaries?: string | undefined;
  /** The data directory. Defaults to a RAM-backed one. */
  readonly directory?: string;
  /** Whether writes reach the disk before they are acknowledged. */
  readonly isSynced?: boolean;
}

/**
 * What happens to the old primary. `dies`: its connections are closed. `hangs`: it goes silent, as if its machine were
 * lost. `lives`: it keeps serving its current clients, and still believes that it is the primary.
 */
export type OldPrimary = 'dies' | 'hangs' | 'lives';

/**
 * A typical highly available PostgreSQL setup: a standby streams from the primary, and has each commit on disk before
 * it is acknowledged. Clients connect through proxies ("links") that point to the primary, like a service name or a
 * load balancer.
 */
export class PostgresPair {
  readonly #links: LinkProxy[] = [];
  #primary: PairServer;
  #standby: PairServer;

  private constructor(
    private readonly directory: string,
    servers: readonly [PairServer, PairServer],
  ) {
    [this.#primary, this.#standby] = servers;
  }

  static async start({ binaries, directory: parent, isSynced = false }: PairOptions = {}): Promise<PostgresPair> {
    const parentDirectory = parent ?? fastDirectory();
    await removeAbandoned(parentDirectory, prefix);
    const directory = await mkdtemp(join(parentDirectory, `${prefix}${process.pid}-`));
    await chmod(directory, 0o711);
    const embedded = await findRunnableServer(directory, join(directory, 'none'), installedBinaries());
    const runnable = binaries === undefined ? embedded : { ...embedded, binaries: binariesIn(binaries) };
    const server = async (name: string): Promise<PairServer> =>
      new PairServer({ name, directory, port: await freePort(), runnable, isSynced });
    const pair = new PostgresPair(directory, [await server('first'), await server('second')]);
    try {
      await pair.#primary.initialise();
      await pair.#primary.start();
      await pair.#primary.query(`CREATE ROLE ${service} LOGIN`);
      await pair.#primary.query(`CREATE DATABASE ${service} OWNER ${service}`);
      await pair.rebuildStandby();
    } catch (error) {
      await pair.close();
      throw error;
    }
    return pair;
  }

  get primary(): PairServer {
    return this.#primary;
  }

  get standby(): PairServer {
    return this.#standby;
  }

  get processIds(): readonly number[] {
    return [this.#primary, this.#standby].flatMap(({ processId }) => processId ?? []);
  }

  /** Creates another link to the primary. */
  async link(): Promise<LinkProxy> {
    const link = await LinkProxy.to(this.#primary.address);
    this.#links.push(link);
    return link;
  }

  /** A service's DATABASE_URL. Without a link, it points directly to the current primary. */
  urlOf(link?: LinkProxy): string {
    return `postgresql://${service}@${link?.address ?? this.#primary.address}/${service}`;
  }

  /**
   * Promotes the standby and points all links to it. Resolves with the milliseconds until it accepted a write. The new
   * primary does not wait for a standby until `rebuildStandby` is called.
   */
  async failOver(old: OldPrimary = 'dies'): Promise<number> {
    const startedAt = performance.now();
    if (old === 'dies') await this.#primary.kill();
    if (old === 'hangs') this.#primary.freeze();
    await this.#standby.promote();
    [this.#primary, this.#standby] = [this.#standby, this.#primary];
    const tookMs = performance.now() - startedAt;
    this.routeToPrimary();
    return tookMs;
  }

  routeToPrimary(): void {
    for (const link of this.#links) link.redirectTo(this.#primary.address);
  }

  /** Points every second link back to the old primary, like a load balancer or DNS resolver with stale data. */
  routeSomeToOldPrimary(): void {
    for (const [index, link] of this.#links.entries()) if (index % 2 === 0) link.redirectTo(this.#standby.address);
  }

  /** Rebuilds the other server as a standby and turns on synchronous replication. */
  async rebuildStandby(): Promise<void> {
    await this.#standby.copy(this.#primary);
    await this.#standby.start();
    await eventually('the standby streams', async () => {
      const [row] = await this.#primary.query("SELECT 1 FROM pg_stat_replication WHERE state = 'streaming'");
      return row && true;
    });
    await this.#primary.setSynchronousReplication(true);
  }

  async close(): Promise<void> {
    await Promise.all(this.#links.map((link) => link.close()));
    await Promise.all([this.#primary, this.#standby].map((server) => server.close()));
    await rm(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }
}
