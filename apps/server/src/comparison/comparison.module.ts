import { Module } from '@nestjs/common';
import { ChangesetsModule } from '../changesets/changesets.module';
import { ConfigsModule } from '../configs/configs.module';
import { EnvironmentsModule } from '../environments/environments.module';
import { ComparedSides } from './compared-sides';
import { ComparisonController } from './comparison.controller';
import { ComparisonService } from './comparison.service';
import { ReplacementsController } from './replacements.controller';
import { ReplacementsService } from './replacements.service';
import { ReturningMatches } from './returning-matches';

@Module({
  imports: [ConfigsModule, ChangesetsModule, EnvironmentsModule],
  controllers: [ComparisonController, ReplacementsController],
  providers: [ComparedSides, ComparisonService, ReplacementsService, ReturningMatches],
})
export class ComparisonModule {}
