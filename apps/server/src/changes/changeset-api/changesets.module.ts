import { Module } from '@nestjs/common';
import { ConfigsModule } from '../../content/configs/configs.module';
import { ChangesetHistory } from '../changesets/changeset-history';
import { ChangesetSeries } from './changeset-series';
import { ChangesetWriter } from '../changesets/changeset-writer';
import { ChangesetsController } from './changesets.controller';
import { ChangesetsService } from './changesets.service';
import { ContentWorker } from '../changesets/content-worker';
import { ExpiryWarnings } from '../changesets/warnings/expiry-warnings';
import { ItemValidator } from '../changesets/item-validator';
import { PartialUndos } from '../undo/partial-undos';
import { PatchQueue } from '../changesets/patches/patch-queue';
import { PendingChanges } from '../changesets/warnings/pending-changes';
import { ProposedChanges } from '../undo/proposed-changes';
import { UndoPlans } from '../undo/undo-plans';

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
