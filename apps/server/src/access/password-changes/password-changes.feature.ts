import type { Feature } from '../../storage/consensus/command.registry';
import {
  resetPasswordAndRevokeTokens,
  updateUserAndRevokeTokens,
} from './commands/change-password-and-revoke-tokens.command';

/** The ways to set a user's password. They follow the API tokens, because they can revoke them. */
export const passwordChangesFeature: Feature = {
  commands: [updateUserAndRevokeTokens, resetPasswordAndRevokeTokens],
  module: async () => (await import('./password-changes.module.js')).PasswordChangesModule,
};
