import type { Feature } from '../consensus/command.registry';
import { resealSecrets } from './commands/reseal-secrets.command';
import { encryptedSecrets } from './encrypted-secrets';
import { secretOfProject, secrets } from './secrets.table';

/** The values, and who gets them. The routes are those of `configs/secrets/`, because a new value changes configs. */
export const secretsFeature: Feature = {
  tables: [secrets],
  commands: [resealSecrets],
  references: [secretOfProject],
  encrypted: [encryptedSecrets],
  module: async () => (await import('./secrets.module.js')).SecretsModule,
};
