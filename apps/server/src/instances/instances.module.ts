import { Module } from '@nestjs/common';
import { ProjectsModule } from '../projects/projects.module';
import { ReadModule } from '../read/read.module';
import { AppliedReportsService } from './applied-reports';
import { InstancesController } from './instances.controller';
import { InstancesService } from './instances.service';

@Module({
  imports: [ProjectsModule, ReadModule],
  controllers: [InstancesController],
  providers: [AppliedReportsService, InstancesService],
  exports: [InstancesService],
})
export class InstancesModule {}
