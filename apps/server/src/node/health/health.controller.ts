import { Controller, Get, Res } from '@nestjs/common';
import { ApiOperation, ApiResponse, ApiTags } from '@nestjs/swagger';
import type { Response } from 'express';
import { Public } from '../../storage/consensus/access.decorators';
import { LiveDto, ReadinessDto } from './health.dto';
import { HealthService } from './health.service';

const noStoreHeaders = { 'Cache-Control': 'no-store' };

@ApiTags('Operations')
@Public()
@Controller()
export class HealthController {
  constructor(private readonly health: HealthService) {}

  @Get('health')
  @ApiOperation({
    operationId: 'getHealth',
    summary: 'Check liveness',
    description:
      'Checks only that the process responds. A node without a database or a leader is still alive and does not need a restart.',
  })
  @ApiResponse({ status: 200, type: LiveDto, description: 'The process is alive.' })
  live(@Res() response: Response) {
    response.set(noStoreHeaders).json({ status: 'ok' } satisfies LiveDto);
  }

  @Get('ready')
  @ApiOperation({
    operationId: 'getReadiness',
    summary: 'Check readiness',
    description:
      'A node is ready for traffic when its database is reachable, it is in contact with its cluster, and it has ' +
      'applied everything that was committed before it started.',
  })
  @ApiResponse({ status: 200, type: ReadinessDto, description: 'Ready.' })
  @ApiResponse({ status: 503, type: ReadinessDto, description: 'Not ready; the checks say why.' })
  async ready(@Res() response: Response) {
    const readiness = await this.health.readiness();
    response
      .set(noStoreHeaders)
      .status(readiness.status === 'ok' ? 200 : 503)
      .json(readiness);
  }
}
