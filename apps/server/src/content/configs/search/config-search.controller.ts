import { Controller, Get, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { PageOf, Reads } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import type { RequestContext } from '../../../common/http/request-context';
import { AllowApiTokens, Requires } from '../../../storage/consensus/access.decorators';
import { anyUser } from '../../../access/users/users.permissions';
import { ConfigSearchService } from './config-search.service';
import { FoundConfigDto } from './config-search.dto';
import { FindConfigsQuery } from '../configs.dto';
import { LastChanges } from '../history/last-changes';
import { LastChangesDto, LastChangesQuery } from '../history/last-changes.dto';

@ApiTags('Configs')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/configs')
export class ConfigSearchController {
  constructor(
    private readonly configSearch: ConfigSearchService,
    private readonly lastChanges: LastChanges,
  ) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'findConfigs',
    summary: 'Search configs across projects',
    description:
      'Searches the keys and contents of all projects and environments where you have a role. Results are sorted ' +
      'by project ID and key, and do not include content.',
  })
  @Reads(PageOf(FoundConfigDto), { list: true })
  find(@Query() query: FindConfigsQuery, @Ctx() context: RequestContext) {
    return this.configSearch.find(query, context);
  }

  @Get('last-changes')
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getLastChanges',
    summary: 'Get the latest config change in each project',
    description: 'Returns the author, time and key of the latest change, including deletions.',
  })
  @Reads(LastChangesDto, { list: true })
  async lastChangesOf(@Query() { projectIds, environments }: LastChangesQuery, @Ctx() context: RequestContext) {
    const filter = { projectIds: projectIds.split(','), withEnvironments: environments === 'true' };
    return { items: await this.lastChanges.find(filter, context) };
  }
}
