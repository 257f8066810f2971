import { Controller, Get, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Reads } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { anyUser } from '../../access/users/users.permissions';
import { OverviewDto, OverviewQuery } from './overview.dto';
import { OverviewService } from './overview.service';

@ApiTags('Projects')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/overview')
export class OverviewController {
  constructor(private readonly overview: OverviewService) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getOverview',
    summary: 'List projects with their environments and connected services',
    description:
      'Returns the projects and environments that you can read, with their protection and the services that are ' +
      'connected to any node. An environment is a separate item only if you cannot read its base project.',
  })
  @Reads(OverviewDto, { list: true })
  get(@Query() query: OverviewQuery, @Ctx() context: RequestContext): Promise<OverviewDto> {
    return this.overview.get(query, context);
  }
}
