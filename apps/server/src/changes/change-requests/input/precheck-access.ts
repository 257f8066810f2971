import type { RequestContext } from '../../../common/http/request-context';
import { Rejected } from '../../../common/problems/rejected';
import type { CommandDefinition, CommandResult } from '../../../storage/consensus/command';
import type { ConsensusService } from '../../../storage/consensus/consensus.service';

const accessErrorCodes: ReadonlySet<string> = new Set(['forbidden', 'request-not-found']);

/**
 * Dry-runs a command to reject unauthorized callers before anything reaches the log. This covers checks that only
 * `apply` can make, such as authorship. As with a rejection by a route guard, nothing is stored, so a retry can
 * succeed after a role change.
 */
export function precheckAccess<Payload extends object, Result extends CommandResult>(
  consensus: ConsensusService,
  command: CommandDefinition<Payload, Result>,
  payload: Payload,
  context: RequestContext,
): void {
  if (consensus.findRepeated(context)) return;
  const outcome = consensus.dryRun(command, payload, context);
  if (outcome.status === 'rejected' && accessErrorCodes.has(outcome.code))
    throw new Rejected(outcome.code, outcome.detail);
}
