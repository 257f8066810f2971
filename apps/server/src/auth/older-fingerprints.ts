import { Injectable } from '@nestjs/common';
import type { OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import type { RequestMarks } from '../common/http/request-marks';
import { ConsensusNode } from '../consensus/consensus-node';
import { isPlainHash, markedSince } from '../consensus/outcome-window';
import { NodeDatabase } from '../database/node-database';
import { AccessTokenSecrets } from './access-token-secrets';

const everyMs = 60_000;
const mostRows = 2_000;

const plainRows = `SELECT index, fingerprint FROM command_outcomes
  WHERE fingerprint <> command_id AND fingerprint ~ '^[A-Za-z0-9_-]{43}$' ORDER BY index LIMIT ${mostRows}`;
const markRows = `UPDATE command_outcomes SET fingerprint = marked.fingerprint
  FROM unnest($1::bigint[], $2::text[]) AS marked (index, fingerprint) WHERE command_outcomes.index = marked.index`;

/**
 * Earlier releases stored an unkeyed hash of each request with an Idempotency-Key, which allows brute-forcing a weak
 * password. Once all nodes are upgraded, this replaces those hashes with keyed ones, in memory and in the database.
 */
@Injectable()
export class OlderFingerprints implements OnApplicationBootstrap, OnModuleDestroy {
  readonly #marks: RequestMarks;
  #timer: NodeJS.Timeout | undefined;
  /** Consecutive rounds that found nothing to replace. */
  #idleRounds = 0;

  constructor(
    secrets: AccessTokenSecrets,
    private readonly node: ConsensusNode,
    private readonly database: NodeDatabase,
    private readonly logger: PinoLogger,
  ) {
    this.#marks = secrets.marks;
  }

  onApplicationBootstrap(): void {
    this.#timer = setInterval(() => void this.#round(), everyMs);
    this.#timer.unref();
    this.node.started.then(() => this.#round()).catch(() => undefined);
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  async #round(): Promise<void> {
    try {
      const found = await this.replace();
      this.#idleRounds = found === 0 ? this.#idleRounds + 1 : 0;
      if (this.#idleRounds > 1) clearInterval(this.#timer);
    } catch (error) {
      this.logger.warn({ err: error }, 'could not replace legacy request hashes, will retry');
    }
  }

  /**
   * Returns the number of hashes replaced, or undefined if the cluster is not upgraded yet. Runs repeatedly, because
   * entries with unkeyed hashes may still be in flight when the cluster version is raised.
   */
  async replace(): Promise<number | undefined> {
    if (!this.node.isStarted || this.node.machine.state.clusterVersion < markedSince) return undefined;
    const mark = (fingerprint: string): string => this.#marks.ofStored(fingerprint);
    let found = this.node.machine.window.replaceFingerprints(isPlainHash, mark);
    for (let rows = mostRows; rows === mostRows; found += rows) {
      const plain = await this.database.dataSource.query<{ index: string; fingerprint: string }[]>(plainRows);
      rows = plain.length;
      if (rows === 0) break;
      const marked = plain.map(({ fingerprint }) => mark(fingerprint));
      await this.database.dataSource.query(markRows, [plain.map(({ index }) => index), marked]);
    }
    return found;
  }
}
