import { setTimeout as delay } from 'node:timers/promises';
import { linearizable, type RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import type { CommandDefinition, CommandResult } from './command';
import type { ConsensusService, Executed } from './consensus.service';
import { recordRejection } from './record-rejection.command';

/**
 * Schemas are very unlikely to change this often during one request. After this many attempts, the client is told to
 * retry.
 */
const defaultMaxAttempts = 20;
const retryDelayMs = 5;
const contentionDetail = {
  detail: 'The schemas or configs used for validation kept changing concurrently. Try again.',
  retryAfterSeconds: 1,
};

/** Selects the command if that depends on the result of the validation. */
export type CommandChoice<Payload extends object, Result extends CommandResult> = (
  payload: Payload,
) => CommandDefinition<Payload, Result>;

/**
 * Validates against the current state and proposes the result, starting over if a schema changed in between. `apply`
 * only compares versions, so content is never validated twice or by a node with a different validator.
 * A retried request gets its original outcome without being validated again. If the local state may be stale, a
 * rejection is rechecked after a read barrier, because the client may know of a change that this node has not applied
 * yet.
 */
export async function validateAndPropose<Payload extends object, Result extends CommandResult>(
  consensus: Pick<ConsensusService, 'barrier' | 'execute' | 'findRepeated'>,
  command: CommandDefinition<Payload, Result> | CommandChoice<Payload, Result>,
  prepare: () => Promise<Payload>,
  context: RequestContext,
  { maxAttempts = defaultMaxAttempts } = {},
): Promise<Executed<Result>> {
  for (let attempt = 1; ; attempt++) {
    const repeated = consensus.findRepeated<Result>(context);
    if (repeated) return repeated;
    try {
      const payload = await prepare();
      return await consensus.execute(typeof command === 'function' ? command(payload) : command, payload, context);
    } catch (error) {
      if (!(error instanceof Rejected)) throw error;
      // Another attempt with the same Idempotency-Key may have been applied during validation.
      const firstResult = context.deadline.hasProposed ? undefined : consensus.findRepeated<Result>(context);
      if (firstResult) return firstResult;
      const mayRetry = attempt < maxAttempts && !context.deadline.isExpired;
      if (context.isUnconfirmed && !context.deadline.hasProposed) {
        context.isUnconfirmed = false;
        await consensus.barrier(linearizable, context.deadline);
      } else if (error.code !== 'schema-changed') return settleRejection(consensus, error, context);
      else if (mayRetry) await delay(retryDelayMs);
      else reject('schema-changed', contentionDetail);
    }
  }
}

/**
 * An earlier attempt with the same Idempotency-Key may still be running on any node, and would succeed once the missing
 * config is created again. The rejection therefore goes through the log, which gives both attempts the same outcome.
 * Validation errors stay out of the log, because they can quote content.
 */
function settleRejection<Result extends CommandResult>(
  consensus: Pick<ConsensusService, 'execute'>,
  rejection: Rejected,
  context: RequestContext,
): Promise<Executed<Result>> {
  const { code, detail } = rejection;
  if (code !== 'config-not-found' || context.idempotencyKey === null) throw rejection;
  const hasValidationErrors = detail.errors?.some(({ pointer = '' }) => !/^\/items\/\d+$/.test(pointer));
  if (hasValidationErrors) throw rejection;
  return consensus.execute(recordRejection, { code, detail }, context);
}
