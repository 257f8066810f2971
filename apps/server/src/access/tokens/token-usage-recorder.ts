import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { AdminAuthentication } from '../auth/admin-authentication';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { dayOf, recordTokenUse } from './commands/record-token-use.command';
import { tokens } from './tokens.table';

/** Tokens first used within the same second share one log entry. */
const batchDelayMs = 1_000;
const maxBatchSize = 1_000;

/** Records each API token's last-used date, at most once a day. If that fails, the token's next use retries. */
@Injectable()
export class TokenUsageRecorder implements OnModuleInit, OnModuleDestroy {
  readonly #pendingTokenIds = new Set<string>();
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly authentication: AdminAuthentication,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.authentication.onTokenUsed((tokenId) => this.#onTokenUsed(tokenId));
  }

  onModuleDestroy(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  #onTokenUsed(tokenId: string): void {
    const today = dayOf(new Date(this.consensus.now).toISOString());
    const lastUsedOn = this.consensus.state.of(tokens).get(tokenId)?.lastUsedOn;
    if (lastUsedOn === today || this.#pendingTokenIds.size === maxBatchSize) return;
    this.#pendingTokenIds.add(tokenId);
    this.#timer ??= this.#scheduleFlush();
  }

  #scheduleFlush(): NodeJS.Timeout {
    return setTimeout(() => void this.#flush(), batchDelayMs).unref();
  }

  async #flush(): Promise<void> {
    const tokenIds = [...this.#pendingTokenIds];
    try {
      await this.consensus.executeAsSystem(recordTokenUse, { tokenIds });
    } catch (error) {
      this.logger.warn({ err: error, tokens: tokenIds.length }, 'could not record API token usage');
    }
    for (const tokenId of tokenIds) this.#pendingTokenIds.delete(tokenId);
    // Other tokens may have been used in the meantime.
    this.#timer = this.#pendingTokenIds.size > 0 && !this.#isStopped ? this.#scheduleFlush() : undefined;
  }
}
