import { Body, Controller, Get, Param, Put } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { AllowApiTokens, AllowManageTokens, Executes, Requires } from '../../storage/consensus/access.decorators';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { delegationOf } from '../../access/projects/delegation.rules';
import { projectRole } from '../../access/roles/roles.permissions';
import { setDelegation } from './commands/set-delegation.command';
import { DelegationDto, SetDelegationDto } from './delegation.dto';

@ApiTags('Projects')
@ApiBearerAuth()
@Controller('v1/projects/:projectId/delegation')
export class DelegationController {
  constructor(private readonly consensus: ConsensusService) {}

  @Get()
  @Requires(projectRole('viewer'))
  @AllowApiTokens()
  @ApiOperation({
    operationId: 'getDelegation',
    summary: 'Get the delegation settings of a project',
    description: 'Both settings are off by default. Requires the `viewer` role.',
  })
  @Reads(DelegationDto, { problems: ['project-not-found'] })
  get(@Param('projectId') projectId: string): DelegationDto {
    return delegationOf(this.consensus.state, projectId);
  }

  @Put()
  @Executes(setDelegation)
  @AllowManageTokens()
  @ApiOperation({
    operationId: 'setDelegation',
    summary: 'Let editors create configs, or admins copy the project',
    description:
      'Omitted fields are left unchanged. Each environment has its own settings, and inherits nothing. Requires ' +
      'the `admin` role.',
  })
  @Writes(DelegationDto, { problems: ['project-not-found'] })
  async set(
    @Param('projectId') projectId: string,
    @Body() { adminsCopyProject, editorsCreateConfigs }: SetDelegationDto,
    @Ctx() context: RequestContext,
  ): Promise<DelegationDto> {
    const payload = { projectId, adminsCopyProject, editorsCreateConfigs };
    return (await this.consensus.execute(setDelegation, payload, context)).result;
  }
}
