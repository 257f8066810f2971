import { Injectable } from '@nestjs/common';
import { setTimeout as delay } from 'node:timers/promises';
import type { PoolClient, QueryResult } from 'pg';
import type { EntityManager } from 'typeorm';
import type { Deadline } from '../../common/deadline';
import { reject } from '../../common/problems/rejected';
import { NodeDatabase } from '../database/node-database';
import { withSettings } from '../database/session-settings';
import { ConsensusService } from './consensus.service';

/** The delay between attempts. After a PostgreSQL crash, the persister soon rewrites the lost rows. */
const retryDelayMs = 25;

type Query<T> = (transaction: EntityManager) => Promise<T>;

/**
 * Sent as one message, so that opening the transaction costs one round trip. Sorting is disabled because every history
 * query has an index in the right order. With outdated statistics, PostgreSQL would otherwise scan and sort the whole
 * table.
 */
const beginAndSelectIndex = `BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY;
  SET LOCAL enable_sort = off;
  SELECT applied_index FROM raft_meta WHERE id = 1`;

/** Reads data that is stored only in PostgreSQL. */
@Injectable()
export class History {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly database: NodeDatabase,
  ) {}

  /**
   * Runs a query in one transaction that sees all changes up to the index. Waiting for the flush is not enough:
   * PostgreSQL loses its latest commits if it crashes, and the pool may reconnect before this node notices.
   */
  async at<T>(index: number, deadline: Deadline, query: Query<T>): Promise<T> {
    for (;;) {
      await this.consensus.waitForFlush(deadline, index);
      const read = await this.#readAt(index, query);
      if (read) return read.result;
      if (deadline.remainingMs <= retryDelayMs)
        reject('not-ready', { detail: "This node's database is catching up.", retryAfterSeconds: 1 });
      await delay(retryDelayMs);
    }
  }

  /**
   * Returns undefined if the transaction does not see the index yet, in which case the query's result is discarded. The
   * query is pipelined behind BEGIN to save a round trip.
   */
  async #readAt<T>(index: number, query: Query<T>): Promise<{ readonly result: T } | undefined> {
    const runner = this.database.dataSource.createQueryRunner();
    const client = (await runner.connect()) as PoolClient;
    const beginResult = client.query(withSettings(client, beginAndSelectIndex));
    const pendingResult = query(runner.manager);
    // Nothing was written, so roll back. If that fails, the connection is broken and the pool discards it.
    const finish = async (): Promise<void> => {
      await client.query('ROLLBACK').catch(() => undefined);
      await runner.release();
    };
    void Promise.allSettled([beginResult, pendingResult]).then(finish);
    // The driver's types do not reflect that a multi-statement query returns one result per statement.
    const meta = ((await beginResult) as unknown as QueryResult<{ applied_index: string }>[]).at(-1);
    const appliedIndex = Number(meta?.rows[0]?.applied_index ?? 0);
    return appliedIndex < index ? undefined : { result: await pendingResult };
  }
}
