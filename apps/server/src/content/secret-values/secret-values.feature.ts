import type { Feature } from '../../storage/consensus/command.registry';
import { reencryptSecrets } from './commands/reencrypt-secrets.command';
import { encryptedSecrets } from './encrypted-secrets';
import { secretProjectRef, secrets } from './secrets.table';

/** Stores and resolves secret values. The routes are registered separately, because a rotation also changes configs. */
export const secretValuesFeature: Feature = {
  tables: [secrets],
  commands: [reencryptSecrets],
  references: [secretProjectRef],
  encrypted: [encryptedSecrets],
  module: async () => (await import('./secret-values.module.js')).SecretValuesModule,
};
