import type { Feature } from '../consensus/command.registry';
import { withNote } from '../consensus/command-note';
import { createConfig } from './commands/create-config.command';
import { deleteConfig } from './commands/delete-config.command';
import { deleteSchema } from './commands/delete-schema.command';
import { deleteSchemaAtOnce } from './commands/delete-schema-at-once.command';
import { deleteSecret } from './commands/delete-secret.command';
import { putSecret } from './commands/put-secret.command';
import { rollbackConfig } from './commands/rollback-config.command';
import { updateConfig } from './commands/update-config.command';
import { updateSchema } from './commands/update-schema.command';
import {
  baseOfProject,
  configBases,
  configOfProject,
  configOfSchema,
  configRevisions,
  configs,
  configTombstones,
  tombstoneOfProject,
} from './configs.table';

export const configsFeature: Feature = {
  tables: [configs, configTombstones, configRevisions, configBases],
  commands: [
    ...[createConfig, updateConfig, rollbackConfig, deleteConfig],
    ...[updateSchema, deleteSchemaAtOnce, deleteSchema],
    ...[withNote(createConfig), withNote(updateConfig), withNote(rollbackConfig), withNote(deleteConfig)],
    ...[withNote(updateSchema), withNote(deleteSchemaAtOnce), withNote(deleteSchema)],
    ...[putSecret, deleteSecret],
  ],
  references: [configOfProject, configOfSchema, tombstoneOfProject, baseOfProject],
  subjects: { config: (_state, key) => key, secret: (_state, name) => name },
  tags: {
    Configs: 'Create, validate, compare and roll back versioned configs.',
    Secrets: 'Encrypted values that configs reference and only services can read.',
  },
  module: async () => (await import('./configs.module.js')).ConfigsModule,
};
