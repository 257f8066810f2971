import { Body, Controller, Get, HttpCode, Param, Post, Query, Req } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiResponse, ApiTags } from '@nestjs/swagger';
import { Reads } from '../../common/http/api-docs';
import { Problems } from '../../common/http/problem-docs';
import type { ContextRequest } from '../../common/http/request-context';
import { AllowApiTokens, Public, Requires } from '../../storage/consensus/access.decorators';
import { projectRole } from '../../access/roles/roles.permissions';
import { AppliedReportsService } from './applied-reports';
import { AppliedDto, InstancesDto, InstancesQuery } from './instances.dto';
import { InstancesService } from './instances.service';

@Controller('v1')
export class InstancesController {
  constructor(
    private readonly instances: InstancesService,
    private readonly reports: AppliedReportsService,
  ) {}

  @Post('watch/applied')
  @ApiTags('Read')
  @Public()
  @HttpCode(204)
  @ApiOperation({
    operationId: 'reportApplied',
    summary: 'Report applied changes',
    description:
      'Records the log index that an instance has applied, for the instance list. SDKs call this after each ' +
      'change. The body can have 32 KiB. A goodbye, or a report with `unreadKeys` or `service`, does not count ' +
      'against the rate limit. Send the API key in the X-API-Key header.',
    security: [{ apiKey: [] }],
  })
  @ApiResponse({ status: 204, description: 'Recorded' })
  @Problems(
    'validation-failed',
    'malformed-json',
    'invalid-api-key',
    'payload-too-large',
    'unsupported-media-type',
    'value-not-representable',
    'request-timeout',
    'rate-limited',
    'internal-error',
    'no-leader',
    'not-ready',
    'overloaded',
    'timeout',
  )
  reportApplied(@Body() dto: AppliedDto, @Req() request: ContextRequest) {
    return this.reports.accept(dto, request);
  }

  @Get('projects/:projectId/instances')
  @ApiTags('Projects')
  @ApiBearerAuth()
  @Requires(projectRole('viewer'))
  @AllowApiTokens()
  @ApiOperation({
    operationId: 'listInstances',
    summary: 'List instances',
    description:
      'Returns the instances that are connected to any node, with the log index that each has reported as ' +
      'applied. Clients that do not identify themselves are not listed. Available to all project members.',
  })
  @Reads(InstancesDto, { problems: ['validation-failed', 'project-not-found'] })
  list(@Param('projectId') projectId: string, @Query() { key, consumers }: InstancesQuery) {
    return this.instances.listForApi(projectId, key, consumers === 'true');
  }
}
