import { Module } from '@nestjs/common';
import { ChangesetsModule } from '../../changes/changeset-api/changesets.module';
import { ConfigsModule } from '../../content/configs/configs.module';
import { EnvironmentsModule } from '../../changes/environments/environments.module';
import { ComparedSides } from './compared-sides';
import { ComparisonController } from './comparison.controller';
import { ComparisonService } from './comparison.service';
import { ReplacementsController } from '../../changes/replace/replacements.controller';
import { ReplacementsService } from '../../changes/replace/replacements.service';
import { ReturningMatches } from '../../changes/replace/returning-matches';

@Module({
  imports: [ConfigsModule, ChangesetsModule, EnvironmentsModule],
  controllers: [ComparisonController, ReplacementsController],
  providers: [ComparedSides, ComparisonService, ReplacementsService, ReturningMatches],
})
export class ComparisonModule {}
