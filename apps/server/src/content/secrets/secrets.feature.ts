import type { Feature } from '../../storage/consensus/command.registry';
import { deleteSecret } from './commands/delete-secret.command';
import { purgeKeptSecret } from './commands/purge-kept-secret.command';
import { putSecret, putSecretKeepingPrevious, putSecretV3 } from './commands/put-secret.command';
import { repeatSecret } from './commands/repeat-secret.command';
import { undoSecret, undoSecretInEmergency, undoSecretV3 } from './commands/undo-secret.command';

/** Creates, rotates and deletes secrets. This layer is above `configs/`, because a rotation also changes configs. */
export const secretsFeature: Feature = {
  commands: [
    putSecret,
    putSecretKeepingPrevious,
    putSecretV3,
    repeatSecret,
    undoSecret,
    undoSecretInEmergency,
    undoSecretV3,
    deleteSecret,
    purgeKeptSecret,
  ],
  subjects: { secret: (_state, name) => name },
  tags: { Secrets: 'Encrypted values that configs reference and only services can read.' },
  module: async () => (await import('./secrets.module.js')).SecretsModule,
};
