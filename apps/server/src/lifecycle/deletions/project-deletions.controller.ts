import { Controller, Delete, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiQuery, ApiTags } from '@nestjs/swagger';
import { deleteProjectV3 } from '../../changes/change-requests/commands/delete-project.command';
import { restoreProjectV2 } from '../../changes/change-requests/commands/restore-project.command';
import { WithEtag } from '../../common/http/response.interceptor';
import { Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { ApiDeletionPreview } from '../../common/http/deletion-preview';
import { OptionalBody, ApiOptionalBody } from '../../common/http/validation/optional-body';
import type { RequestContext } from '../../common/http/request-context';
import { Executes, AllowApiTokens } from '../../storage/consensus/access.decorators';
import { projectEtag } from '../../access/projects/project.rules';
import { DeleteProjectQuery, ProjectDto, RestoreProjectDto } from '../../access/projects/projects.dto';
import { ProjectsService } from '../../access/projects/projects.service';
import { DeletionPreviews } from './deletion-previews';
import { ProjectDeletions } from './project-deletions';

@ApiTags('Projects')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId')
export class ProjectDeletionsController {
  constructor(
    private readonly projects: ProjectsService,
    private readonly previews: DeletionPreviews,
    private readonly deletions: ProjectDeletions,
  ) {}

  @Delete()
  @Executes(deleteProjectV3)
  @ApiOperation({
    operationId: 'deleteProject',
    summary: 'Delete a project',
    description:
      'A project that has environments can only be deleted with `include=environments`. Its configs, roles, ' +
      'webhooks, API tokens and API keys stop working immediately and can be restored within 24 hours. Audit ' +
      'records and revisions are kept. Available to system administrators. An environment can also be deleted by ' +
      'admins of its base project. Temporary changes still expire in their other projects, and unpublished change ' +
      'requests that also affect other projects fail.',
  })
  @ApiDeletionPreview()
  @ApiQuery({
    name: 'include',
    required: false,
    schema: { type: 'string', enum: ['environments'] },
    description: "Also deletes the project's environments. Restoring the project restores them too.",
  })
  @Writes(null, {
    status: 204,
    problems: [
      'approval-required',
      'project-not-found',
      'version-conflict',
      'project-has-environments',
      'config-linked',
      'too-many-requests',
      'risky-change',
    ],
  })
  delete(@Param('projectId') projectId: string, @Query() query: DeleteProjectQuery, @Ctx() context: RequestContext) {
    return query.dryRun ? this.previews.previewProject(projectId) : this.deletions.delete(projectId, query, context);
  }

  @Post('restore')
  @Executes(restoreProjectV2)
  @WithEtag(projectEtag)
  @ApiOperation({
    operationId: 'restoreProject',
    summary: 'Restore a deleted project',
    description:
      'Restores a project within 24 hours of deletion, including its API keys and the environments that were ' +
      'deleted with it. Use `GET /v1/projects?deleted=true` to list restorable projects. Available to system ' +
      'administrators. An environment can also be restored by the user who deleted it, if they are an admin of ' +
      'its base project.',
  })
  @ApiOptionalBody(RestoreProjectDto)
  @Writes(ProjectDto, {
    problems: ['project-not-found', 'name-taken', 'too-many-environments'],
  })
  restore(
    @Param('projectId') projectId: string,
    @OptionalBody(RestoreProjectDto) { name }: { readonly name?: string },
    @Ctx() context: RequestContext,
  ) {
    return this.projects.restore(projectId, name, context, restoreProjectV2);
  }
}
