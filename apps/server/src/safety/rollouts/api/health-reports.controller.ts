import { Body, Controller, HttpCode, Post, Req } from '@nestjs/common';
import { ApiOperation, ApiResponse, ApiTags } from '@nestjs/swagger';
import { Problems } from '../../../common/http/problem-docs';
import type { ContextRequest } from '../../../common/http/request-context';
import { Public } from '../../../storage/consensus/access.decorators';
import { HealthReportDto } from './health-report.dto';
import { HealthReports } from './health-reports';

@ApiTags('Read')
@Public()
@Controller('v1/watch/health')
export class HealthReportsController {
  constructor(private readonly reports: HealthReports) {}

  @Post()
  @HttpCode(204)
  @ApiOperation({
    operationId: 'reportHealth',
    summary: 'Report health during a rollout',
    description:
      'Records how an instance fares with the candidates of a rollout. SDKs call this every few seconds while they ' +
      'hold one or serve as a control. The body can have 32 KiB. It does not count against the rate limit. ' +
      'Send the API key in the X-API-Key header.',
    security: [{ apiKey: [] }],
  })
  @ApiResponse({ status: 204, description: 'Recorded, or the rollout has ended' })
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
    'outcome-unknown',
  )
  report(@Body() dto: HealthReportDto, @Req() request: ContextRequest): Promise<void> {
    return this.reports.accept(dto, request);
  }
}
