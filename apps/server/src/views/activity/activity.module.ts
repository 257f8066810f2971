import { Module } from '@nestjs/common';
import { ChangesetsModule } from '../../changes/changesets/changesets.module';
import { ConfigsModule } from '../../content/configs/configs.module';
import { EnvironmentsModule } from '../../changes/environments/environments.module';
import { ChangeHealthModule } from '../../safety/change-health/change-health.module';
import { ActivityController } from './activity.controller';
import { ActivityService } from './activity.service';
import { RolloutActivity } from './rollout-activity';

/** The activity feed: recent changes in the caller's projects. */
@Module({
  imports: [ConfigsModule, ChangesetsModule, EnvironmentsModule, ChangeHealthModule],
  controllers: [ActivityController],
  providers: [ActivityService, RolloutActivity],
})
export class ActivityModule {}
