import type { Feature } from '../../storage/consensus/command.registry';
import { withNote } from '../../storage/consensus/command-note';
import { createConfig } from './commands/create-config.command';
import { deleteConfig } from './commands/delete-config.command';
import { deleteSchema } from './commands/delete-schema.command';
import { hardDeleteSchema } from './commands/hard-delete-schema.command';
import { rollbackConfig } from './commands/rollback-config.command';
import { updateConfig } from './commands/update-config.command';
import { updateSchema } from './commands/update-schema.command';
import { configCreatorRule } from './config-creation.rules';
import {
  configBaseProjectRef,
  configBases,
  configProjectRef,
  configSchemaRef,
  configRevisions,
  removedVersions,
  removedVersionsProjectRef,
  configs,
  configShares,
  configTombstones,
  shareConsumerRef,
  shareOwnerRef,
  shareRecords,
  tombstoneProjectRef,
} from './tables/configs.table';

export const configsFeature: Feature = {
  tables: [configs, configTombstones, configRevisions, configBases, removedVersions, configShares, shareRecords],
  commands: [
    createConfig,
    updateConfig,
    rollbackConfig,
    deleteConfig,
    updateSchema,
    hardDeleteSchema,
    deleteSchema,
    withNote(createConfig),
    withNote(updateConfig),
    withNote(rollbackConfig),
    withNote(deleteConfig),
    withNote(updateSchema),
    withNote(hardDeleteSchema),
    withNote(deleteSchema),
  ],
  references: [
    removedVersionsProjectRef,
    configProjectRef,
    configSchemaRef,
    tombstoneProjectRef,
    configBaseProjectRef,
    shareOwnerRef,
    shareConsumerRef,
  ],
  permissions: [configCreatorRule],
  subjects: { config: (_state, key) => key },
  tags: {
    Configs: 'Create, validate, compare and roll back versioned configs.',
  },
  module: async () => (await import('./configs.module.js')).ConfigsModule,
};
