import { Body, Controller, Delete, Get, Param, Post, Put, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { PageOf, Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { CreatedAt } from '../../common/http/response.interceptor';
import { AllowManageTokens, Executes, Requires } from '../../storage/consensus/access.decorators';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { anyUser, selfOrSystemAdmin } from '../users/users.permissions';
import { addTeamMember } from './commands/add-team-member.command';
import { createTeam } from './commands/create-team.command';
import { deleteTeam } from './commands/delete-team.command';
import { removeTeamMember } from './commands/remove-team-member.command';
import { CreateTeamDto, ListTeamsQuery, TeamDetailDto, TeamDto, TeamWithRolesDto } from './teams.dto';
import { TeamsService } from './teams.service';

const memberProblems = ['team-not-found', 'user-not-found'] as const;

@ApiTags('Teams')
@ApiBearerAuth()
@Controller('v1')
export class TeamsController {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly teams: TeamsService,
  ) {}

  @Get('teams')
  @Requires(anyUser)
  @AllowManageTokens()
  @ApiOperation({
    operationId: 'listTeams',
    summary: 'List teams',
    description:
      'Returns your teams, or all teams for a system administrator. With `name`, you also find the teams of ' +
      'your projects, and the admin of any project finds every team.',
  })
  @Reads(PageOf(TeamDto), { list: true })
  list(@Query() query: ListTeamsQuery, @Ctx() context: RequestContext) {
    return this.teams.list(query, context);
  }

  @Post('teams')
  @Executes(createTeam)
  @CreatedAt(({ id }: TeamDto) => `/v1/teams/${id}`)
  @ApiOperation({
    operationId: 'createTeam',
    summary: 'Create a team',
    description: 'A team is unrelated to an SSO group with the same name. System administrators only.',
  })
  @Writes(TeamDto, { status: 201, problems: ['name-taken'] })
  create(@Body() dto: CreateTeamDto, @Ctx() context: RequestContext) {
    return this.teams.create(dto, context);
  }

  @Get('teams/:teamId')
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getTeam',
    summary: 'Get a team with its members and roles',
    description: 'Available to its members, to the members of its projects, and to system administrators.',
  })
  @Reads(TeamDetailDto, { problems: ['team-not-found'] })
  get(@Param('teamId') teamId: string, @Ctx() context: RequestContext) {
    return this.teams.get(teamId, context);
  }

  @Delete('teams/:teamId')
  @Executes(deleteTeam)
  @ApiOperation({
    operationId: 'deleteTeam',
    summary: 'Delete a team',
    description: 'The team must have no role and be no approver. It cannot be restored. System administrators only.',
  })
  @Writes(null, { status: 204, problems: ['team-not-found', 'team-in-use'] })
  async delete(@Param('teamId') teamId: string, @Ctx() context: RequestContext): Promise<void> {
    await this.consensus.execute(deleteTeam, { teamId }, context);
  }

  @Put('teams/:teamId/members/:userId')
  @Executes(addTeamMember)
  @ApiOperation({
    operationId: 'addTeamMember',
    summary: 'Add a user to a team',
    description: 'Also succeeds if the user is a member already. System administrators only.',
  })
  @Writes(null, { status: 204, problems: memberProblems })
  async addMember(
    @Param('teamId') teamId: string,
    @Param('userId') userId: string,
    @Ctx() context: RequestContext,
  ): Promise<void> {
    await this.consensus.execute(addTeamMember, { teamId, userId }, context);
  }

  @Delete('teams/:teamId/members/:userId')
  @Executes(removeTeamMember)
  @ApiOperation({
    operationId: 'removeTeamMember',
    summary: 'Remove a user from a team',
    description:
      'Takes effect immediately, and approvals that depended on the team lapse. Also succeeds if the user is not ' +
      'a member. System administrators only.',
  })
  @Writes(null, { status: 204, problems: memberProblems })
  async removeMember(
    @Param('teamId') teamId: string,
    @Param('userId') userId: string,
    @Ctx() context: RequestContext,
  ): Promise<void> {
    await this.consensus.execute(removeTeamMember, { teamId, userId }, context);
  }

  @Get('users/:userId/teams')
  @Requires(selfOrSystemAdmin)
  @ApiOperation({
    operationId: 'listTeamsOfUser',
    summary: 'List the teams of a user, with their roles',
    description: 'Not paginated. Available to that user and to system administrators.',
  })
  @Reads(PageOf(TeamWithRolesDto), { problems: ['user-not-found'] })
  listOfUser(@Param('userId') userId: string, @Ctx() context: RequestContext) {
    return this.teams.listOfUser(userId, context);
  }
}
