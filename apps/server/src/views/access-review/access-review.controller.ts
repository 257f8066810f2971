import { Controller, Get, Param, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { PageOf, Reads } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { LeftoversDto } from '../../common/http/leftovers.dto';
import type { Page } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { auditor } from '../../storage/audit/audit.permissions';
import { AllowManageTokens, Requires } from '../../storage/consensus/access.decorators';
import { projectRole } from '../../access/roles/roles.permissions';
import { systemAdmin } from '../../access/users/users.permissions';
import { AccessReviewQuery, ProjectAccessDto, UserLeftoversQuery } from './access-review.dto';
import { AccessReviewService } from './access-review.service';
import { Leftovers } from './leftovers';

@ApiBearerAuth()
@Controller('v1')
export class AccessReviewController {
  constructor(
    private readonly review: AccessReviewService,
    private readonly leftovers: Leftovers,
  ) {}

  @Get('access-review')
  @Requires(auditor)
  @ApiTags('Audit')
  @ApiOperation({
    operationId: 'getAccessReview',
    summary: 'List who can read or change each project',
    description:
      'Returns each project and environment in ID order, with the users, SSO groups, API tokens and API keys that ' +
      'reach its configs, and the path of each. For system administrators and audit tokens.',
  })
  @Reads(PageOf(ProjectAccessDto), { list: true, problems: ['forbidden', 'project-not-found'] })
  list(@Query() query: AccessReviewQuery, @Ctx() context: RequestContext): Promise<Page<ProjectAccessDto>> {
    return this.review.list(query, context);
  }

  @Get('users/:userId/leftovers')
  @Requires(systemAdmin)
  @ApiTags('Users')
  @ApiOperation({
    operationId: 'getUserLeftovers',
    summary: 'List what a user leaves behind',
    description:
      'Returns the API keys and webhooks that the user created, which keep working without them, and the lists of ' +
      'approvers that depend on them. Also works for a deleted user. System administrators only.',
  })
  @Reads(LeftoversDto, { problems: ['forbidden', 'user-not-found', 'team-not-found'] })
  getUserLeftovers(
    @Param('userId') userId: string,
    @Query() { teamId }: UserLeftoversQuery,
    @Ctx() context: RequestContext,
  ): Promise<LeftoversDto> {
    return this.leftovers.ofUser(userId, context, teamId);
  }

  @Get('projects/:projectId/roles/:userId/leftovers')
  @Requires(projectRole('admin'))
  @AllowManageTokens()
  @ApiTags('Roles')
  @ApiOperation({
    operationId: 'getMemberLeftovers',
    summary: 'List what a member leaves behind in a project',
    description:
      'Like `getUserLeftovers`, for the project and those of its environments in which you have the `admin` role.',
  })
  @Reads(LeftoversDto, { problems: ['forbidden', 'project-not-found'] })
  getMemberLeftovers(
    @Param('projectId') projectId: string,
    @Param('userId') userId: string,
    @Ctx() context: RequestContext,
  ): Promise<LeftoversDto> {
    return this.leftovers.ofMember(userId, projectId, context);
  }
}
