import { Body, Controller, Get, Param, Put } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiProperty, ApiPropertyOptional, ApiTags } from '@nestjs/swagger';
import { IsBoolean, IsOptional } from 'class-validator';
import { ChangeRequestReader } from '../../../changes/change-requests/reading/change-request-reader';
import { changeRequestsOf } from '../../../content/write-gate/change-request.rules';
import { mayMakeEmergency } from '../../../content/write-gate/write-policy.rules';
import { writeSettings, WriteSettingsDto } from '../../../changes/change-requests/input/write-settings';
import { Reads, Writes } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import type { RequestContext } from '../../../common/http/request-context';
import { AllowManageTokens, AllowApiTokens, Executes, Requires } from '../../../storage/consensus/access.decorators';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { projectRole } from '../../../access/roles/roles.permissions';
import { setSafeguards, setSafeguardsV2 } from '../commands/set-safeguards.command';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import {
  findIgnoredReadsRejection,
  isWeaker,
  type Safeguards,
  safeguardsOf,
} from '../../../content/write-gate/safeguards.rules';
import {
  PrometheusCheckDto,
  ChecksProperty,
  serializeChecks,
  serializeStages,
  StageDto,
  StagesProperty,
} from '../../../changes/change-requests/input/stages.dto';
import { checksOf, defaultStages, stagesOf } from '../../../content/write-gate/stages.rules';

const descriptions = {
  stages: 'If set, updates need a rollout that is at least as cautious. Undo within the window and emergencies do not.',
  checks: 'The checks that every rollout of the project runs, in addition to its own.',
  requireWork: 'Whether every rollout of the project runs with `requireWork`.',
  sizeGuard:
    'Rejects a change without `confirm` if a list, object or text of ten or more entries or lines loses over half of them or doubles.',
};

export class SetSafeguardsDto extends WriteSettingsDto {
  @StagesProperty(descriptions.stages)
  readonly stages?: readonly unknown[] | null;

  @ChecksProperty(descriptions.checks)
  readonly checks?: readonly unknown[];

  @ApiPropertyOptional({ example: false, description: descriptions.sizeGuard })
  @IsOptional()
  @IsBoolean()
  readonly sizeGuard?: boolean;

  @ApiPropertyOptional({ example: false, description: descriptions.requireWork })
  @IsOptional()
  @IsBoolean()
  readonly requireWork?: boolean;
}

export class SafeguardsDto {
  @ApiProperty({ type: [StageDto], nullable: true, description: descriptions.stages })
  readonly stages: readonly StageDto[] | null;

  @ApiProperty({ type: [PrometheusCheckDto], description: descriptions.checks })
  readonly checks: readonly PrometheusCheckDto[];

  @ApiProperty({ example: false, description: descriptions.sizeGuard })
  readonly sizeGuard: boolean;

  @ApiPropertyOptional({ example: false, description: descriptions.requireWork })
  readonly requireWork?: boolean;

  @ApiProperty({
    type: [StageDto],
    description: 'The stages to propose for a rollout: the required ones, if there are any.',
  })
  readonly defaultStages: readonly StageDto[];

  @ApiProperty({ example: true, description: 'Whether the caller may make emergency changes in the project.' })
  readonly canMakeEmergency: boolean;
}

export class BlockedScheduleDto {
  @ApiProperty({ example: '3f2a9c1e-5f0e-4f52-9b2e-3a4f1f1b7c11', description: 'The ID of the change request.' })
  readonly id: string;

  @ApiProperty({ example: 'Start the sale' })
  readonly title: string;
}

export class UpdatedSafeguardsDto extends SafeguardsDto {
  @ApiProperty({
    type: [BlockedScheduleDto],
    description:
      'The scheduled change requests that the safeguards would reject now. Unless edited, they will fail. Empty in a dry run.',
  })
  readonly blockedSchedules: readonly BlockedScheduleDto[];
}

