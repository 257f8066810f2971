import { Module } from '@nestjs/common';
import { ChangesetsModule } from '../changesets/changesets.module';
import { UndoPlansModule } from '../undo/undo-plans.module';
import { ReplacementsController } from './replacements.controller';
import { ReplacementsService } from './replacements.service';
import { ReturningMatches } from './returning-matches';

@Module({
  imports: [ChangesetsModule, UndoPlansModule],
  controllers: [ReplacementsController],
  providers: [ReplacementsService, ReturningMatches],
})
export class ReplaceModule {}
