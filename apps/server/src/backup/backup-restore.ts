import { Injectable } from '@nestjs/common';
import type { Request, Response } from 'express';
import { PinoLogger } from 'nestjs-pino';
import { Readable } from 'node:stream';
import { namesOf } from '../common/http/middleware/access-log.middleware';
import type { ContextRequest } from '../common/http/request-context';
import { askForBody } from '../common/http/unreadable-requests';
import { reject, Rejected } from '../common/problems/rejected';
import { CommandRegistry } from '../consensus/command.registry';
import { ConsensusNode } from '../consensus/consensus-node';
import { ConsensusService } from '../consensus/consensus.service';
import { BackupRefused } from './backup-format';
import { requireEmptyCluster } from './empty-cluster.rules';
import type { CheckedBackup, Restored } from './restore-backup';
import { withBackup } from './restore-backup';
import { Spool } from '../consensus/spool';
import { Keyring } from '../encryption/keyring';

const maxBytes = 1024 ** 3;
const mostTries = 5;
const mediaTypes: ReadonlySet<string> = new Set(['application/gzip', 'application/x-gzip', 'application/octet-stream']);

/** Restores a backup into an empty single-node cluster without restarting the process. */
@Injectable()
export class BackupRestore {
  #isBusy = false;

  constructor(
    private readonly node: ConsensusNode,
    private readonly consensus: ConsensusService,
    private readonly registry: CommandRegistry,
    private readonly spool: Spool,
    private readonly keyring: Keyring,
    private readonly logger: PinoLogger,
  ) {}

  async restore(request: Request, response: Response): Promise<Restored> {
    if (this.#isBusy)
      reject('overloaded', { detail: 'A restore is already in progress on this node.', retryAfterSeconds: 5 });
    this.#requireEmpty();
    requireGzip(request);
    this.#isBusy = true;
    try {
      askForBody(request, response);
      const { nodeId } = this.consensus.status();
      const spool = await this.spool.directory();
      const body = Readable.from(limitSize(request));
      const { registry, consensus, keyring } = this;
      const { appliedIndex, sharesDatabase } = consensus;
      return await withBackup(body, { spool, nodeId, registry, keyring, appliedIndex, sharesDatabase }, (checked) =>
        this.#install(checked, namesOf(request as ContextRequest)),
      );
    } catch (error) {
      if (error instanceof BackupRefused) reject('backup-invalid', sentence(error.message));
      throw error;
    } finally {
      this.#isBusy = false;
    }
  }

  /** Retries because another replica may write while this one is stopping, even if only to announce itself. */
  async #install(checked: CheckedBackup, by: object): Promise<Restored> {
    for (let tries = 1; ; tries += 1) {
      try {
        return await this.#replace(checked, by);
      } catch (error) {
        if (!(error instanceof Rejected) || error.code !== 'overloaded' || tries === mostTries) throw error;
      }
    }
  }

  async #replace({ backup, begin, install }: CheckedBackup, by: object): Promise<Restored> {
    const restored = await this.node.restart('A backup is being restored.', async (engine, dataSource) => {
      // Check again now that writes have stopped: the state may have changed while the body was being read.
      this.#requireEmpty();
      const { appliedIndex } = this.consensus;
      return engine.replace(dataSource, begin, appliedIndex, () => install(dataSource, this.registry));
    });
    const { clusterId, nodeId, index, takenAt } = backup;
    this.logger.warn({ ...by, restored, from: { clusterId, nodeId, index, takenAt } }, 'backup restored');
    return restored;
  }

  #requireEmpty(): void {
    const { state, sharesDatabase } = this.consensus;
    // Replicas that share a database detect the restore and reload, so they count as one node.
    requireEmptyCluster(state, sharesDatabase ? 1 : this.consensus.status().members.length);
  }
}

function requireGzip({ headers }: Request): void {
  const [type = ''] = (headers['content-type'] ?? '').split(';');
  if (mediaTypes.has(type.trim().toLowerCase()) && headers['content-encoding'] === undefined) return;
  reject(
    'unsupported-media-type',
    'Send the backup file unchanged, as application/gzip and without a Content-Encoding header.',
  );
}

async function* limitSize(request: Request): AsyncGenerator<Buffer> {
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.byteLength;
    if (bytes > maxBytes)
      reject(
        'payload-too-large',
        `The backup is larger than ${maxBytes} bytes. Restore it with \`config-guardian restore\`.`,
      );
    yield chunk;
  }
}

const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
