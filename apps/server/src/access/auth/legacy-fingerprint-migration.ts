import { Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import type { RequestFingerprinter } from '../../common/http/request-fingerprint';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { isPlainHash } from '../../storage/consensus/outcome-window';
import { NodeDatabase } from '../../storage/database/node-database';
import { AccessTokenSecrets } from './access-token-secrets';

const intervalMs = 60_000;
const batchSize = 2_000;

const selectUnkeyedSql = `SELECT index, fingerprint FROM command_outcomes
  WHERE fingerprint <> command_id AND fingerprint ~ '^[A-Za-z0-9_-]{43}$' ORDER BY index LIMIT ${batchSize}`;
const updateFingerprintsSql = `UPDATE command_outcomes SET fingerprint = keyed.fingerprint
  FROM unnest($1::bigint[], $2::text[]) AS keyed (index, fingerprint) WHERE command_outcomes.index = keyed.index`;

/**
 * Earlier releases stored an unkeyed hash of each request with an Idempotency-Key, which allows brute-forcing a weak
 * password. This replaces those hashes with keyed ones, in memory and in the database.
 */
@Injectable()
export class LegacyFingerprintMigration implements OnApplicationBootstrap, OnModuleDestroy {
  readonly #fingerprinter: RequestFingerprinter;
  #timer: NodeJS.Timeout | undefined;
  /** Consecutive rounds that found nothing to replace. */
  #idleRounds = 0;

  constructor(
    secrets: AccessTokenSecrets,
    private readonly node: ConsensusNode,
    private readonly database: NodeDatabase,
    private readonly logger: PinoLogger,
  ) {
    this.#fingerprinter = secrets.fingerprinter;
  }

  onApplicationBootstrap(): void {
    this.#timer = setInterval(() => void this.#runRound(), intervalMs);
    this.#timer.unref();
    this.node.started.then(() => this.#runRound()).catch(() => undefined);
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  async #runRound(): Promise<void> {
    try {
      const replacedCount = await this.replace();
      this.#idleRounds = replacedCount === 0 ? this.#idleRounds + 1 : 0;
      if (this.#idleRounds > 1) clearInterval(this.#timer);
    } catch (error) {
      this.logger.warn({ err: error }, 'could not replace legacy request hashes, will retry');
    }
  }

  /**
   * Returns the number of hashes replaced, or undefined while the node may still replay entries of such a release. Runs
   * repeatedly, because the rows of those entries reach the database later.
   */
  async replace(): Promise<number | undefined> {
    if (!this.node.isStarted || this.node.isBelowFloor) return undefined;
    const toKeyed = (fingerprint: string): string => this.#fingerprinter.fromStoredHash(fingerprint);
    let replacedCount = this.node.machine.window.replaceFingerprints(isPlainHash, toKeyed);
    for (let rowCount = batchSize; rowCount === batchSize; replacedCount += rowCount) {
      const unkeyed = await this.database.dataSource.query<{ index: string; fingerprint: string }[]>(selectUnkeyedSql);
      rowCount = unkeyed.length;
      if (rowCount === 0) break;
      const keyed = unkeyed.map(({ fingerprint }) => toKeyed(fingerprint));
      await this.database.dataSource.query(updateFingerprintsSql, [unkeyed.map(({ index }) => index), keyed]);
    }
    return replacedCount;
  }
}
