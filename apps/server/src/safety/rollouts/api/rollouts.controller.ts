import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { writePolicyProblems } from '../../../content/write-gate/write-policy.rules';
import { PageOf, Reads, Writes } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import { ApiOptionalBody, OptionalBody } from '../../../common/http/validation/optional-body';
import type { RequestContext } from '../../../common/http/request-context';
import { CreatedAt, LongRunning } from '../../../common/http/response.interceptor';
import type { ProblemCode } from '../../../common/problems/problems';
import { AllowApiTokens, Executes, Requires } from '../../../storage/consensus/access.decorators';
import { anyUser } from '../../../access/users/users.permissions';
import { controlRollout } from '../commands/control-rollout.command';
import { startRollout } from '../commands/start-rollout.command';
import { RolloutReader } from './rollout-reader';
import {
  ControlRolloutDto,
  FinishRolloutDto,
  GetRolloutQuery,
  ListRolloutsQuery,
  RolloutDto,
  RolloutSummaryDto,
  StartRolloutDto,
} from './rollouts.dto';
import { RolloutsService } from './rollouts.service';

const controlProblems: readonly ProblemCode[] = ['rollout-not-found', 'rollout-not-ready'];
const startProblems: readonly ProblemCode[] = [
  ...writePolicyProblems,
  'state-too-large',
  'request-not-found',
  'request-changed',
  'request-closed',
  'request-not-ready',
  'rollout-not-ready',
  'no-participants',
  'version-conflict',
  'config-not-found',
  'schema-not-found',
  'content-invalid',
  'validation-cut-off',
  'secrets-key-missing',
  'too-many-secrets',
];

@ApiTags('Rollouts')
@ApiBearerAuth()
@Controller('v1/rollouts')
export class RolloutsController {
  constructor(
    private readonly rollouts: RolloutsService,
    private readonly reader: RolloutReader,
  ) {}

  @Get()
  @AllowApiTokens()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listRollouts',
    summary: 'List rollouts',
    description: 'Returns the latest rollout of each change request in the projects that you can access, newest first.',
  })
  @Reads(PageOf(RolloutSummaryDto), { list: true, problems: ['project-not-found'] })
  list(@Query() query: ListRolloutsQuery, @Ctx() context: RequestContext) {
    return this.reader.list(query, context);
  }

  @Post()
  @AllowApiTokens()
  @Executes(startRollout)
  @LongRunning()
  @CreatedAt(({ requestId }: RolloutDto) => `/v1/rollouts/${requestId}`)
  @ApiOperation({
    operationId: 'startRollout',
    summary: 'Start a rollout',
    description:
      'Starts the rollout of a change request that has stages, under the same conditions as publishing. The configs keep ' +
      'their values until the last stage has passed. A halted rollout can be started again.',
  })
  @Writes(RolloutDto, { status: 201, takesIfMatch: false, problems: startProblems })
  start(@Body() dto: StartRolloutDto, @Ctx() context: RequestContext) {
    return this.rollouts.start(dto, context);
  }

  @Get(':requestId')
  @AllowApiTokens()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getRollout',
    summary: 'Get a rollout',
    description: 'Returns the stage, what it waits for, the instances, the evidence and the results of the checks.',
  })
  @Reads(RolloutDto, { problems: ['rollout-not-found'] })
  get(@Param('requestId') id: string, @Query() query: GetRolloutQuery, @Ctx() context: RequestContext) {
    return this.reader.get(id, context, { withSeries: query.series === 'true' });
  }

  @Post(':requestId/pause')
  @HttpCode(200)
  @Executes(controlRollout)
  @AllowApiTokens()
  @ApiOptionalBody(ControlRolloutDto)
  @ApiOperation({
    operationId: 'pauseRollout',
    summary: 'Pause a rollout',
    description: 'Keeps the rollout in its stage. It can still halt by itself. Requires the `editor` role.',
  })
  @Writes(RolloutDto, { problems: controlProblems })
  pause(@Param('requestId') id: string, @OptionalBody(ControlRolloutDto) dto: object, @Ctx() context: RequestContext) {
    return this.rollouts.control(id, 'pause', dto, context);
  }

  @Post(':requestId/resume')
  @HttpCode(200)
  @Executes(controlRollout)
  @AllowApiTokens()
  @ApiOptionalBody(ControlRolloutDto)
  @ApiOperation({
    operationId: 'resumeRollout',
    summary: 'Resume a rollout',
    description: 'Lets a paused rollout continue. Requires the `editor` role.',
  })
  @Writes(RolloutDto, { problems: controlProblems })
  resume(@Param('requestId') id: string, @OptionalBody(ControlRolloutDto) dto: object, @Ctx() context: RequestContext) {
    return this.rollouts.control(id, 'resume', dto, context);
  }

  @Post(':requestId/halt')
  @HttpCode(200)
  @Executes(controlRollout)
  @AllowApiTokens()
  @ApiOptionalBody(ControlRolloutDto)
  @ApiOperation({
    operationId: 'haltRollout',
    summary: 'Halt a rollout',
    description:
      'Returns all instances to the published values. Nothing is written. Requires the `editor` role, but no approval.',
  })
  @Writes(RolloutDto, { problems: controlProblems })
  halt(@Param('requestId') id: string, @OptionalBody(ControlRolloutDto) dto: object, @Ctx() context: RequestContext) {
    return this.rollouts.control(id, 'halt', dto, context);
  }

  @Post(':requestId/finish')
  @HttpCode(200)
  @Executes(controlRollout)
  @AllowApiTokens()
  @ApiOptionalBody(FinishRolloutDto)
  @ApiOperation({
    operationId: 'finishRollout',
    summary: 'Finish a rollout early',
    description:
      'Publishes the change without the remaining stages. If the safeguards require stages, this needs `emergency`.',
  })
  @Writes(RolloutDto, {
    problems: [...controlProblems, 'stages-required', 'approval-required', 'too-many-emergencies'],
  })
  finish(@Param('requestId') id: string, @OptionalBody(FinishRolloutDto) dto: object, @Ctx() context: RequestContext) {
    return this.rollouts.control(id, 'finish', dto, context);
  }
}
