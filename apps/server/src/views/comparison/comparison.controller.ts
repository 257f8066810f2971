import { Controller, Get, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { PageOf, Reads } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { anyUser } from '../../access/users/users.permissions';
import { ComparedConfigDto, CompareQuery } from './comparison.dto';
import { ComparisonService } from './comparison.service';

@ApiTags('Configs')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/compare')
export class ComparisonController {
  constructor(private readonly comparison: ComparisonService) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'compareConfigs',
    summary: 'Compare projects, environments or points in time',
    description: 'Returns the differences for each config, sorted by key. Requires a role in both projects.',
  })
  @Reads(PageOf(ComparedConfigDto), { list: true, problems: ['version-gone', 'project-not-found'] })
  compare(@Query() query: CompareQuery, @Ctx() context: RequestContext) {
    return this.comparison.compare(query, context);
  }
}
