import type { Feature } from '../../storage/consensus/command.registry';
import { grantLogin } from './commands/grant-login.command';
import { redeemLoginGrant, redeemLoginGrantV2 } from './commands/redeem-login-grant.command';
import { grantOfUser, loginGrants } from './login-grants.table';

/** Lets a user who is signed in to the console approve a `cg login`. */
export const cliLoginFeature: Feature = {
  tables: [loginGrants],
  commands: [grantLogin, redeemLoginGrant, redeemLoginGrantV2],
  references: [grantOfUser],
  module: async () => (await import('./cli-login.module.js')).CliLoginModule,
};
