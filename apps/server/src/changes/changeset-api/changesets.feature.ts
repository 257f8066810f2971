import type { Feature } from '../../storage/consensus/command.registry';
import { changesetAuditHashes } from '../changesets/changeset-audit-hashes';
import { changesetItems, changesets, rejectedChangesets } from '../changesets/tables/changesets.table';
import {
  applyChangesetV2,
  expireChangesV3,
  applyChangeset,
  restoreLastGood,
  applyChangesetV1,
  expireChanges,
} from '../changesets/commands/apply-changeset.command';

export const changesetsFeature: Feature = {
  tables: [changesets, changesetItems, rejectedChangesets],
  commands: [applyChangesetV1, applyChangesetV2, expireChangesV3, applyChangeset, expireChanges, restoreLastGood],
  hashedHistory: changesetAuditHashes,
  tags: { Changesets: 'Change multiple configs atomically, and revert them with one request.' },
  module: async () => (await import('./changeset-api.module.js')).ChangesetApiModule,
};
