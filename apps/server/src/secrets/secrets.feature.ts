import type { Feature } from '../consensus/command.registry';
import { resealSecrets } from './commands/reseal-secrets.command';
import { encryptedSecrets } from './encrypted-secrets';
import { secretOfProject, secrets } from './secrets.table';

/** Stores and resolves secret values. The routes are registered separately, because a rotation also changes configs. */
export const secretsFeature: Feature = {
  tables: [secrets],
  commands: [resealSecrets],
  references: [secretOfProject],
  encrypted: [encryptedSecrets],
  module: async () => (await import('./secrets.module.js')).SecretsModule,
};
