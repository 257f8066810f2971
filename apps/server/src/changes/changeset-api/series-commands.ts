import { hash } from 'node:crypto';
import type { RequestContext, RequestIdentity } from '../../common/http/request-context';
import type { ConsensusService } from '../../storage/consensus/consensus.service';

/**
 * Derives the IDs of a series of commands from the ID of their request. A retry with the same Idempotency-Key can
 * therefore find the commands that were already applied and resume after them.
 */
export class SeriesCommands {
  readonly #request: RequestContext;
  #commandCount = 0;
  /** IDs of the changesets written by earlier attempts of this request. */
  readonly writtenIds: readonly string[];
  /** Whether an earlier attempt completed the series. */
  readonly isFinished: boolean;

  constructor(consensus: Pick<ConsensusService, 'findStoredOutcome'>, request: RequestContext) {
    this.#request = request;
    const written: string[] = [];
    let isFinished = false;
    // Without an Idempotency-Key the request ID is unique, so there are no earlier attempts.
    while (request.idempotencyKey !== null && !isFinished) {
      const finalCommand = consensus.findStoredOutcome(this.#identity({ isLast: true }));
      const stored = finalCommand ?? consensus.findStoredOutcome(this.#identity({ isLast: false }));
      if (!stored) break;
      this.#commandCount += 1;
      // A rejected command wrote nothing, but its ID is used up.
      if (stored.outcome.status === 'rejected') continue;
      written.push((stored.outcome.result as { readonly id: string }).id);
      isFinished = finalCommand !== undefined;
    }
    this.writtenIds = written;
    this.isFinished = isFinished;
  }

  nextIdentity({ isLast }: { readonly isLast: boolean }): RequestIdentity {
    const identity = this.#identity({ isLast });
    this.#commandCount += 1;
    return identity;
  }

  /** The last command gets a distinct ID, which marks the series as complete. */
  #identity({ isLast }: { readonly isLast: boolean }): RequestIdentity {
    const { commandId: requestCommandId, idempotencyKey, fingerprint, matchesStored } = this.#request;
    const commandId = hash('sha256', JSON.stringify([requestCommandId, this.#commandCount, isLast]), 'base64url');
    // The other fields detect an Idempotency-Key that is reused for a different request.
    if (idempotencyKey === null) return { commandId, fingerprint: commandId };
    return { commandId, fingerprint, ...(matchesStored && { matchesStored }) };
  }
}
