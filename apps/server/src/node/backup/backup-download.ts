import { DiskSpaceLow } from '@config-guardian/raft-node';
import { Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { PinoLogger } from 'nestjs-pino';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { requestLogFields } from '../../common/http/middleware/access-log.middleware';
import type { ContextRequest, ReadConsistency, RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { release } from '../../common/release';
import { CommandRegistry } from '../../storage/consensus/command.registry';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { NodeDatabase } from '../../storage/database/node-database';
import type { BackupHeader } from './backup-format';
import { Spool } from '../../storage/consensus/spool';
import { writeBackup } from './write-backup';

/** Lines are batched into larger chunks, because each chunk is sent to another thread for compression. */
const chunkChars = 64 * 1024;

/** Streams backups from this node's database, one at a time. */
@Injectable()
export class BackupDownload {
  #isInProgress = false;
  #lastCompletedAtMs = 0;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly registry: CommandRegistry,
    private readonly database: NodeDatabase,
    private readonly network: PeerNetwork,
    private readonly spool: Spool,
    private readonly logger: PinoLogger,
  ) {}

  /** 0 if this node has not sent a complete backup since it started. */
  get lastCompletedAtMs(): number {
    return this.#lastCompletedAtMs;
  }

  /** Resolves once the response has started. An error after that point can only abort the download. */
  async send(response: Response, { deadline }: RequestContext, consistency: ReadConsistency): Promise<void> {
    if (this.#isInProgress)
      reject('overloaded', { detail: 'A backup is already in progress on this node.', retryAfterSeconds: 5 });
    this.#isInProgress = true;
    try {
      if (!this.#acceptsStalledDatabase(consistency)) await this.consensus.waitForFlush(deadline);
      const lines = await this.#generateLines();
      const headerResult = await lines.next();
      const header = JSON.parse(headerResult.value as string) as BackupHeader;
      response.set(toResponseHeaders(header));
      const logFields = { ...requestLogFields(response.req as ContextRequest), index: header.index };
      void this.#stream(headerResult.value as string, lines, response, logFields);
    } catch (error) {
      this.#isInProgress = false;
      if (error instanceof DiskSpaceLow)
        reject('overloaded', { detail: `This node cannot take a backup: ${error.message}.` });
      throw error;
    }
  }

  /** A database that cannot be written, for example on a full disk, may still be readable. */
  #acceptsStalledDatabase({ level, maxStalenessMs, minIndex }: ReadConsistency): boolean {
    return level === 'local' && maxStalenessMs === null && minIndex === null && this.consensus.isDatabaseFailing;
  }

  async #generateLines(): Promise<AsyncGenerator<string, void>> {
    const { clusterId, nodeId } = this.consensus.status();
    const spool = await this.spool.directory();
    const { replacedClusterIds } = this.network.identity;
    const origin = { clusterId, replacedClusterIds, nodeId, release, takenAt: new Date().toISOString(), spool };
    return writeBackup(this.database.dataSource, this.registry.tables, origin);
  }

  async #stream(
    headerLine: string,
    lines: AsyncGenerator<string>,
    response: Response,
    logFields: object,
  ): Promise<void> {
    try {
      await pipeline(Readable.from(batchLines(headerLine, lines)), createGzip(), response);
      if (response.req.method !== 'HEAD') this.#lastCompletedAtMs = Date.now();
      this.logger.info(logFields, 'backup completed');
    } catch (error) {
      // The footer is missing, so the client can tell that the backup is incomplete.
      this.logger.warn(
        { ...logFields, reason: error instanceof Error ? error.message : String(error) },
        'backup aborted',
      );
      response.destroy();
    } finally {
      // Cleans up if the client disconnected before the first chunk.
      await lines.return(undefined);
      this.#isInProgress = false;
    }
  }
}

function toResponseHeaders({ clusterId, index, stateHash }: BackupHeader): Readonly<Record<string, string>> {
  return {
    'Content-Type': 'application/gzip',
    'Content-Disposition': `attachment; filename="config-guardian-${clusterId}-${index}.backup.gz"`,
    'Cache-Control': 'no-store',
    'X-Config-Index': String(index),
    'X-State-Hash': stateHash,
  };
}

async function* batchLines(headerLine: string, lines: AsyncGenerator<string>): AsyncGenerator<string> {
  let chunk = headerLine;
  for await (const line of lines) {
    chunk += line;
    if (chunk.length < chunkChars) continue;
    yield chunk;
    chunk = '';
  }
  if (chunk !== '') yield chunk;
}
