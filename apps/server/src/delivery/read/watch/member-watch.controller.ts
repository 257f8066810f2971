import { Controller, Get, Param, Query, Req, Res } from '@nestjs/common';
import { ApiBearerAuth, ApiTags } from '@nestjs/swagger';
import type { Response } from 'express';
import type { ContextRequest } from '../../../common/http/request-context';
import { AllowApiTokens, Requires } from '../../../storage/consensus/access.decorators';
import { projectRole } from '../../../access/roles/roles.permissions';
import { MemberWatches } from './member-watches';
import { MemberWatchRoute } from './watch.docs';
import { WatchQuery } from './watch.dto';

@ApiTags('Projects')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId/watch')
export class MemberWatchController {
  constructor(private readonly watches: MemberWatches) {}

  @Get()
  @Requires(projectRole('viewer'))
  @MemberWatchRoute()
  watch(
    @Param('projectId') projectId: string,
    @Query() query: WatchQuery,
    @Req() request: ContextRequest,
    @Res() response: Response,
  ) {
    return this.watches.open(projectId, query, request, response);
  }
}
