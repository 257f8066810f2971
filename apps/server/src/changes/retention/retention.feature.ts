import type { Feature } from '../../storage/consensus/command.registry';
import { eraseVersions } from './commands/erase-versions.command';
import { eraseVersionsAndCopies } from './commands/erase-copies.command';
import { pruneVersions } from './commands/prune-versions.command';
import { setRetention } from './commands/set-retention.command';
import { eraseProjectHistory } from './deleted-projects/erase-project-history.command';
import { projectErasures } from './deleted-projects/project-erasures.table';
import { contentRemovals, copyErasures, retentionPolicies, retentionProjectRef } from './retention.table';

export const retentionFeature: Feature = {
  tables: [retentionPolicies, contentRemovals, copyErasures, projectErasures],
  references: [retentionProjectRef],
  commands: [setRetention, pruneVersions, eraseVersions, eraseVersionsAndCopies, eraseProjectHistory],
  tags: { Retention: 'Pruning and erasing the contents of old versions.' },
  module: async () => (await import('./retention.module.js')).RetentionModule,
};
