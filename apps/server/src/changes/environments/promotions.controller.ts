import { Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { writePolicyProblems } from '../../content/write-gate/write-policy.rules';
import { Reads, Writes, contentProblems } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { OptionalBody, ApiOptionalBody } from '../../common/http/validation/optional-body';
import type { RequestContext } from '../../common/http/request-context';
import { LongRunning } from '../../common/http/response.interceptor';
import { Executes, AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { projectRole } from '../../access/roles/roles.permissions';
import { OverrideDto, PromoteDto, PromotionDto } from './promotions.dto';
import { PromotionsService } from './promotions.service';
import { WriteWarnings } from '../../content/write-gate/write-warnings';
import { WarningsQuery } from '../../common/http/warnings.dto';

@ApiTags('Environments')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId')
export class PromotionsController {
  constructor(
    private readonly promotions: PromotionsService,
    private readonly warnings: WriteWarnings,
  ) {}

  @Post('promotions')
  @HttpCode(200)
  @Executes({ requires: projectRole('viewer') })
  @LongRunning()
  @ApiOperation({
    operationId: 'promote',
    summary: 'Promote configs to an environment',
    description:
      "Copies the base project's current configs to the environment and preserves the environment's overrides. " +
      'New configs are created, and deletions are applied to configs that have no overrides. With `dryRun`, ' +
      'nothing is written. A retry with the same Idempotency-Key returns only the changesets. Requires the ' +
      '`viewer` role in every project that is read, plus the role that each change requires.',
  })
  @ApiOptionalBody(PromoteDto)
  @Writes(PromotionDto, {
    takesIfMatch: false,
    problems: [
      ...writePolicyProblems,
      'too-many-emergencies',
      'project-not-found',
      'not-an-environment',
      'config-not-found',
      'schema-not-found',
      'version-conflict',
      'key-taken',
      'config-linked',
      ...contentProblems,
      'risky-change',
    ],
  })
  promote(
    @Param('projectId') projectId: string,
    @OptionalBody(PromoteDto) dto: object,
    @Query() query: WarningsQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.warnings.respond(query, context, () => this.promotions.promote(projectId, dto, context));
  }

  @Get('configs/:key/overrides')
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listOverrides',
    summary: 'List the overrides of a config',
    description:
      'Returns the differences between a config in an environment and the base version that it was promoted ' +
      'from. Requires the `viewer` role in both the environment and its base project.',
  })
  @Reads(OverrideDto, {
    isArray: true,
    problems: ['project-not-found', 'config-not-found', 'not-an-environment'],
  })
  overrides(@Param('projectId') projectId: string, @Param('key') key: string, @Ctx() context: RequestContext) {
    return this.promotions.overrides(projectId, key, context);
  }
}
