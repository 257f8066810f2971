import { Body, Controller, Delete, Get, Param, Patch, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { PageOf, Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { Page } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { CreatedAt } from '../../common/http/response.interceptor';
import { AllowManageTokens, Executes, Requires } from '../../storage/consensus/access.decorators';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { ChangeRoleDto } from '../roles/roles.dto';
import { projectRole } from '../roles/roles.permissions';
import { requireTeam } from '../roles/team.rules';
import { teamRoles } from '../roles/teams.table';
import { revokeTeamRole } from './commands/revoke-team-role.command';
import { type SetTeamRole, setTeamRole } from './commands/set-team-role.command';
import { GrantTeamRoleDto, TeamQuery, TeamRoleDto } from './team-roles.dto';

const writeProblems = ['project-not-found', 'team-not-found'] as const;

@ApiTags('Roles')
@ApiBearerAuth()
@AllowManageTokens()
@Controller('v1/projects/:projectId/team-roles')
export class TeamRolesController {
  constructor(private readonly consensus: ConsensusService) {}

  @Get()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listTeamRoles',
    summary: 'List the team roles of a project',
    description:
      "Not paginated. A user's effective role is the highest of their own role and the roles of their teams and " +
      'SSO groups. Requires the `viewer` role.',
  })
  @Reads(PageOf(TeamRoleDto), { problems: ['project-not-found'] })
  list(@Param('projectId') projectId: string): Page<TeamRoleDto> {
    const { state } = this.consensus;
    const items = Array.from(state.of(teamRoles).list('byProject', [projectId]), (row) => ({
      ...row,
      teamName: requireTeam(state, row.teamId).name,
    }));
    return { items: items.sort((a, b) => (a.teamName < b.teamName ? -1 : 1)), nextCursor: null };
  }

  @Post()
  @Executes(setTeamRole)
  @CreatedAt(({ projectId, teamId }: TeamRoleDto) => `/v1/projects/${projectId}/team-roles?teamId=${teamId}`)
  @ApiOperation({
    operationId: 'grantTeamRole',
    summary: 'Grant a role to a team',
    description: 'Requires the `admin` role.',
  })
  @Writes(TeamRoleDto, { status: 201, problems: [...writeProblems, 'role-exists'] })
  grant(
    @Param('projectId') projectId: string,
    @Body() { teamId, role, allEnvironments }: GrantTeamRoleDto,
    @Ctx() context: RequestContext,
  ) {
    return this.#set({ projectId, teamId, role, mode: allEnvironments ? 'everywhere' : 'grant' }, context);
  }

  @Patch()
  @Executes(setTeamRole)
  @ApiOperation({
    operationId: 'changeTeamRole',
    summary: 'Change the role of a team',
    description: 'Requires the `admin` role.',
  })
  @Writes(TeamRoleDto, { problems: [...writeProblems, 'role-not-found'] })
  change(
    @Param('projectId') projectId: string,
    @Query() { teamId }: TeamQuery,
    @Body() { role }: ChangeRoleDto,
    @Ctx() context: RequestContext,
  ) {
    return this.#set({ projectId, teamId, role, mode: 'change' }, context);
  }

  @Delete()
  @Executes(revokeTeamRole)
  @ApiOperation({
    operationId: 'revokeTeamRole',
    summary: 'Revoke the role of a team',
    description: "Takes effect immediately, including in the project's environments. Requires the `admin` role.",
  })
  @Writes(null, { status: 204, problems: [...writeProblems, 'role-not-found'] })
  async revoke(
    @Param('projectId') projectId: string,
    @Query() { teamId }: TeamQuery,
    @Ctx() context: RequestContext,
  ): Promise<void> {
    await this.consensus.execute(revokeTeamRole, { projectId, teamId }, context);
  }

  async #set(payload: SetTeamRole, context: RequestContext): Promise<TeamRoleDto> {
    return (await this.consensus.execute(setTeamRole, payload, context)).result;
  }
}
