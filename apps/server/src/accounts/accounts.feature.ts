import type { Feature } from '../consensus/command.registry';
import { providerSessionOfUser, providerSessions } from './provider-sessions.table';
import { changeGroups } from './commands/change-groups.command';
import { grantLogin } from './commands/grant-login.command';
import { linkAccount } from './commands/link-account.command';
import { nameAccount } from './commands/name-account.command';
import { noteFailedCheck } from './commands/note-failed-check.command';
import { refuseAccount } from './commands/refuse-account.command';
import { renewAccount } from './commands/renew-account.command';
import { resumeAccount } from './commands/resume-account.command';
import { signIn } from './commands/sign-in.command';
import { suspendAccount } from './commands/suspend-account.command';
import { takeLogin } from './commands/take-login.command';
import { encryptedTokens } from './encrypted-tokens';
import { grantOfUser, loginGrants } from './login-grants.table';

export const accountsFeature: Feature = {
  tables: [providerSessions, loginGrants],
  commands: [
    signIn,
    linkAccount,
    nameAccount,
    renewAccount,
    changeGroups,
    refuseAccount,
    noteFailedCheck,
    suspendAccount,
    resumeAccount,
    grantLogin,
    takeLogin,
  ],
  references: [providerSessionOfUser, grantOfUser],
  encrypted: [encryptedTokens],
  module: async () => (await import('./accounts.module.js')).AccountsModule,
};
