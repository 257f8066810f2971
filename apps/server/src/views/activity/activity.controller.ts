import { Controller, Get, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Reads } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { anyUser } from '../../access/users/users.permissions';
import { ActivityQuery, PageOfActivityDto } from './activity.dto';
import { ActivityService } from './activity.service';

@ApiTags('Changesets')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/activity')
export class ActivityController {
  constructor(private readonly activity: ActivityService) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listActivity',
    summary: 'List recent changes',
    description:
      'Returns config changes and changesets, newest first, from the projects and environments where you have a ' +
      'role. Each entry includes the author, approvers, time, note, and the old and new values.',
  })
  @Reads(PageOfActivityDto, { list: true, problems: ['project-not-found'] })
  list(@Query() query: ActivityQuery, @Ctx() context: RequestContext) {
    return this.activity.list(query, context);
  }
}
