import { Body, Controller, Get, Header, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Created } from '../../common/http/response.interceptor';
import { PageOf, Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { PageQuery } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { Executes, AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { projectEtag } from '../../access/projects/project.rules';
import { CreatedProjectDto, ProjectDto } from '../../access/projects/projects.dto';
import { projectRole } from '../../access/roles/roles.permissions';
import { createEnvironment } from './commands/create-environment.command';
import { CreateEnvironmentDto } from './environments.dto';
import { EnvironmentsService } from './environments.service';

@ApiTags('Environments')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId/environments')
export class EnvironmentsController {
  constructor(private readonly environments: EnvironmentsService) {}

  @Get()
  @Requires(projectRole('admin'))
  @ApiOperation({
    operationId: 'listEnvironments',
    summary: 'List the environments of a project',
    description:
      'Requires the `admin` role. To list only the environments where you have a role, use `GET ' +
      '/v1/projects?include=environments`.',
  })
  @Reads(PageOf(ProjectDto), { list: true, problems: ['forbidden', 'project-not-found', 'cluster-upgrading'] })
  list(@Param('projectId') projectId: string, @Query() query: PageQuery, @Ctx() context: RequestContext) {
    return this.environments.list(projectId, query, context);
  }

  @Post()
  @Executes(createEnvironment)
  @Created(({ id }: ProjectDto) => `/v1/projects/${id}`, projectEtag)
  @Header('Cache-Control', 'no-store')
  @ApiOperation({
    operationId: 'createEnvironment',
    summary: 'Create an environment',
    description:
      'An environment is a separate project, and its ID works wherever a project ID does. It starts empty, with ' +
      "a copy of the base project's current roles and its own API key, which is returned only once. Promote " +
      'configs to fill it. Requires the `admin` role.',
  })
  @Writes(CreatedProjectDto, {
    status: 201,
    problems: ['cluster-upgrading', 'project-not-found', 'name-taken', 'nested-environment', 'too-many-environments'],
  })
  create(@Param('projectId') projectId: string, @Body() dto: CreateEnvironmentDto, @Ctx() context: RequestContext) {
    return this.environments.create(projectId, dto, context);
  }
}
