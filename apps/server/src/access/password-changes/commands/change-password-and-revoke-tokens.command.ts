import { type AuditNote, type CommandDefinition, defineCommand } from '../../../storage/consensus/command';
import { tokens } from '../../tokens/tokens.table';
import { resetPassword } from '../../users/commands/reset-password.command';
import { updateUser } from '../../users/commands/update-user.command';
import type { PublicUser } from '../../users/user.rules';

export const updateUserAndRevokeTokens = revokingTokens(updateUser);

export const resetPasswordAndRevokeTokens = revokingTokens(resetPassword);

/**
 * Defines version 2 of a command that sets a password, which also revokes all of the user's API tokens. Both happen in
 * one entry, so that a stolen session cannot create another token in between.
 */
function revokingTokens<Payload extends { readonly userId: string }>(
  command: CommandDefinition<Payload, PublicUser>,
): CommandDefinition<Payload, PublicUser> {
  return defineCommand<Payload, PublicUser>({
    type: command.type,
    version: 2,
    since: 10,
    requires: command.requires,
    apply(state, payload, context) {
      const user = command.apply(state, payload, context);
      // A token of a deleted project would work again if the project were restored.
      const userTokens = [...state.withDeleted(tokens).list('byUser', [payload.userId])];
      for (const { id } of userTokens) state.of(tokens).delete(id);
      return user;
    },
    audit(payload, result): AuditNote {
      const note = command.audit(payload, result);
      return { ...note, summary: `${note.summary}, and revoke their API tokens` };
    },
  });
}
