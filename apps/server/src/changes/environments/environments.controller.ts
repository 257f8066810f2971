import { Controller, Get, Param, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { PageOf, Reads } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { PageQuery } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { ProjectDto } from '../../access/projects/projects.dto';
import { projectRole } from '../../access/roles/roles.permissions';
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
  @Reads(PageOf(ProjectDto), { list: true, problems: ['forbidden', 'project-not-found'] })
  list(@Param('projectId') projectId: string, @Query() query: PageQuery, @Ctx() context: RequestContext) {
    return this.environments.list(projectId, query, context);
  }
}
