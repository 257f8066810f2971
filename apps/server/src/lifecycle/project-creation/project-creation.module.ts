import { Module } from '@nestjs/common';
import { ProjectsModule } from '../../access/projects/projects.module';
import { EnvironmentsModule } from '../../changes/environments/environments.module';
import { ProjectCopiesService } from './project-copies.service';
import { ProjectCreationController } from './project-creation.controller';

/** Creates projects and environments. This is a separate module because a copy reports on most other features. */
@Module({
  imports: [ProjectsModule, EnvironmentsModule],
  controllers: [ProjectCreationController],
  providers: [ProjectCopiesService],
})
export class ProjectCreationModule {}
