import { Module } from '@nestjs/common';
import { ChangesetApiModule } from '../changeset-api/changeset-api.module';
import { ConfigsModule } from '../../content/configs/configs.module';
import { EnvironmentsController } from './environments.controller';
import { EnvironmentsService } from './environments.service';
import { PromotedChanges } from './promoted-changes';
import { PromotionsController } from './promotions.controller';
import { PromotionsService } from './promotions.service';
import { SourceOverrides } from './source-overrides';

@Module({
  imports: [ConfigsModule, ChangesetApiModule],
  controllers: [EnvironmentsController, PromotionsController],
  providers: [EnvironmentsService, PromotedChanges, PromotionsService, SourceOverrides],
  exports: [EnvironmentsService, PromotionsService],
})
export class EnvironmentsModule {}
