import { Injectable } from '@nestjs/common';
import { type FailureLimit, FailureLimits } from '../limits/failure-limit';
import { networkOf } from '../limits/network-of';
import { reject } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { hashApiKey, hasApiKeyLength } from './api-key';
import { type ApiKeyGrant, defaultKeyName, PermittedConfigs } from './api-key-grant';
import { findApiKey } from './api-key-use.rules';
import { apiKeys, namedApiKeys } from './projects.table';

const maxFailuresPerMinute = 100;

/** Resolves API keys to the access that they give. A valid key is never rate-limited here. */
@Injectable()
export class ApiKeys {
  readonly #failures: FailureLimit;
  /** One grant per row, so that the streams of a key can share access checks and frames. */
  readonly #grants = new WeakMap<object, ApiKeyGrant>();

  constructor(
    private readonly consensus: ConsensusService,
    limits: FailureLimits,
  ) {
    this.#failures = limits.create({ name: 'unknown-key', failures: maxFailuresPerMinute, windowSeconds: 60 });
  }

  /** A key is valid while its row exists, because grace periods are ended by a log entry and not by the local clock. */
  grantOf(apiKey: string): ApiKeyGrant | undefined {
    return hasApiKeyLength(apiKey) ? this.grantOfHash(hashApiKey(apiKey)) : undefined;
  }

  grantOfHash(apiKeyHash: string): ApiKeyGrant | undefined {
    const { state } = this.consensus;
    const row: { projectId: string; name?: string; configs?: string | null } | undefined =
      state.of(apiKeys).get(apiKeyHash) ?? state.of(namedApiKeys).get(apiKeyHash);
    if (!row) return undefined;
    const known = this.#grants.get(row);
    if (known) return known;
    const { projectId, name = defaultKeyName, configs = null } = row;
    const permitted = configs === null ? null : new PermittedConfigs(configs.split(','));
    const grant = { projectId, apiKeyHash, name, permitted };
    this.#grants.set(row, grant);
    return grant;
  }

  /** Returns the last characters of a valid key. */
  hintOfHash(apiKeyHash: string): string | undefined {
    return findApiKey(this.consensus.state, apiKeyHash)?.hint;
  }

  /** Rejects with `invalid-api-key`, or with `rate-limited` if the address has sent too many invalid keys. */
  async rejectInvalidKey(address: string): Promise<never> {
    await this.#failures.count(networkOf(address));
    return reject('invalid-api-key');
  }
}
