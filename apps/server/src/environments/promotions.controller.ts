import { Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { TakesItsTime } from '../common/http/answer.interceptor';
import { Reads, Writes } from '../common/http/api-docs';
import { Ctx } from '../common/http/decorators';
import { OptionalBody, TakesOptionalBody } from '../common/http/optional-body';
import type { RequestContext } from '../common/http/request-context';
import { Executes, ForPrograms, Requires } from '../consensus/access.decorators';
import { projectRole } from '../roles/roles.permissions';
import { OverrideDto, PromoteDto, PromotionDto } from './promotions.dto';
import { PromotionsService } from './promotions.service';

@ApiTags('Environments')
@ApiBearerAuth()
@ForPrograms()
@Controller('v1/projects/:projectId')
export class PromotionsController {
  constructor(private readonly promotions: PromotionsService) {}

  @Post('promotions')
  @HttpCode(200)
  @Executes({ requires: projectRole('viewer') })
  @TakesItsTime()
  @ApiOperation({
    operationId: 'promote',
    summary: 'Bring configs to an environment',
    description:
      'What the parent has now, with what the environment has changed laid over it. New configs come along, and deletions where nothing was changed. With `dryRun` nothing is written. Repeated with its Idempotency-Key, it is told the changesets alone. Needs the role viewer in every project that is read, and for each config the role that its change needs.',
  })
  @TakesOptionalBody(PromoteDto)
  @Writes(PromotionDto, {
    takesIfMatch: false,
    problems: [
      ...([
        'cluster-upgrading',
        'approval-required',
        'too-many-emergencies',
        'project-not-found',
        'not-an-environment',
        'config-not-found',
      ] as const),
      ...(['schema-not-found', 'version-conflict', 'key-taken', 'content-invalid', 'validation-cut-off'] as const),
      ...(['secrets-key-missing', 'too-many-secrets'] as const),
    ],
  })
  promote(
    @Param('projectId') projectId: string,
    @OptionalBody(PromoteDto) dto: object,
    @Ctx() context: RequestContext,
  ) {
    return this.promotions.promote(projectId, dto, context);
  }

  @Get('configs/:key/overrides')
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listOverrides',
    summary: 'What a config has instead of what its parent has',
    description:
      'The differences between the content and the version of the parent that it came from. Needs the role viewer in the environment and in its parent.',
  })
  @Reads(OverrideDto, {
    isArray: true,
    problems: ['project-not-found', 'config-not-found', 'not-an-environment', 'cluster-upgrading'],
  })
  overrides(@Param('projectId') projectId: string, @Param('key') key: string, @Ctx() context: RequestContext) {
    return this.promotions.overrides(projectId, key, context);
  }
}
