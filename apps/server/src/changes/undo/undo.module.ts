import { Module } from '@nestjs/common';
import { ConfigsModule } from '../../content/configs/configs.module';
import { ChangesetsModule } from '../changesets/changesets.module';
import { LastGoodProposals } from './last-good-proposals';
import { RestorationsController } from './restorations.controller';
import { RestorationsService } from './restorations.service';
import { UndoPlansModule } from './undo-plans.module';
import { UndoController } from './undo.controller';

/** Proposes the changes that undo an earlier change, or that restore a project to a point in time or its last good values. */
@Module({
  imports: [ConfigsModule, ChangesetsModule, UndoPlansModule],
  controllers: [UndoController, RestorationsController],
  providers: [RestorationsService, LastGoodProposals],
})
export class UndoModule {}
