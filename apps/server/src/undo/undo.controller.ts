import { Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { ProposedChangesDto } from '../changesets/proposed-changes.dto';
import { Reads } from '../common/http/api-docs';
import { Ctx } from '../common/http/decorators';
import type { RequestContext } from '../common/http/request-context';
import { AllowApiTokens, Requires } from '../consensus/access.decorators';
import { anyUser } from '../users/users.permissions';
import { LogIndexPipe } from './log-index.pipe';
import { UndoService } from './undo.service';

@ApiTags('Changesets')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/activity')
export class UndoController {
  constructor(private readonly undos: UndoService) {}

  @Post(':index/undo')
  @HttpCode(200)
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'proposeUndo',
    summary: 'Preview the undo of a change',
    description:
      'Returns the changes that would undo this one, without applying them. Submit them as a changeset or a ' +
      'change request. Values that were modified later are left unchanged. Requires a role in an affected ' +
      'project.',
  })
  @Reads(ProposedChangesDto, { problems: ['changeset-not-found', 'cluster-upgrading'] })
  proposeUndo(@Param('index', LogIndexPipe) index: number, @Ctx() context: RequestContext) {
    return this.undos.propose(index, context);
  }
}
