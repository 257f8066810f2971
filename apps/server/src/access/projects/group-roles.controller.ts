import { Body, Controller, Delete, Get, Patch, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { CreatedAt } from '../../common/http/response.interceptor';
import { PageOf, Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { Page } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { AllowManageTokens, Executes, Requires } from '../../storage/consensus/access.decorators';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { setGroupRole } from '../roles/commands/set-group-role.command';
import type { GroupRoleEntity } from '../roles/group-role.entity';
import { GroupQuery, GroupRoleChangeDto, GroupRoleDto, SetGroupRoleDto } from '../roles/group-roles.dto';
import { projectRole } from '../roles/roles.permissions';
import { groupRoles } from '../roles/roles.table';
import { revokeGroupRole } from './commands/revoke-group-role.command';

@ApiTags('Roles')
@ApiBearerAuth()
@AllowManageTokens()
@Controller('v1/projects/:projectId/group-roles')
export class GroupRolesController {
  constructor(private readonly consensus: ConsensusService) {}

  @Get()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listGroupRoles',
    summary: 'List the group roles of a project',
    description:
      "Not paginated. A user's effective role is the highest of their own role and the roles of their groups. " +
      'Requires the `viewer` role.',
  })
  @Reads(PageOf(GroupRoleDto), { problems: ['forbidden', 'project-not-found'] })
  list(@Param('projectId') projectId: string): Page<GroupRoleEntity> {
    return { items: [...this.consensus.state.of(groupRoles).list('byProject', [projectId])], nextCursor: null };
  }

  @Post()
  @Executes(setGroupRole)
  @CreatedAt(
    ({ projectId, group }: GroupRoleDto) => `/v1/projects/${projectId}/group-roles?group=${encodeURIComponent(group)}`,
  )
  @ApiOperation({
    operationId: 'grantGroupRole',
    summary: 'Grant a role to a group',
    description: 'Groups and their members come from the SSO identity provider. Requires the `admin` role.',
  })
  @Writes(GroupRoleDto, { status: 201, problems: ['project-not-found', 'role-exists'] })
  grant(@Param('projectId') projectId: string, @Body() dto: SetGroupRoleDto, @Ctx() context: RequestContext) {
    return this.#set({ projectId, ...dto, when: 'new' }, context);
  }

  @Patch()
  @Executes(setGroupRole)
  @ApiOperation({
    operationId: 'changeGroupRole',
    summary: 'Change the role of a group',
    description: 'Requires the `admin` role.',
  })
  @Writes(GroupRoleDto, { problems: ['project-not-found', 'role-not-found'] })
  change(
    @Param('projectId') projectId: string,
    @Query() { group }: GroupQuery,
    @Body() { role }: GroupRoleChangeDto,
    @Ctx() context: RequestContext,
  ) {
    // `held` means that the group must already have a role.
    return this.#set({ projectId, group, role, when: 'held' }, context);
  }

  @Delete()
  @Executes(revokeGroupRole)
  @ApiOperation({
    operationId: 'revokeGroupRole',
    summary: 'Revoke the role of a group',
    description: "Takes effect immediately, including in the project's environments. Requires the `admin` role.",
  })
  @Writes(null, { status: 204, problems: ['project-not-found', 'role-not-found'] })
  async revoke(
    @Param('projectId') projectId: string,
    @Query() { group }: GroupQuery,
    @Ctx() context: RequestContext,
  ): Promise<void> {
    await this.consensus.execute(revokeGroupRole, { projectId, group }, context);
  }

  async #set(payload: Parameters<typeof setGroupRole.apply>[1], context: RequestContext): Promise<GroupRoleEntity> {
    return (await this.consensus.execute(setGroupRole, payload, context)).result;
  }
}
