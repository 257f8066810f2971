import { Controller, Get, Param, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Reads } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { projectRole } from '../../access/roles/roles.permissions';
import { ValuesQuery, ValuesRevisionDto, ValueTableDto } from './value-table.dto';
import { ValueTableService } from './value-table.service';

@ApiTags('Configs')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId/values')
export class ValueTableController {
  constructor(private readonly table: ValueTableService) {}

  @Get()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listValues',
    summary: 'List values by environment',
    description:
      'Returns a row for each config, in natural order, with a column for the base project and each environment ' +
      'in which you have a role. A key that equals `q` comes first. Secrets are not resolved.',
  })
  @Reads(ValueTableDto, { list: true, problems: ['project-not-found'] })
  list(@Param('projectId') projectId: string, @Query() query: ValuesQuery, @Ctx() context: RequestContext) {
    return this.table.list(projectId, query, context);
  }

  @Get('revision')
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'getValuesRevision',
    summary: 'Check whether values have changed',
    description:
      'Returns the `revision` and columns that a list of values would have now. Poll it to follow all environments.',
  })
  @Reads(ValuesRevisionDto, { problems: ['project-not-found'] })
  revision(@Param('projectId') projectId: string, @Ctx() context: RequestContext): ValuesRevisionDto {
    return this.table.revisionOf(projectId, context);
  }
}
