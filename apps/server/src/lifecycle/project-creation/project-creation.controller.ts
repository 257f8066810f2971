import { Body, Controller, Header, Param, Post } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { createProject } from '../../access/projects/commands/create-project.command';
import { projectEtag } from '../../access/projects/project.rules';
import { CreatedProjectDto, CreateProjectDto, type ProjectDto } from '../../access/projects/projects.dto';
import { ProjectsService } from '../../access/projects/projects.service';
import { anyUser } from '../../access/users/users.permissions';
import { createEnvironment } from '../../changes/environments/commands/create-environment.command';
import { CreateEnvironmentDto } from '../../changes/environments/environments.dto';
import { EnvironmentsService } from '../../changes/environments/environments.service';
import { Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { Created } from '../../common/http/response.interceptor';
import { AllowApiTokens, AllowManageTokens, Executes } from '../../storage/consensus/access.decorators';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { precheckPermission } from './precheck-permission';
import { ProjectCopiesService } from './project-copies.service';

@ApiBearerAuth()
@Controller('v1/projects')
export class ProjectCreationController {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly projects: ProjectsService,
    private readonly environments: EnvironmentsService,
    private readonly copies: ProjectCopiesService,
  ) {}

  /** The required permission depends on the body, which the guard does not read. */
  @Post()
  @Executes({ requires: anyUser })
  @AllowManageTokens()
  @Created(({ id }: ProjectDto) => `/v1/projects/${id}`, projectEtag)
  @Header('Cache-Control', 'no-store')
  @ApiTags('Projects')
  @ApiOperation({
    operationId: 'createProject',
    summary: 'Create a project',
    description:
      "The response includes the project's API key, which is returned only once. Requires a logged-in system " +
      "administrator. With `like`, the source's admins can also create a project if it has `adminsCopyProject`, " +
      'and so can a manage token whose user may.',
  })
  @Writes(CreatedProjectDto, {
    status: 201,
    problems: ['name-taken', 'project-not-found', 'version-conflict'],
    takesIfMatch: false,
  })
  createProject(@Body() dto: CreateProjectDto, @Ctx() context: RequestContext) {
    if (dto.like !== undefined) return this.copies.copyProject(dto.like, dto, context);
    precheckPermission(this.consensus, createProject, {}, context);
    return this.projects.create(dto, context);
  }

  @Post(':projectId/environments')
  @Executes(createEnvironment)
  @AllowApiTokens()
  @Created(({ id }: ProjectDto) => `/v1/projects/${id}`, projectEtag)
  @Header('Cache-Control', 'no-store')
  @ApiTags('Environments')
  @ApiOperation({
    operationId: 'createEnvironment',
    summary: 'Create an environment',
    description:
      'An environment is a separate project, and its ID works wherever a project ID does. It starts empty, with ' +
      "a copy of the base project's current roles and its own API key, which is returned only once. It also " +
      'gets the protection and safeguards of its base project or, if its name counts as production, of the oldest ' +
      'production that has them. Prometheus checks are not copied. Promote configs to fill it. Requires the `admin` role.',
  })
  @Writes(CreatedProjectDto, {
    status: 201,
    problems: ['project-not-found', 'name-taken', 'nested-environment', 'too-many-environments', 'cluster-upgrading'],
  })
  createEnvironment(
    @Param('projectId') projectId: string,
    @Body() dto: CreateEnvironmentDto,
    @Ctx() context: RequestContext,
  ) {
    if (dto.like !== undefined) return this.copies.copyEnvironment(projectId, dto.like, dto, context);
    return this.environments.create(projectId, dto, context);
  }
}
