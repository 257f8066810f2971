import { Module } from '@nestjs/common';
import { ConfigsModule } from '../../content/configs/configs.module';
import { ChangesetsModule } from '../changesets/changesets.module';
import { UndoPlansModule } from '../undo/undo-plans.module';
import { ChangesetSeries } from './changeset-series';
import { ChangesetsController } from './changesets.controller';
import { ChangesetsService } from './changesets.service';

@Module({
  imports: [ConfigsModule, ChangesetsModule, UndoPlansModule],
  controllers: [ChangesetsController],
  providers: [ChangesetsService, ChangesetSeries],
  exports: [ChangesetsModule, UndoPlansModule, ChangesetsService, ChangesetSeries],
})
export class ChangesetApiModule {}
