import { Module } from '@nestjs/common';
import { ConfigsModule } from '../configs/configs.module';
import { ChangesetHistory } from './changeset-history';
import { ChangesetSeries } from './changeset-series';
import { ChangesetWriter } from './changeset-writer';
import { ChangesetsController } from './changesets.controller';
import { ChangesetsService } from './changesets.service';
import { ContentWorker } from './content-worker';
import { ExpiryWarnings } from './expiry-warnings';
import { ItemValidator } from './item-validator';
import { PartialUndos } from './partial-undos';
import { PatchQueue } from './patch-queue';
import { PendingChanges } from './pending-changes';
import { ProposedChanges } from './proposed-changes';
import { UndoPlans } from './undo-plans';

@Module({
  imports: [ConfigsModule],
  controllers: [ChangesetsController],
  providers: [
    ChangesetsService,
    ChangesetWriter,
    ChangesetSeries,
    ChangesetHistory,
    ProposedChanges,
    ContentWorker,
    ItemValidator,
    ExpiryWarnings,
    PartialUndos,
    PatchQueue,
    PendingChanges,
    UndoPlans,
  ],
  exports: [
    ChangesetsService,
    ItemValidator,
    ContentWorker,
    UndoPlans,
    ChangesetWriter,
    ChangesetSeries,
    ChangesetHistory,
    ProposedChanges,
  ],
})
export class ChangesetsModule {}
