import { LogHeadMoved, openDatabaseLog, replaceDatabaseLog } from '@config-guardian/database-log';
import { asCommitted, type LogContinuation } from '@config-guardian/raft-node';
import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import type { ClientConfig, Pool, PoolClient } from 'pg';
import type { DataSource } from 'typeorm';
import { reject } from '../../../common/problems/rejected';
import { NodeDatabase } from '../../database/node-database';
import { CommandRegistry } from '../command.registry';
import { CONSENSUS_OPTIONS, type ConsensusOptions } from '../consensus.options';
import type { LogEngine, EngineDependencies, OpenedNode } from '../log/log-engine';
import { PeerNetwork } from '../peers/peer-network';
import type { AppliedEntry } from '../state-machine';
import { readClusterId, SharedState } from './shared-state';

/** Returns the same connection settings as the data source's pool. */
export function connectionOf(dataSource: DataSource): ClientConfig {
  const { master } = dataSource.driver as unknown as { readonly master: { readonly options: ClientConfig } };
  return { ...master.options, application_name: 'config-guardian log' };
}

/**
 * Returns a function that destroys all of the pool's connections, because connections to a former primary may hang for
 * a long time.
 */
function createPoolReset(dataSource: DataSource): () => void {
  const { master: pool } = dataSource.driver as unknown as { readonly master: Pool };
  const clients = new Set<PoolClient>();
  pool.on('acquire', (client) => clients.add(client));
  pool.on('remove', (client) => clients.delete(client));
  return () => {
    for (const client of clients) client.connection.stream.destroy();
  };
}

/**
 * The shared-database engine: the log and the tables are in one database, which also carries requests between replicas.
 */
@Injectable()
export class DatabaseLogEngine implements LogEngine {
  #resetPool: (() => void) | undefined;

  constructor(
    @Inject(CONSENSUS_OPTIONS) private readonly options: ConsensusOptions,
    private readonly registry: CommandRegistry,
    private readonly network: PeerNetwork,
    private readonly database: NodeDatabase,
    private readonly logger: PinoLogger,
  ) {}

  async open(dataSource: DataSource, dependencies: EngineDependencies): Promise<OpenedNode> {
    const { onFatal } = this.options;
    const { exposedIndex, onBehind, hashCheckpoints, observation } = dependencies;
    this.#resetPool ??= createPoolReset(dataSource);
    const opened: { state?: SharedState } = {};
    const log = await openDatabaseLog<AppliedEntry>({
      connection: connectionOf(dataSource),
      storedStateClusterId: await readClusterId(dataSource),
      replica: this.network.identity,
      exposedIndex,
      onFatal,
      onBehind,
      onPrimaryChanged: () => {
        this.#resetPool?.();
        opened.state?.persister.reconnect();
      },
      handleRequest: (method, body, from) => this.network.handleRequest(method, body, from),
      onPeer: (peer) => this.network.announcePeer(peer),
      onAppend: (error) => this.database.disk.recordAppend(error),
      onWarning: (message) => this.logger.warn(message),
    });
    // Must happen before the state is restored, because this replica recognizes the others by comparing cluster IDs.
    this.network.serveShared(log);
    const state = await SharedState.restore(dataSource, this.registry, log.identity, {
      onFatal,
      onBehind,
      log: this.logger,
      hashCheckpoints,
      observation,
      holdsLease: () => log.status().role === 'leader',
      hasLostEntries: (session) => log.hasLostEntries(session),
      onDurable: (index) => log.release(index),
    });
    opened.state = state;
    log.onLeadership(() => state.persister.wake());
    return { log, state, onStarted: () => undefined };
  }

  async replace<Result>(
    dataSource: DataSource,
    { identity, entries = [] }: LogContinuation,
    lastIndex: number,
    install: () => Promise<Result>,
  ): Promise<Result> {
    const next = { clusterId: identity.clusterId, entries: [...entries].map(asCommitted) };
    try {
      return await replaceDatabaseLog(connectionOf(dataSource), next, lastIndex, install);
    } catch (error) {
      if (!(error instanceof LogHeadMoved)) throw error;
      return reject('overloaded', {
        detail: `Another replica wrote in the meantime: ${error.message}.`,
        retryAfterSeconds: 1,
      });
    }
  }
}
