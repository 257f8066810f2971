import type { Feature } from '../../storage/consensus/command.registry';
import { providerSessionOfUser, providerSessions } from './provider-sessions.table';
import { changeGroups } from './commands/change-groups.command';
import { linkAccount } from './commands/link-account.command';
import { setAccountName } from './commands/set-account-name.command';
import { setGroupsProblem } from './commands/set-groups-problem.command';
import { noteFailedCheck } from './commands/note-failed-check.command';
import { refuseAccount } from './commands/refuse-account.command';
import { renewAccount } from './commands/renew-account.command';
import { resumeAccount } from './commands/resume-account.command';
import { signIn, signInV2 } from './commands/sign-in.command';
import { suspendAccount } from './commands/suspend-account.command';
import { encryptedTokens } from './encrypted-tokens';

export const ssoFeature: Feature = {
  tables: [providerSessions],
  commands: [
    signIn,
    signInV2,
    linkAccount,
    setAccountName,
    renewAccount,
    changeGroups,
    setGroupsProblem,
    refuseAccount,
    noteFailedCheck,
    suspendAccount,
    resumeAccount,
  ],
  references: [providerSessionOfUser],
  encrypted: [encryptedTokens],
  module: async () => (await import('./sso.module.js')).SsoModule,
};
