import type { Feature } from '../consensus/command.registry';
import { changesetItems, changesets, rejectedChangesets } from './changesets.table';
import { applyChangeset, applyChangesetV1, expireChanges } from './commands/apply-changeset.command';
import { changesetAuditHashes } from './changeset-audit-hashes';

export const changesetsFeature: Feature = {
  tables: [changesets, changesetItems, rejectedChangesets],
  commands: [applyChangesetV1, applyChangeset, expireChanges],
  hashedHistory: changesetAuditHashes,
  tags: { Changesets: 'Change multiple configs atomically, and revert them with one request.' },
  module: async () => (await import('./changesets.module.js')).ChangesetsModule,
};
