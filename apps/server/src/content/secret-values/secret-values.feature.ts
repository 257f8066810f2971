import type { Feature } from '../../storage/consensus/command.registry';
import { reencryptSecrets, reencryptSecretsAndKept, reencryptAllSecrets } from './commands/reencrypt-secrets.command';
import { encryptedSecrets } from './encrypted-secrets';
import {
  keptSecretProjectRef,
  keptSecrets,
  secretProjectRef,
  secrets,
  secretSourceProjectRef,
  secretSources,
  pendingSecrets,
  pendingSecretRequestRef,
} from './secrets.table';

/** Stores and resolves secret values. The routes are registered separately, because a rotation also changes configs. */
export const secretValuesFeature: Feature = {
  tables: [secrets, keptSecrets, pendingSecrets, secretSources],
  commands: [reencryptSecrets, reencryptSecretsAndKept, reencryptAllSecrets],
  references: [secretProjectRef, keptSecretProjectRef, pendingSecretRequestRef, secretSourceProjectRef],
  encrypted: [encryptedSecrets],
  module: async () => (await import('./secret-values.module.js')).SecretValuesModule,
};
