import { Module } from '@nestjs/common';
import { ConfigsModule } from '../../content/configs/configs.module';
import { ChangeHealthModule } from '../../safety/change-health/change-health.module';
import { InstancesModule } from '../../safety/instances/instances.module';
import { ProjectsModule } from '../../access/projects/projects.module';
import { UsersModule } from '../../access/users/users.module';
import { SharesModule } from '../../content/shares/shares.module';
import { AccessReviewModule } from '../../views/access-review/access-review.module';
import { ConfigDeletionsController } from './config-deletions.controller';
import { CopyDeletions } from './copy-deletions';
import { CopyDeletionsController } from './copy-deletions.controller';
import { DeletionPreviews } from './deletion-previews';
import { ProjectDeletions } from './project-deletions';
import { ProjectDeletionsController } from './project-deletions.controller';
import { DeletionPurger } from './deletion-purger';
import { UserDeletionsController } from './user-deletions.controller';

/** Previews deletions and purges expired ones. This is a separate module because it depends on most other features. */
@Module({
  imports: [
    AccessReviewModule,
    ChangeHealthModule,
    ConfigsModule,
    InstancesModule,
    ProjectsModule,
    SharesModule,
    UsersModule,
  ],
  controllers: [
    ConfigDeletionsController,
    CopyDeletionsController,
    ProjectDeletionsController,
    UserDeletionsController,
  ],
  providers: [CopyDeletions, DeletionPreviews, DeletionPurger, ProjectDeletions],
})
export class DeletionsModule {}
