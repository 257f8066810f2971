import { Module } from '@nestjs/common';
import { ChangeHealthModule } from '../../safety/change-health/change-health.module';
import { InstancesModule } from '../../safety/instances/instances.module';
import { ProjectsModule } from '../../access/projects/projects.module';
import { OverviewController } from './overview.controller';
import { OverviewService } from './overview.service';

/** The state of many projects in one response. */
@Module({
  imports: [ChangeHealthModule, InstancesModule, ProjectsModule],
  controllers: [OverviewController],
  providers: [OverviewService],
})
export class OverviewModule {}
