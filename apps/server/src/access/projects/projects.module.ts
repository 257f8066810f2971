import { Module } from '@nestjs/common';
import { ApiKeyAuthentication, ApiKeyStrategy } from './api-key-authentication';
import { ApiKeys } from './api-keys';
import { ApiKeyExpiry } from './api-key-expiry';
import { GroupRolesController } from './group-roles.controller';
import { MembershipsController } from './memberships.controller';
import { MembershipsService } from './memberships.service';
import { ProjectsController } from './projects.controller';
import { ProjectsService } from './projects.service';

@Module({
  controllers: [GroupRolesController, ProjectsController, MembershipsController],
  providers: [ApiKeyAuthentication, ApiKeys, ApiKeyStrategy, ApiKeyExpiry, MembershipsService, ProjectsService],
  exports: [ApiKeyAuthentication, ApiKeys, ProjectsService],
})
export class ProjectsModule {}
