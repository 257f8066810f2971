import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiBearerAuth, ApiExtraModels, ApiOperation, ApiTags } from '@nestjs/swagger';
import { ProposedChangesDto } from './proposed-changes.dto';
import { Reads, bodyProblems } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { projectRole } from '../../access/roles/roles.permissions';
import { rejectField } from '../changesets/body-fields';
import { LastGoodProposals } from './last-good-proposals';
import { RestorationDto, RestoreDto } from './restorations.dto';
import { RestorationsService } from './restorations.service';

@ApiTags('Changesets')
// Routes return only its subclasses, but generated clients know the schema by this released name.
@ApiExtraModels(ProposedChangesDto)
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId/restorations')
export class RestorationsController {
  constructor(
    private readonly restorations: RestorationsService,
    private readonly lastGoodProposals: LastGoodProposals,
  ) {}

  @Post()
  @HttpCode(200)
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'proposeRestoration',
    summary: 'Preview a restore',
    description:
      'Returns the changes that would restore the project to an earlier point in time, or to the last good ' +
      'values of its worse apps, without applying them. Submit them as a changeset or a change request. Configs ' +
      'created since then would be deleted, and deleted configs would be recreated. Requires the `viewer` role.',
  })
  @Reads(RestorationDto, {
    problems: ['version-gone', ...bodyProblems, 'project-not-found', 'config-not-found'],
  })
  propose(@Param('projectId') projectId: string, @Body() dto: RestoreDto, @Ctx() context: RequestContext) {
    if (!dto.lastGood) return this.restorations.propose(projectId, dto, context);
    if ((dto.at ?? dto.index ?? dto.keys) !== undefined)
      rejectField('/lastGood', 'cannot be combined with at, index or keys');
    return this.lastGoodProposals.propose(projectId, dto, context);
  }
}
