import { Inject, Injectable } from '@nestjs/common';
import type { Request, Response } from 'express';
import { PinoLogger } from 'nestjs-pino';
import { Readable } from 'node:stream';
import { requestLogFields } from '../../common/http/middleware/access-log.middleware';
import type { ContextRequest } from '../../common/http/request-context';
import { sendContinue } from '../../common/http/server/unreadable-requests';
import { reject, Rejected } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { CommandRegistry } from '../../storage/consensus/command.registry';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { InvalidBackupError } from './backup-format';
import { requireEmptyCluster } from './empty-cluster.rules';
import { replaceClusterOf, type VerifiedBackup, withBackup } from './restore-backup';
import { Spool } from '../../storage/consensus/spool';
import { ClusterReplacement } from '../../storage/consensus/succession/cluster-replacement';
import { Keyring } from '../../storage/encryption/keyring';
import type { RestoredDto, RestoreQuery } from './backup.dto';

const maxBytes = 1024 ** 3;
const maxAttempts = 5;
const mediaTypes: ReadonlySet<string> = new Set(['application/gzip', 'application/x-gzip', 'application/octet-stream']);

/** Restores a backup into an empty single-node cluster without restarting the process. */
@Injectable()
export class BackupRestore {
  #isInProgress = false;

  constructor(
    private readonly node: ConsensusNode,
    private readonly consensus: ConsensusService,
    private readonly registry: CommandRegistry,
    private readonly spool: Spool,
    private readonly keyring: Keyring,
    private readonly replacement: ClusterReplacement,
    private readonly logger: PinoLogger,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'passwordPeppers'>,
  ) {}

  async restore(request: Request, response: Response, query: RestoreQuery): Promise<RestoredDto> {
    const { withoutSecrets = false, replacesCluster = false } = query;
    if (replacesCluster && this.consensus.sharesDatabase) rejectReplacesCluster();
    if (this.#isInProgress)
      reject('overloaded', { detail: 'A restore is already in progress on this node.', retryAfterSeconds: 5 });
    this.#requireEmpty();
    requireGzip(request);
    this.#isInProgress = true;
    try {
      sendContinue(request, response);
      const { nodeId } = this.consensus.status();
      const spool = await this.spool.directory();
      const body = Readable.from(limitSize(request));
      const { registry, consensus, keyring } = this;
      const { appliedIndex, sharesDatabase } = consensus;
      return await withBackup(
        body,
        {
          spool,
          nodeId,
          registry,
          keyring,
          peppers: this.settings.passwordPeppers ?? [],
          budgetBytes: consensus.budget.maxBytes,
          withoutSecrets,
          appliedIndex,
          sharesDatabase,
        },
        (verifiedBackup) => {
          if (replacesCluster) replaceClusterOf(verifiedBackup, this.replacement.files);
          return this.#install(verifiedBackup, requestLogFields(request as ContextRequest));
        },
      );
    } catch (error) {
      if (error instanceof InvalidBackupError) reject('backup-invalid', toSentence(error.message));
      throw error;
    } finally {
      this.#isInProgress = false;
    }
  }

  /** Retries, because another replica may write to a shared database while this replica is stopping. */
  async #install(verifiedBackup: VerifiedBackup, logFields: object): Promise<RestoredDto> {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await this.#replace(verifiedBackup, logFields);
      } catch (error) {
        if (!(error instanceof Rejected) || error.code !== 'overloaded' || attempt === maxAttempts) throw error;
      }
    }
  }

  async #replace({ header, newLog, install }: VerifiedBackup, logFields: object): Promise<RestoredDto> {
    const restored = await this.node.restart('A backup is being restored.', async (engine, dataSource) => {
      // Check again now that writes have stopped: the state may have changed while the body was being read.
      this.#requireEmpty();
      const { appliedIndex } = this.consensus;
      return engine.replace(dataSource, newLog, appliedIndex, () => install(dataSource, this.registry));
    });
    const { clusterId, nodeId, index, takenAt } = header;
    this.logger.warn({ ...logFields, restored, from: { clusterId, nodeId, index, takenAt } }, 'backup restored');
    return restored;
  }

  #requireEmpty(): void {
    const { state, sharesDatabase } = this.consensus;
    // Replicas that share a database detect the restore and reload, so they count as one node.
    requireEmptyCluster(state, sharesDatabase ? 1 : this.consensus.status().members.length);
  }
}

function rejectReplacesCluster(): never {
  const message =
    'is not available with CONSENSUS=database, whose replicas have no peer connections: omit it, and stop the old ' +
    'nodes yourself';
  return reject('validation-failed', { errors: [{ parameter: 'replacesCluster', message }] });
}

function requireGzip({ headers }: Request): void {
  const [type = ''] = (headers['content-type'] ?? '').split(';');
  if (mediaTypes.has(type.trim().toLowerCase()) && headers['content-encoding'] === undefined) return;
  reject(
    'unsupported-media-type',
    'Send the backup file unchanged, as application/gzip and without a Content-Encoding header.',
  );
}

export async function* limitSize(body: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let bytes = 0;
  for await (const chunk of body) {
    bytes += chunk.byteLength;
    if (bytes > maxBytes)
      reject(
        'payload-too-large',
        `The backup is larger than ${maxBytes} bytes. Restore it with \`config-guardian restore\`.`,
      );
    yield chunk;
  }
}

const toSentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
