import { Module } from '@nestjs/common';
import { ChangesetsModule } from '../changesets/changesets.module';
import { ConfigsModule } from '../configs/configs.module';
import { EnvironmentsModule } from '../environments/environments.module';
import { RestorationsController } from './restorations.controller';
import { RestorationsService } from './restorations.service';
import { UndoController } from './undo.controller';
import { UndoService } from './undo.service';

/** Proposes the changes that undo an earlier change, or that restore a project to a point in time. */
@Module({
  imports: [ConfigsModule, ChangesetsModule, EnvironmentsModule],
  controllers: [UndoController, RestorationsController],
  providers: [UndoService, RestorationsService],
})
export class UndoModule {}
