import { Controller, Post, Param, Body, Query } from '@nestjs/common';
import { ApiTags, ApiBearerAuth, ApiOperation } from '@nestjs/swagger';
import { Writes } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import type { RequestContext } from '../../../common/http/request-context';
import { LongRunning, CreatedAt } from '../../../common/http/response.interceptor';
import { AllowApiTokens, Executes } from '../../../storage/consensus/access.decorators';
import type { ChangeRequestResponse } from '../reading/change-request-reader';
import { RequestWithChangesDto } from '../input/change-request.dto';
import { ChangeRequestsService } from './change-requests.service';
import { openRotation } from '../commands/open-rotation.command';
import { CreateRotationDto } from '../input/rotations.dto';
import { WriteWarnings } from '../../../content/write-gate/write-warnings';
import { WarningsQuery } from '../../../common/http/warnings.dto';

@ApiTags('Secrets')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId/secrets/:name/rotations')
export class RotationsController {
  constructor(
    private readonly changeRequests: ChangeRequestsService,
    private readonly warnings: WriteWarnings,
  ) {}

  @Post()
  @Executes(openRotation)
  @LongRunning()
  @CreatedAt(({ id }: RequestWithChangesDto) => `/v1/requests/${id}`)
  @ApiOperation({
    operationId: 'createRotation',
    summary: 'Open a change request that rotates a secret',
    description:
      'Reviewers see the name of the secret and the configs that use it, never the value. It replaces your earlier ' +
      'change request for this secret. It stays open until it is published, unless it has `publishOnApproval`. ' +
      'Requires the `editor` role.',
  })
  @Writes(RequestWithChangesDto, {
    status: 201,
    takesIfMatch: false,
    problems: [
      'secrets-key-missing',
      'project-not-found',
      'secret-not-found',
      'version-conflict',
      'content-invalid',
      'validation-cut-off',
      'too-many-secrets',
      'too-many-requests',
      'request-not-ready',
      'stages-required',
      'rollout-running',
      'rollout-not-ready',
      'no-participants',
      'risky-change',
    ],
  })
  create(
    @Param('projectId') projectId: string,
    @Param('name') name: string,
    @Body() dto: CreateRotationDto,
    @Query() query: WarningsQuery,
    @Ctx() context: RequestContext,
  ): Promise<ChangeRequestResponse> {
    return this.warnings.respond(query, context, () =>
      this.changeRequests.openRotation({ projectId, name }, dto, context),
    );
  }
}
