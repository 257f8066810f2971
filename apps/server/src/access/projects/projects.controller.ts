import { Body, Controller, Get, Header, Param, Patch, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { CreatedAt, WithEtag } from '../../common/http/response.interceptor';
import { PageOf, Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { AllowManageTokens, Executes, AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { projectRole } from '../roles/roles.permissions';
import { anyUser } from '../users/users.permissions';
import { createApiKey } from './commands/create-api-key.command';
import { updateProjectV2 } from './commands/update-project.command';
import { projectEtag } from './project.rules';
import {
  CreateApiKeyDto,
  CreatedApiKeyDto,
  ListProjectsQuery,
  ProjectDto,
  ProjectPermissionsDto,
  UpdateProjectDto,
} from './projects.dto';
import { ProjectsService } from './projects.service';

const keyProblems = ['project-not-found'] as const;

@ApiTags('Projects')
@ApiBearerAuth()
@Controller('v1/projects')
export class ProjectsController {
  constructor(private readonly projects: ProjectsService) {}

  @Get()
  @Requires(anyUser)
  @AllowApiTokens()
  @ApiOperation({
    operationId: 'listProjects',
    summary: 'List projects',
    description:
      'Returns the projects where you have a role, or all projects for a system administrator. Environments are ' +
      'included only with `include=environments`. `q` searches names and descriptions. Use `deleted=true` to ' +
      'list the projects and environments that you can restore instead.',
  })
  @Reads(PageOf(ProjectDto), { list: true })
  list(@Query() query: ListProjectsQuery, @Ctx() context: RequestContext) {
    return this.projects.list(query, context);
  }

  @Get(':projectId')
  @Requires(projectRole('viewer'))
  @AllowApiTokens()
  @ApiOperation({ operationId: 'getProject', summary: 'Get a project', description: 'Requires the `viewer` role.' })
  @WithEtag(projectEtag)
  @Reads(ProjectDto, { tagged: true, problems: ['project-not-found'] })
  get(@Param('projectId') projectId: string, @Ctx() context: RequestContext) {
    return this.projects.get(projectId, context);
  }

  @Patch(':projectId')
  @Executes(updateProjectV2)
  @AllowApiTokens()
  @WithEtag(projectEtag)
  @ApiOperation({
    operationId: 'updateProject',
    summary: 'Update a project',
    description:
      'Omitted fields are left unchanged. Requires the `admin` role. An API token can update only an environment, ' +
      'and cannot rename a protected one.',
  })
  @Writes(ProjectDto, { problems: ['project-not-found', 'name-taken', 'version-conflict'] })
  update(@Param('projectId') projectId: string, @Body() dto: UpdateProjectDto, @Ctx() context: RequestContext) {
    return this.projects.update(projectId, dto, context);
  }

  @Post(':projectId/api-keys')
  @Executes(createApiKey)
  @AllowManageTokens()
  @CreatedAt(({ projectId, name }: CreatedApiKeyDto) => `/v1/projects/${projectId}/api-keys/${name}`)
  @Header('Cache-Control', 'no-store')
  @ApiOperation({
    operationId: 'createApiKey',
    summary: 'Create a named API key',
    description: 'The key is returned only once, and its configs cannot be changed. Requires the `admin` role.',
  })
  @Writes(CreatedApiKeyDto, { status: 201, problems: [...keyProblems, 'name-taken', 'too-many-api-keys'] })
  createApiKey(@Param('projectId') projectId: string, @Body() dto: CreateApiKeyDto, @Ctx() context: RequestContext) {
    return this.projects.createApiKey(projectId, dto, context);
  }

  @Get(':projectId/permissions')
  @Requires(projectRole('viewer'))
  @AllowApiTokens()
  @ApiOperation({
    operationId: 'getProjectPermissions',
    summary: 'Get your permissions in a project',
    description: 'Lets clients hide the actions that you cannot perform. Requires the `viewer` role.',
  })
  @Reads(ProjectPermissionsDto, { problems: ['project-not-found'] })
  permissions(@Param('projectId') projectId: string, @Ctx() context: RequestContext) {
    return this.projects.permissions(projectId, context);
  }
}
