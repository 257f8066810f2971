import { Injectable } from '@nestjs/common';
import type { FailureLimit } from '../limits/failure-limit';
import { FailureLimits } from '../limits/failure-limit';
import { networkOf } from '../limits/network-of';
import { reject } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { hashApiKey, hasApiKeyLength } from './api-key';
import { apiKeys } from './projects.table';

const maxFailuresPerMinute = 100;

/** Resolves API keys to projects. A valid key costs one hash and one lookup, and is never rate-limited here. */
@Injectable()
export class ApiKeys {
  readonly #failures: FailureLimit;

  constructor(
    private readonly consensus: ConsensusService,
    limits: FailureLimits,
  ) {
    this.#failures = limits.create({ name: 'unknown-key', failures: maxFailuresPerMinute, windowSeconds: 60 });
  }

  /**
   * Returns the ID of the key's project. A key is valid while its row exists, because grace periods are ended by a log
   * entry and not by the local clock.
   */
  projectOf(apiKey: string): string | undefined {
    return hasApiKeyLength(apiKey) ? this.projectOfHash(hashApiKey(apiKey)) : undefined;
  }

  projectOfHash(keyHash: string): string | undefined {
    return this.consensus.state.of(apiKeys).get(keyHash)?.projectId;
  }

  /** Rejects with `invalid-api-key`, or with `rate-limited` if the address has sent too many invalid keys. */
  async rejectInvalidKey(address: string): Promise<never> {
    await this.#failures.count(networkOf(address));
    return reject('invalid-api-key');
  }
}
