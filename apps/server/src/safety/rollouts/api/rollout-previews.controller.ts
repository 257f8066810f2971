import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { projectRole } from '../../../access/roles/roles.permissions';
import { Reads, bodyProblems } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import type { RequestContext } from '../../../common/http/request-context';
import { LongRunning } from '../../../common/http/response.interceptor';
import { AllowApiTokens, Requires } from '../../../storage/consensus/access.decorators';
import { PreviewRolloutDto, RolloutPreviewDto } from './rollouts.dto';
import { RolloutsService } from './rollouts.service';

const startProblems = ['stages-required', 'no-participants', 'rollout-not-ready'] as const;

@ApiTags('Rollouts')
@ApiBearerAuth()
@Controller('v1/projects/:projectId/rollout-previews')
export class RolloutPreviewsController {
  constructor(private readonly rollouts: RolloutsService) {}

  @Post()
  @HttpCode(200)
  @AllowApiTokens()
  @Requires(projectRole('editor'))
  @LongRunning()
  @ApiOperation({
    operationId: 'previewRollout',
    summary: 'Check whether a rollout could start',
    description:
      'Checks the stages, the instances and the Prometheus checks. It waits up to three seconds for instances to report ' +
      'whether they count requests. Requires the `editor` role.',
  })
  @Reads(RolloutPreviewDto, { problems: [...bodyProblems, ...startProblems, 'project-not-found'] })
  preview(
    @Param('projectId') projectId: string,
    @Body() dto: PreviewRolloutDto,
    @Ctx() context: RequestContext,
  ): Promise<RolloutPreviewDto> {
    return this.rollouts.preview(projectId, dto, context);
  }
}
