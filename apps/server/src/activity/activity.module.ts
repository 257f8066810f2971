import { Module } from '@nestjs/common';
import { ChangesetsModule } from '../changesets/changesets.module';
import { ConfigsModule } from '../configs/configs.module';
import { EnvironmentsModule } from '../environments/environments.module';
import { ActivityController } from './activity.controller';
import { ActivityService } from './activity.service';

/** The activity feed: recent changes in the caller's projects. */
@Module({
  imports: [ConfigsModule, ChangesetsModule, EnvironmentsModule],
  controllers: [ActivityController],
  providers: [ActivityService],
})
export class ActivityModule {}
