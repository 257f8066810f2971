import { Module } from '@nestjs/common';
import { ChangesetsModule } from '../../changes/changesets/changesets.module';
import { EnvironmentsModule } from '../../changes/environments/environments.module';
import { ConfigsModule } from '../../content/configs/configs.module';
import { ComparedSides } from './compared-sides';
import { ComparisonController } from './comparison.controller';
import { ComparisonService } from './comparison.service';

@Module({
  imports: [ConfigsModule, ChangesetsModule, EnvironmentsModule],
  controllers: [ComparisonController],
  providers: [ComparedSides, ComparisonService],
})
export class ComparisonModule {}
