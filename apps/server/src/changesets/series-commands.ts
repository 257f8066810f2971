import { hash } from 'node:crypto';
import type { RequestContext, RequestIdentity } from '../common/http/request-context';
import type { ConsensusService } from '../consensus/consensus.service';

/**
 * Derives the IDs of a series of commands from the ID of their request. A retry with the same Idempotency-Key can
 * therefore find the commands that were already applied and resume after them.
 */
export class SeriesCommands {
  readonly #request: RequestContext;
  #proposed = 0;
  /** IDs of the changesets written by earlier attempts of this request. */
  readonly written: readonly string[];
  /** Whether an earlier attempt completed the series. */
  readonly isFinished: boolean;

  constructor(consensus: Pick<ConsensusService, 'keptOutcome'>, request: RequestContext) {
    this.#request = request;
    const written: string[] = [];
    let isFinished = false;
    // Without an Idempotency-Key the request ID is unique, so there are no earlier attempts.
    while (request.idempotencyKey !== null && !isFinished) {
      const last = consensus.keptOutcome(this.#identity(true));
      const kept = last ?? consensus.keptOutcome(this.#identity(false));
      if (!kept) break;
      this.#proposed += 1;
      if (kept.outcome.status === 'rejected') continue;
      written.push((kept.outcome.result as { readonly id: string }).id);
      isFinished = last !== undefined;
    }
    this.written = written;
    this.isFinished = isFinished;
  }

  next(isLast: boolean): RequestIdentity {
    const identity = this.#identity(isLast);
    this.#proposed += 1;
    return identity;
  }

  /** The last command gets a distinct ID, which marks the series as complete. */
  #identity(isLast: boolean): RequestIdentity {
    const { commandId: requested, idempotencyKey, fingerprint, plainHash, isOfThisRequest } = this.#request;
    const commandId = hash('sha256', JSON.stringify([requested, this.#proposed, isLast]), 'base64url');
    if (idempotencyKey === null) return { commandId, fingerprint: commandId };
    return { commandId, fingerprint, ...(isOfThisRequest && { plainHash, isOfThisRequest }) };
  }
}
