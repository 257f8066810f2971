import type { Feature } from '../../storage/consensus/command.registry';
import { setDelegation } from './commands/set-delegation.command';

/** The settings are stored in `access/projects/`. Changing them can create a schema, so the command is here. */
export const delegationFeature: Feature = {
  commands: [setDelegation],
  module: async () => (await import('./delegation.module.js')).DelegationModule,
};
