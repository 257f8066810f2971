import { Module } from '@nestjs/common';
import { ChangesetsModule } from '../changeset-api/changesets.module';
import { ConfigsModule } from '../../content/configs/configs.module';
import { RestorationsController } from './restorations.controller';
import { RestorationsService } from './restorations.service';
import { UndoController } from './undo.controller';

/** Proposes the changes that undo an earlier change, or that restore a project to a point in time. */
@Module({
  imports: [ConfigsModule, ChangesetsModule],
  controllers: [UndoController, RestorationsController],
  providers: [RestorationsService],
})
export class UndoModule {}
