import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { findApiKey, lastUsedOnOf, minVersionForApiKeyUses, utcDayOf } from '../../access/projects/api-key-use.rules';
import { type DayOfUse, recordApiKeyUse } from '../../access/projects/commands/record-api-key-use.command';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { ApiKeyUsage } from './api-key-usage';

/** A use is stored within a minute even if one attempt fails. */
const intervalMs = 20_000;
const maxBatchSize = 1_000;
/** The log waits for pending proposals before it closes, and without a quorum they end only by timing out. */
const flushTimeoutMs = 1_000;

/**
 * Stores the day on which each API key was last used on this node. It polls, because an open stream uses its key
 * without a request.
 */
@Injectable()
export class ApiKeyUsageRecorder implements OnModuleInit, OnModuleDestroy {
  /** The stored day is earlier than the proposed one while this node's clock is ahead of the leader's. */
  readonly #proposedDays = new Map<string, string>();
  #timer: NodeJS.Timeout | undefined;
  #isStoring = false;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly usage: ApiKeyUsage,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.#timer = setInterval(() => void this.store(), intervalMs).unref();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  /** Never rejects. The next call retries the uses that could not be stored. */
  async store(): Promise<void> {
    if (this.#isStoring) return;
    this.#isStoring = true;
    await this.#tryStore();
    this.#isStoring = false;
  }

  /** Stores the remaining uses at shutdown, after the last request. Never rejects. */
  flush(): Promise<void> {
    return this.#tryStore(flushTimeoutMs);
  }

  async #tryStore(timeoutMs?: number): Promise<void> {
    try {
      await this.#propose(this.#findUnstoredUses(), timeoutMs);
    } catch (error) {
      this.logger.warn({ err: error }, 'could not record API key usage');
    }
  }

  #findUnstoredUses(): readonly DayOfUse[] {
    const lastUses = this.usage.listAll();
    // A node that is still starting has served no key, and has no state to read.
    if (lastUses.length === 0) return [];
    const { state } = this.consensus;
    if (state.clusterVersion < minVersionForApiKeyUses) return [];
    return lastUses
      .map(({ apiKeyHash, usedAtMs }) => ({ hash: apiKeyHash, usedOn: utcDayOf(usedAtMs) }))
      .filter(({ hash, usedOn }) => usedOn > (lastUsedOnOf(state, hash) ?? ''))
      .filter(({ hash, usedOn }) => usedOn !== this.#proposedDays.get(hash) && findApiKey(state, hash));
  }

  async #propose(uses: readonly DayOfUse[], timeoutMs?: number): Promise<void> {
    for (let start = 0; start < uses.length; start += maxBatchSize) {
      const batch = uses.slice(start, start + maxBatchSize);
      await this.consensus.executeAsSystem(recordApiKeyUse, { uses: batch }, timeoutMs);
      for (const { hash, usedOn } of batch) this.#proposedDays.set(hash, usedOn);
    }
  }
}
