import { Body, Controller, Get, Param, Put } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiProperty, ApiPropertyOptional, ApiTags } from '@nestjs/swagger';
import { IsBoolean, IsOptional } from 'class-validator';
import { precheckAccess } from '../change-requests/precheck-access';
import { Reads, Writes } from '../common/http/api-docs';
import { Ctx } from '../common/http/decorators';
import type { RequestContext } from '../common/http/request-context';
import { AllowApiTokens, Executes, Requires } from '../consensus/access.decorators';
import { ConsensusService } from '../consensus/consensus.service';
import { projectRole } from '../roles/roles.permissions';
import { setSafeguards } from './commands/set-safeguards.command';
import { safeguardsOf } from './core/safeguards.rules';
import type { Safeguards } from './core/safeguards.rules';
import {
  PrometheusCheckDto,
  ChecksProperty,
  serializeChecks,
  serializeStages,
  StageDto,
  StagesProperty,
} from './core/stages.dto';
import { checksOf, defaultStages, stagesOf } from './core/stages.rules';

const descriptions = {
  stages: 'If set, updates need a rollout that is at least as cautious. Undo within the window and emergencies do not.',
  checks: 'The checks that every rollout of the project runs, in addition to its own.',
  sizeGuard:
    'Rejects a change without `confirm` if a list or object of ten or more entries loses over half of them or doubles.',
};

export class SetSafeguardsDto {
  @StagesProperty(descriptions.stages)
  readonly stages?: readonly unknown[] | null;

  @ChecksProperty(descriptions.checks)
  readonly checks?: readonly unknown[];

  @ApiPropertyOptional({ default: false, description: descriptions.sizeGuard })
  @IsOptional()
  @IsBoolean()
  readonly sizeGuard?: boolean;
}

export class SafeguardsDto {
  @ApiProperty({ type: [StageDto], nullable: true, description: descriptions.stages })
  readonly stages: readonly StageDto[] | null;

  @ApiProperty({ type: [PrometheusCheckDto], description: descriptions.checks })
  readonly checks: readonly PrometheusCheckDto[];

  @ApiProperty({ example: false, description: descriptions.sizeGuard })
  readonly sizeGuard: boolean;

  @ApiProperty({
    type: [StageDto],
    description: 'The stages to propose for a rollout: the required ones, if there are any.',
  })
  readonly defaultStages: readonly StageDto[];
}

function toDto(safeguards: Partial<Safeguards> = {}): SafeguardsDto {
  const stages = stagesOf(safeguards);
  return {
    stages,
    checks: checksOf(safeguards),
    sizeGuard: safeguards.sizeGuard ?? false,
    defaultStages: stages ?? defaultStages,
  };
}

@ApiTags('Rollouts')
@ApiBearerAuth()
@Controller('v1/projects/:projectId/safeguards')
export class SafeguardsController {
  constructor(private readonly consensus: ConsensusService) {}

  @Get()
  @AllowApiTokens()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'getSafeguards',
    summary: 'Get the safeguards of a project',
    description: 'Requires the `viewer` role.',
  })
  @Reads(SafeguardsDto, { problems: ['project-not-found'] })
  get(@Param('projectId') projectId: string): SafeguardsDto {
    return toDto(safeguardsOf(this.consensus.state, projectId));
  }

  @Put()
  @Executes(setSafeguards)
  @ApiOperation({
    operationId: 'setSafeguards',
    summary: 'Replace the safeguards of a project',
    description:
      'Omitted fields are turned off. Project admins can add or tighten safeguards. Only system administrators can ' +
      'weaken them. Each environment has its own.',
  })
  @Writes(SafeguardsDto, { problems: ['project-not-found', 'cluster-upgrading'] })
  async set(
    @Param('projectId') projectId: string,
    @Body() dto: SetSafeguardsDto,
    @Ctx() context: RequestContext,
  ): Promise<SafeguardsDto> {
    const payload = {
      projectId,
      stages: serializeStages(dto.stages),
      checks: serializeChecks(dto.checks),
      sizeGuard: dto.sizeGuard ?? false,
    };
    precheckAccess(this.consensus, setSafeguards, payload, context);
    await this.consensus.execute(setSafeguards, payload, context);
    return toDto(payload);
  }
}
