import { Body, Controller, Delete, Get, Param, Patch, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Created, WithEtag } from '../../common/http/response.interceptor';
import { PageOf, Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { PageQuery } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { AllowManageTokens, Executes, Requires } from '../../storage/consensus/access.decorators';
import { changeRole } from './commands/change-role.command';
import { grantRole } from './commands/grant-role.command';
import { revokeRole } from './commands/revoke-role.command';
import { ChangeRoleDto, GrantRoleDto, RoleDto } from './roles.dto';
import { projectRole } from './roles.permissions';
import { RolesService } from './roles.service';

@ApiTags('Roles')
@ApiBearerAuth()
@AllowManageTokens()
@Controller('v1/projects/:projectId/roles')
export class RolesController {
  constructor(private readonly roles: RolesService) {}

  @Get()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listRoles',
    summary: 'List the members of a project',
    description: 'Available to all project members.',
  })
  @Reads(PageOf(RoleDto), { list: true, problems: ['forbidden', 'project-not-found'] })
  list(@Param('projectId') projectId: string, @Query() query: PageQuery) {
    return this.roles.list(projectId, query);
  }

  @Post()
  @Executes(grantRole)
  @Created(({ projectId, userId }: RoleDto) => `/v1/projects/${projectId}/roles/${userId}`)
  @ApiOperation({
    operationId: 'grantRole',
    summary: 'Grant a project role to a user',
    description: 'Identify the user by `userId` or `email`. Project administrators only.',
  })
  @Writes(RoleDto, { status: 201, problems: ['project-not-found', 'user-not-found', 'role-exists'] })
  grant(@Param('projectId') projectId: string, @Body() dto: GrantRoleDto, @Ctx() context: RequestContext) {
    return this.roles.grant(projectId, dto, context);
  }

  @Patch(':userId')
  @Executes(changeRole)
  @WithEtag()
  @ApiOperation({
    operationId: 'changeRole',
    summary: "Change a user's project role",
    description: 'Project administrators only.',
  })
  @Writes(RoleDto, { problems: ['project-not-found', 'role-not-found', 'version-conflict'] })
  change(
    @Param('projectId') projectId: string,
    @Param('userId') userId: string,
    @Body() { role }: ChangeRoleDto,
    @Ctx() context: RequestContext,
  ) {
    return this.roles.change(projectId, userId, role, context);
  }

  @Delete(':userId')
  @Executes(revokeRole)
  @ApiOperation({
    operationId: 'revokeRole',
    summary: "Revoke a user's project role",
    description: 'Takes effect immediately. Project administrators only.',
  })
  @Writes(null, { status: 204, problems: ['project-not-found', 'role-not-found', 'version-conflict'] })
  revoke(@Param('projectId') projectId: string, @Param('userId') userId: string, @Ctx() context: RequestContext) {
    return this.roles.revoke(projectId, userId, context);
  }
}
