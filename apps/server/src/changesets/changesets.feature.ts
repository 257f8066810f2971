import type { Feature } from '../consensus/command.registry';
import { changesetItems, changesets, refusedChangesets } from './changesets.table';
import { applyChangeset, applyEachItem, endChanges } from './commands/apply-changeset.command';
import { sealedChangesets } from './sealed-changesets';

export const changesetsFeature: Feature = {
  tables: [changesets, changesetItems, refusedChangesets],
  commands: [applyEachItem, applyChangeset, endChanges],
  sealedHistory: sealedChangesets,
  tags: { Changesets: 'Change multiple configs atomically, and revert them with one request.' },
  module: async () => (await import('./changesets.module.js')).ChangesetsModule,
};
