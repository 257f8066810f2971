import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { storedOperationOf } from '../../changesets/change-input';
import { roleForOperation } from '../../changesets/changeset.rules';
import { projectsVisibleTo } from '../../changesets/visible-projects';
import { Reads, bodyProblems } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import type { RequestContext } from '../../../common/http/request-context';
import { AllowManageTokens, Requires } from '../../../storage/consensus/access.decorators';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { projectRole } from '../../../access/roles/roles.permissions';
import { anyUser } from '../../../access/users/users.permissions';
import { findApprovers } from './approvers';
import { ApproversDto, PlannedChangeDto, PreviewApproversDto } from './approvers.dto';
import { authorsOf, projectApprovalsOf, requiredRolesOf } from '../../../content/write-gate/change-request.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { queryRequestProjects } from '../input/request-projects';
import { highestRoles } from '../rules/write-change-request.rules';
import { parseField } from '../../changesets/body-fields';

/** These routes reveal the members of a project, which only manage tokens and logged-in users may list. */
@ApiTags('Requests')
@ApiBearerAuth()
@AllowManageTokens()
@Controller('v1')
export class ApproversController {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  @Post('approvers')
  @HttpCode(200)
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'previewApprovers',
    summary: 'Find out who could approve a change',
    description:
      'Returns the users who could approve these changes if you opened a change request for them. Nothing is ' +
      'stored. Requires the `viewer` role in each project.',
  })
  @Reads(ApproversDto, { problems: [...bodyProblems, 'forbidden', 'project-not-found'] })
  preview(@Body() dto: PreviewApproversDto, @Ctx() context: RequestContext): Promise<ApproversDto> {
    const changes = dto.changes.map((change, position) => parseField(change, PlannedChangeDto, `/changes/${position}`));
    const requiredRoles = highestRoles(
      changes.map((change) => ({
        projectId: change.projectId,
        role: roleForOperation(this.consensus.state, {
          projectId: change.projectId,
          operation: storedOperationOf(change),
          schemaId: change.schemaId ?? undefined,
          changesSchema: change.changesSchema,
        }),
      })),
    );
    for (const { projectId } of requiredRoles)
      this.consensus.checkPermission(projectRole('viewer'), context, { projectId });
    return findApprovers(this.consensus.state, context, {
      requiredRoles,
      authors: new Set([context.actorId]),
      approvals: [],
    });
  }

  @Get('requests/:requestId/approvers')
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getApprovers',
    summary: 'Find out who can approve a change request',
    description:
      'Returns the users who can give the missing approvals. `projects` is empty if the change request is approved, ' +
      'rejected or closed.',
  })
  @Reads(ApproversDto, { problems: ['forbidden', 'request-not-found'] })
  async get(@Param('requestId') id: string, @Ctx() context: RequestContext): Promise<ApproversDto> {
    const { state, appliedIndex } = this.consensus;
    const visibleProjects = projectsVisibleTo(state, context);
    // Rejects with `request-not-found` unless the caller can see one of its projects.
    await this.history.at(appliedIndex, context.deadline, queryRequestProjects(state, id, visibleProjects));
    const changeRequest = state.of(changeRequests).get(id);
    if (changeRequest?.state !== 'open' && changeRequest?.state !== 'failed') return { projects: [] };
    return findApprovers(state, context, {
      requiredRoles: requiredRolesOf(state, changeRequest),
      authors: authorsOf(changeRequest),
      approvals: projectApprovalsOf(state, changeRequest),
    });
  }
}