@ApiTags('Rollouts')
@ApiBearerAuth()
@Controller('v1/projects/:projectId/safeguards')
export class SafeguardsController {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly reader: ChangeRequestReader,
  ) {}

  @Get()
  @AllowApiTokens()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'getSafeguards',
    summary: 'Get the safeguards of a project',
    description: 'Requires the `viewer` role.',
  })
  @Reads(SafeguardsDto, { problems: ['project-not-found'] })
  get(@Param('projectId') projectId: string, @Ctx() context: RequestContext): SafeguardsDto {
    return this.#toDto(projectId, context, safeguardsOf(this.consensus.state, projectId));
  }

  @Put()
  @Executes(setSafeguards)
  @AllowManageTokens()
  @ApiOperation({
    operationId: 'setSafeguards',
    summary: 'Set the safeguards of a project',
    description:
      'Omitted fields keep their values. To turn them off, send `stages: null`, `checks: []` or `false`. Project ' +
      'admins can add or tighten safeguards. Only system administrators can weaken them. Each environment has its own.',
  })
  @Writes(UpdatedSafeguardsDto, { problems: ['project-not-found', 'source-less-protected', 'would-weaken'] })
  async set(
    @Param('projectId') projectId: string,
    @Body() dto: SetSafeguardsDto,
    @Ctx() context: RequestContext,
  ): Promise<UpdatedSafeguardsDto> {
    const current = safeguardsOf(this.consensus.state, projectId);
    const wasWorkRequired = current?.requireWork ?? false;
    const requireWork = dto.requireWork ?? wasWorkRequired;
    // The payload of version 2 has `requireWork`, so that version is used while the setting is on, and to turn it off.
    const needsV2 = requireWork || wasWorkRequired;
    const command = needsV2 ? setSafeguardsV2 : setSafeguards;
    const payload = {
      projectId,
      stages: dto.stages === undefined ? (current?.stages ?? null) : serializeStages(dto.stages),
      checks: dto.checks === undefined ? (current?.checks ?? null) : serializeChecks(dto.checks),
      sizeGuard: dto.sizeGuard ?? current?.sizeGuard ?? false,
      ...(needsV2 && { requireWork }),
    };
    const isWeakening = current !== undefined && isWeaker(current, payload);
    await writeSettings(this.consensus, { command, payload, isWeakening }, dto, context);
    const blockedSchedules = dto.dryRun ? [] : await this.#findBlockedSchedules(projectId, context);
    return { ...this.#toDto(projectId, context, payload), blockedSchedules };
  }

  #toDto(projectId: string, context: RequestContext, safeguards: Partial<Safeguards> = {}): SafeguardsDto {
    const stages = stagesOf(safeguards);
    return {
      stages,
      checks: checksOf(safeguards),
      sizeGuard: safeguards.sizeGuard ?? false,
      requireWork: safeguards.requireWork ?? false,
      defaultStages: stages ?? defaultStages,
      canMakeEmergency: mayMakeEmergency(this.consensus.state, projectId, context),
    };
  }

  /** Uses the dry run of each change request, so that the write policy decides. */
  async #findBlockedSchedules(projectId: string, context: RequestContext): Promise<readonly BlockedScheduleDto[]> {
    const { state } = this.consensus;
    const safeguards = safeguardsOf(state, projectId);
    if (!safeguards?.stages && !safeguards?.sizeGuard && !safeguards?.requireWork) return [];
    const scheduled = [...changeRequestsOf(state, projectId)].filter(
      (request) => request.state === 'open' && request.publishAt !== null && !activeRolloutOf(state, request.id),
    );
    const blocked: BlockedScheduleDto[] = [];
    for (const request of scheduled) {
      const { id, title } = request;
      const { items } = await this.reader.get(id, context);
      const errors = items.flatMap((item) => (item.projectId === projectId ? item.errors : []));
      const isRejected = errors.some(({ keyword }) => keyword === 'stages-required' || keyword === 'suspicious-change');
      if (isRejected || findIgnoredReadsRejection(state, request)) blocked.push({ id, title });
    }
    return blocked;
  }
}
