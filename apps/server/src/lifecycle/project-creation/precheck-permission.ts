import { hasAllowedCredential, rejectApiToken } from '../../common/caller';
import type { RequestContext } from '../../common/http/request-context';
import type { CommandDefinition, PermissionSubject } from '../../storage/consensus/command';
import type { ConsensusService } from '../../storage/consensus/consensus.service';

/** Makes the guard's checks for a command that the request body selects, so that a rejection stays out of the log. */
export function precheckPermission(
  consensus: ConsensusService,
  command: Pick<CommandDefinition, 'requires' | 'allowsApiTokens'>,
  subject: PermissionSubject,
  context: RequestContext,
): void {
  if (!hasAllowedCredential(context, command.allowsApiTokens)) rejectApiToken();
  // A retried request gets its original result, even if the caller has since lost the permission.
  if (!consensus.findStoredOutcome(context)) consensus.checkPermission(command.requires, context, subject);
}
