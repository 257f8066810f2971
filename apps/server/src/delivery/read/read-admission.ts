import { Injectable } from '@nestjs/common';
import type { Deadline } from '../../common/deadline';
import { parseReadConsistency } from '../../common/http/read-query';
import { type ContextRequest, linearizable, type ReadConsistency } from '../../common/http/request-context';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { hashApiKey } from '../../access/projects/api-key';
import { ApiKeyAuthentication } from '../../access/projects/api-key-authentication';
import type { ApiKeyGrant } from '../../access/projects/api-key-grant';
import { ApiKeys } from '../../access/projects/api-keys';
import { ApiKeyUsage } from './api-key-usage';
import { ReadLimit } from './read-limit';

/** Admits requests to the read API: waits for the read barrier, checks the API key and applies the rate limit. */
@Injectable()
export class ReadAdmission {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly authentication: ApiKeyAuthentication,
    private readonly apiKeys: ApiKeys,
    private readonly limit: ReadLimit,
    private readonly usage: ApiKeyUsage,
  ) {}

  /**
   * Resolves when the request can be served from local state. Callers must check the API key again, because it may have
   * been rotated in the meantime.
   */
  async admit(request: ContextRequest, apiKey: string, { isRateLimited = true } = {}): Promise<void> {
    const { context } = request;
    await this.#waitForRead(parseReadConsistency(request), apiKey, context.deadline);
    // Authentication reads the key from here, whether it came in the path or the header.
    request.params['apiKey'] = apiKey;
    context.apiKeyProjectId = await this.authentication.authenticate(request);
    this.usage.record({ projectId: context.apiKeyProjectId, apiKeyHash: hashApiKey(apiKey) }, context.address);
    if (isRateLimited) await this.limit.count(apiKey, request.res);
  }

  /**
   * Admits a report that must get through even during an election, without the read barrier and the rate limit. Returns
   * undefined if this node does not know the key in the X-API-Key header.
   */
  tryAdmitLocally({ headers, context }: ContextRequest): ApiKeyGrant | undefined {
    const grant = this.apiKeys.grantOf(String(headers['x-api-key'] ?? ''));
    if (grant) this.usage.record(grant, context.address);
    return grant;
  }

  /**
   * A client without a valid key waits for at most one read barrier round, so it cannot tie up the node or cause a 503
   * with `minIndex` or `maxStaleness`. That one round is needed because an unknown key may have just
   * been created on another node.
   */
  async #waitForRead(read: ReadConsistency, apiKey: string, deadline: Deadline): Promise<void> {
    const isTooStale = read.maxStalenessMs !== null && this.consensus.stateAgeMs > read.maxStalenessMs;
    if ((read.minIndex !== null || isTooStale) && this.apiKeys.grantOf(apiKey) === undefined) {
      await this.consensus.barrier(linearizable, deadline);
      if (this.apiKeys.grantOf(apiKey) === undefined) return;
    }
    await this.consensus.barrier(read, deadline);
  }
}
