import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { commentDeleted } from '../change-requests/comments/comment.events';
import { versionsErased } from '../../content/configs/config.events';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { NodeDatabase } from '../../storage/database/node-database';
import { projectHistoryErased } from './deleted-projects/project-erasure.events';

const retryDelayMs = 5_000;
const lastErasureSql = `SELECT greatest(
  (SELECT max(index) FROM content_removals WHERE reason = 'erased'),
  (SELECT max(index) FROM project_erasures),
  (SELECT max(index) FROM comment_removals WHERE reason = 'erased')) AS index`;

/** Purges this node's Raft log up to the last erasure, because earlier entries hold the erased values. */
@Injectable()
export class ErasedEntries implements OnModuleInit, OnModuleDestroy {
  #retryTimer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(
    private readonly node: ConsensusNode,
    private readonly events: DomainEvents,
    private readonly database: NodeDatabase,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    // Nodes that share a database have no Raft log.
    if (this.node.sharesDatabase) return;
    this.events.on(versionsErased, ({ index }) => this.node.log.purge?.(index));
    this.events.on(projectHistoryErased, ({ index }) => this.node.log.purge?.(index));
    this.events.on(commentDeleted, ({ index, payload }) => {
      if (payload.erase) this.node.log.purge?.(index);
    });
    // A restart may have interrupted a purge, and a snapshot may contain an erasure that this node never applied.
    this.events.onReplaced(() => void this.#purgeToLastErasure());
  }

  onModuleDestroy(): void {
    this.#isStopped = true;
    clearTimeout(this.#retryTimer);
  }

  async #purgeToLastErasure(): Promise<void> {
    try {
      const [last] = await this.database.dataSource.query<{ index: string | null }[]>(lastErasureSql);
      this.node.log.purge?.(Number(last?.index ?? 0));
    } catch (error) {
      if (this.#isStopped) return;
      this.logger.warn({ err: error }, 'failed to look up the last erasure, retrying');
      clearTimeout(this.#retryTimer);
      this.#retryTimer = setTimeout(() => void this.#purgeToLastErasure(), retryDelayMs).unref();
    }
  }
}
