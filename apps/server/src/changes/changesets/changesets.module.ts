import { Module } from '@nestjs/common';
import { ConfigsModule } from '../../content/configs/configs.module';
import { ChangesetHistory } from './changeset-history';
import { ChangesetWriter } from './changeset-writer';
import { ItemValidator } from './item-validator';
import { PatchQueue } from './patches/patch-queue';
import { ExpiryWarnings } from './warnings/expiry-warnings';
import { PendingChanges } from './warnings/pending-changes';
import { RollbackWarnings } from './warnings/rollback-warnings';
import { RolloutWarnings } from './warnings/rollout-warnings';
import { SupersededRollouts } from './warnings/superseded-rollouts';

/** Validates and writes changesets. Their routes are in `changeset-api/`, because they also need undo plans. */
@Module({
  imports: [ConfigsModule],
  providers: [
    ChangesetWriter,
    ChangesetHistory,
    ItemValidator,
    ExpiryWarnings,
    PatchQueue,
    PendingChanges,
    RollbackWarnings,
    RolloutWarnings,
    SupersededRollouts,
  ],
  exports: [
    ChangesetWriter,
    ChangesetHistory,
    ItemValidator,
    ExpiryWarnings,
    PatchQueue,
    PendingChanges,
    SupersededRollouts,
  ],
})
export class ChangesetsModule {}
