import { Body, Controller, Get, Param, Post, Put } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { Executes, Requires } from '../../storage/consensus/access.decorators';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { requireProject } from '../../access/projects/project.rules';
import { systemAdmin } from '../../access/users/users.permissions';
import { eraseVersions } from './commands/erase-versions.command';
import { setRetention } from './commands/set-retention.command';
import { ErasuresService } from './erasures.service';
import { EraseDto, ErasureDto, RetentionDto } from './retention.dto';
import { retentionPolicies } from './retention.table';

@ApiTags('Retention')
@ApiBearerAuth()
@Controller('v1/projects/:projectId')
export class RetentionController {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly erasures: ErasuresService,
  ) {}

  @Get('retention')
  @Requires(systemAdmin)
  @ApiOperation({
    operationId: 'getRetention',
    summary: 'Get the retention policy of a project',
    description: 'Both fields are null if retention is off, which is the default. Requires a system administrator.',
  })
  @Reads(RetentionDto, { problems: ['forbidden', 'project-not-found'] })
  get(@Param('projectId') projectId: string): RetentionDto {
    const { state } = this.consensus;
    requireProject(state, projectId);
    const { versions = null, days = null } = state.of(retentionPolicies).get(projectId) ?? {};
    return { versions, days };
  }

  @Put('retention')
  @Executes(setRetention)
  @ApiOperation({
    operationId: 'setRetention',
    summary: 'Set the retention policy of a project',
    description:
      'Older contents are permanently pruned in the background, unless something depends on them. Authors, times ' +
      'and notes stay. Set both fields to null to turn retention off. Each environment has its own policy. ' +
      'Requires a system administrator.',
  })
  @Writes(RetentionDto, { problems: ['project-not-found'] })
  async set(
    @Param('projectId') projectId: string,
    @Body() { versions, days }: RetentionDto,
    @Ctx() context: RequestContext,
  ): Promise<RetentionDto> {
    const policy = versions === null || days === null ? null : { versions, days };
    await this.consensus.execute(setRetention, { projectId, policy }, context);
    return { versions, days };
  }

  @Post('configs/:key/erasures')
  @Executes(eraseVersions)
  @ApiOperation({
    operationId: 'eraseVersions',
    summary: 'Erase the content of versions of a config',
    description:
      'Permanently erases all of the versions or none, along with their copies in closed change requests. Authors, ' +
      'times and notes stay. Works even if the config was deleted. Requires a system administrator.',
  })
  @Writes(ErasureDto, {
    problems: ['project-not-found', 'config-not-found', 'revision-not-found', 'version-in-use', 'too-many-copies'],
  })
  erase(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Body() dto: EraseDto,
    @Ctx() context: RequestContext,
  ): Promise<ErasureDto> {
    return this.erasures.erase({ projectId, key }, dto, context);
  }
}
