import type { Feature } from '../../storage/consensus/command.registry';
import { eraseVersions } from './commands/erase-versions.command';
import { eraseVersionsAndCopies } from './commands/erase-copies.command';
import { pruneVersions } from './commands/prune-versions.command';
import { setRetention } from './commands/set-retention.command';
import { contentRemovals, copyErasures, retentionPolicies, retentionProjectRef } from './retention.table';

export const retentionFeature: Feature = {
  tables: [retentionPolicies, contentRemovals, copyErasures],
  references: [retentionProjectRef],
  commands: [setRetention, pruneVersions, eraseVersions, eraseVersionsAndCopies],
  tags: { Retention: 'Pruning and erasing the contents of old versions.' },
  module: async () => (await import('./retention.module.js')).RetentionModule,
};
