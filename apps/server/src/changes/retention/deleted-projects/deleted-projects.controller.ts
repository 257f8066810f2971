import { Controller, Get, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { systemAdmin } from '../../../access/users/users.permissions';
import { PageOf, Reads, Writes } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import { PageQuery } from '../../../common/http/pagination/page';
import type { RequestContext } from '../../../common/http/request-context';
import { Executes, Requires } from '../../../storage/consensus/access.decorators';
import { DeletedProjectDto, ProjectErasureDto } from './deleted-projects.dto';
import { DeletedProjectsService } from './deleted-projects.service';
import { eraseProjectHistory } from './erase-project-history.command';

@ApiTags('Retention')
@ApiBearerAuth()
@Controller('v1/deleted-projects')
export class DeletedProjectsController {
  constructor(private readonly deletedProjects: DeletedProjectsService) {}

  @Get()
  @Requires(systemAdmin)
  @ApiOperation({
    operationId: 'listDeletedProjects',
    summary: 'List the deleted projects whose history can be erased',
    description:
      'Lists the projects and environments that can no longer be restored, until their history is erased. A project ' +
      'stands for its environments too. Requires a system administrator.',
  })
  @Reads(PageOf(DeletedProjectDto), { list: true, problems: ['forbidden'] })
  list(@Query() query: PageQuery, @Ctx() context: RequestContext) {
    return this.deletedProjects.list(query, context);
  }

  @Post(':projectId/erasures')
  @Executes(eraseProjectHistory)
  @ApiOperation({
    operationId: 'eraseProjectHistory',
    summary: 'Erase the history of a deleted project',
    description:
      'Permanently erases the contents of all versions, the values in change requests and the comments of a project ' +
      'that was deleted over a day ago, and of its environments. Authors, times and notes stay. Repeat the request ' +
      'until `isComplete` is true. Requires a system administrator.',
  })
  @Writes(ProjectErasureDto, { problems: ['project-not-found', 'version-in-use', 'cluster-upgrading'] })
  erase(@Param('projectId') projectId: string, @Ctx() context: RequestContext): Promise<ProjectErasureDto> {
    return this.deletedProjects.erase(projectId, context);
  }
}
