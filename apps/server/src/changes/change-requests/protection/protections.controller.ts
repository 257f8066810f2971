import { Body, Controller, Delete, Get, Param, Put } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import type { ProtectionEntity } from '../../../access/projects/protection.entity';
import { Reads, Writes } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import type { RequestContext } from '../../../common/http/request-context';
import { AllowManageTokens, Executes, AllowApiTokens, Requires } from '../../../storage/consensus/access.decorators';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import {
  defaultProtection,
  isWeaker,
  listedApproversOf,
  listedTeamIdsOf,
  type Protection,
  protectionOf,
} from '../../../access/projects/protection.rules';
import { projectRole } from '../../../access/roles/roles.permissions';
import { nameTeams } from '../../../access/roles/team.rules';
import type { StateView } from '../../../storage/consensus/state/state';
import { removeProtection } from '../commands/remove-protection.command';
import { setProtectionV2, type SetProtectionV2 } from '../commands/set-protection.command';
import { parseApprovers } from './parse-approvers';
import { precheckAccess } from '../input/precheck-access';
import { writeSettings } from '../input/write-settings';
import { ProtectionDto, SetProtectionDto } from './protections.dto';

/** Unset fields are omitted, because released clients send back what they read, and released nodes would reject them. */
function toDto(
  state: StateView,
  protection: Protection & Pick<ProtectionEntity, 'secrets' | 'approvers'>,
): ProtectionDto {
  const { approvals, undoHours, emergency, secrets, approvers } = protection;
  const approverTeams = nameTeams(state, listedTeamIdsOf(protection));
  return {
    approvals,
    undoHours,
    emergency,
    ...(secrets && { secrets }),
    ...(approvers && { approvers: listedApproversOf(protection) }),
    ...(approverTeams.length > 0 && { approverTeams }),
  };
}

const withPayload = (
  current: ProtectionEntity,
  { secrets, approvers, ...settings }: SetProtectionV2,
): ProtectionEntity => ({
  ...current,
  ...settings,
  secrets: secrets ?? current.secrets,
  approvers: approvers ? JSON.stringify(approvers) : current.approvers,
});

@ApiTags('Requests')
@ApiBearerAuth()
@Controller('v1/projects/:projectId/protection')
export class ProtectionsController {
  constructor(private readonly consensus: ConsensusService) {}

  @Get()
  @AllowApiTokens()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'getProtection',
    summary: 'Get the protection settings of a project',
    description: '`approvals` is 0 if the project is not protected. Requires the `viewer` role.',
  })
  @Reads(ProtectionDto, { problems: ['project-not-found'] })
  get(@Param('projectId') projectId: string): ProtectionDto {
    const { state } = this.consensus;
    return toDto(state, protectionOf(state, projectId) ?? { approvals: 0, ...defaultProtection });
  }

  @Put()
  @Executes(setProtectionV2)
  @AllowManageTokens()
  @ApiOperation({
    operationId: 'setProtection',
    summary: 'Protect a project',
    description:
      'Requires an approved change request for changes of configs and secrets. Project admins can add or tighten ' +
      'protection. Only system administrators can weaken it. Omitted fields keep their values.',
  })
  @Writes(ProtectionDto, { problems: ['project-not-found', 'source-less-protected', 'would-weaken'] })
  async set(
    @Param('projectId') projectId: string,
    @Body() dto: SetProtectionDto,
    @Ctx() context: RequestContext,
  ): Promise<ProtectionDto> {
    const current = protectionOf(this.consensus.state, projectId);
    const defaults = current ?? defaultProtection;
    const { approvals, undoHours = defaults.undoHours, emergency = defaults.emergency } = dto;
    const approvers = dto.approvers && parseApprovers(this.consensus.state, projectId, dto.approvers);
    // An existing protection keeps its setting if the payload has none.
    const secrets = dto.secrets ?? (current ? undefined : true);
    const payload = { projectId, approvals, undoHours, emergency, secrets, approvers };
    const isWeakening = current !== undefined && isWeaker(current, withPayload(current, payload));
    const result = await writeSettings(
      this.consensus,
      { command: setProtectionV2, payload, isWeakening },
      dto,
      context,
    );
    return toDto(this.consensus.state, result);
  }

  @Delete()
  @Executes(removeProtection)
  @ApiOperation({
    operationId: 'liftProtection',
    summary: 'Remove the protection of a project',
    description: 'Allows config changes without approval again. Available only to system administrators.',
  })
  @Writes(null, { status: 204, problems: ['project-not-found', 'source-less-protected'] })
  async remove(@Param('projectId') projectId: string, @Ctx() context: RequestContext): Promise<void> {
    precheckAccess(this.consensus, removeProtection, { projectId }, context);
    await this.consensus.execute(removeProtection, { projectId }, context);
  }
}
