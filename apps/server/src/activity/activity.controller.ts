import { Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { ProposedChangesDto } from '../changesets/proposed-changes.dto';
import { PageOf, Reads } from '../common/http/api-docs';
import { Ctx } from '../common/http/decorators';
import type { RequestContext } from '../common/http/request-context';
import { ForPrograms, Requires } from '../consensus/access.decorators';
import { anyUser } from '../users/users.permissions';
import { ActivityDto, ActivityQuery } from './activity.dto';
import { ActivityService } from './activity.service';
import { LogIndexPipe } from './log-index.pipe';
import { UndoService } from './undo.service';

@ApiTags('Changesets')
@ApiBearerAuth()
@ForPrograms()
@Controller('v1/activity')
export class ActivityController {
  constructor(
    private readonly activity: ActivityService,
    private readonly undos: UndoService,
  ) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listActivity',
    summary: 'List recent changes',
    description:
      'Returns config changes and changesets, newest first, from the projects and environments where you have a ' +
      'role. Each entry includes the author, time, note, and the old and new values.',
  })
  @Reads(PageOf(ActivityDto), { list: true, problems: ['project-not-found', 'cluster-upgrading'] })
  list(@Query() query: ActivityQuery, @Ctx() context: RequestContext) {
    return this.activity.list(query, context);
  }

  @Post(':index/undo')
  @HttpCode(200)
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'proposeUndo',
    summary: 'Preview the undo of a change',
    description:
      'Returns the changes that would undo this one, without applying them. Submit them as a changeset or a ' +
      'change request. Values that were modified later are left unchanged. Requires a role in an affected ' +
      'project.',
  })
  @Reads(ProposedChangesDto, { problems: ['changeset-not-found', 'cluster-upgrading'] })
  proposeUndo(@Param('index', LogIndexPipe) index: number, @Ctx() context: RequestContext) {
    return this.undos.propose(index, context);
  }
}
